using System.Collections.Concurrent;
using System.Diagnostics;

namespace Benchmarks.Soak;

/// <summary>A child process under a heap limit of 512 MiB. It is killed with this one.</summary>
internal sealed class SoakProcess : IDisposable
{
    private const string HeapLimit = "0x20000000";
    private const int LogLinesKept = 20;

    private readonly Process _process;
    private readonly ConcurrentQueue<string> _log = new();
    private volatile SoakReport? _last;

    private SoakProcess(IEnumerable<string> arguments)
    {
        _process = Process.Start(new ProcessStartInfo("dotnet", arguments)
        {
            UseShellExecute = false,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            Environment = { ["DOTNET_GCHeapHardLimit"] = HeapLimit },
        }) ?? throw new InvalidOperationException("The process did not start.");
        _process.OutputDataReceived += (_, line) => OnLine(line.Data);
        _process.ErrorDataReceived += (_, line) => OnLine(line.Data);
        _process.BeginOutputReadLine();
        _process.BeginErrorReadLine();
        AppDomain.CurrentDomain.ProcessExit += Kill;
    }

    /// <exception cref="InvalidOperationException">The process has ended by itself.</exception>
    public SoakReport Last => _process.HasExited
        ? throw new InvalidOperationException($"A process has ended with {_process.ExitCode}. Its log ends:\n{Log}")
        : _last ?? new SoakReport();

    public bool HasReported => _last is not null;

    public string Log => string.Join('\n', _log);

    public double Megabytes => Refreshed().WorkingSet64 / 1e6;

    public int Threads => Refreshed().Threads.Count;

    public static SoakProcess Member(params IEnumerable<string> settings) =>
        new([typeof(SoakProgram).Assembly.Location, SoakProgram.Verb, .. settings]);

    public static SoakProcess Ao(params IEnumerable<string> arguments) =>
        new([Path.Combine(AppContext.BaseDirectory, "ao.dll"), .. arguments]);

    public async Task SucceedAsync()
    {
        await _process.WaitForExitAsync();
        if (_process.ExitCode != 0)
        {
            throw new InvalidOperationException($"A command has ended with {_process.ExitCode}:\n{Log}");
        }
    }

    /// <summary>SIGKILL.</summary>
    public void Dispose()
    {
        AppDomain.CurrentDomain.ProcessExit -= Kill;
        _process.Kill();
        _process.WaitForExit();
        _process.Dispose();
    }

    private void Kill(object? sender, EventArgs args) => _process.Kill();

    private Process Refreshed()
    {
        _process.Refresh();
        return _process;
    }

    private void OnLine(string? line)
    {
        if (line is null)
        {
            return;
        }

        if (SoakReport.Parse(line) is { } report)
        {
            _last = report;
            return;
        }

        _log.Enqueue(line);
        if (_log.Count > LogLinesKept)
        {
            _log.TryDequeue(out _);
        }
    }
}
