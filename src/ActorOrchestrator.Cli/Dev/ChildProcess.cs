using System.Diagnostics;
using System.Runtime.InteropServices;
using ActorOrchestrator.Cli.Windows;

namespace ActorOrchestrator.Cli.Dev;

/// <summary>A program that was started by this process and ends with it, however this process ends.</summary>
internal sealed class ChildProcess : IAsyncDisposable
{
    private readonly Process _process;
    private readonly LastLines _log = new(Limits.LogLines);
    private readonly Watchdog _watchdog;
    private readonly Task _outputRead;
    private readonly TimeSpan _patience;
    private readonly TimeProvider _time;
    private readonly string? _greeting;
    private readonly TaskCompletionSource _ready = new(TaskCreationOptions.RunContinuationsAsynchronously);

    private ChildProcess(Process process, TimeSpan patience, TimeProvider time, string? greeting)
    {
        (_process, _patience, _time, _greeting) = (process, patience, time, greeting);
        process.Start();
        _outputRead = Task.WhenAll(
            PipeLines.ReadAsync(process.StandardError, OnLine), PipeLines.ReadAsync(process.StandardOutput, OnLine));
        Id = process.Id;
        _watchdog = Watchdog.Of(process);
    }

    /// <summary>Of the process.</summary>
    public int Id { get; }

    /// <summary>Completes when it has written the greeting that it was started with.</summary>
    public Task Ready => _ready.Task;

    /// <summary>Completes when it has ended, by itself or not, and all of its output is in <see cref="Log"/>.</summary>
    public Task Ended => Task.WhenAll(_process.WaitForExitAsync(), _outputRead);

    /// <summary>What it has ended with; null while it runs.</summary>
    public int? ExitCode => _process.HasExited ? _process.ExitCode : null;

    /// <summary>What it has written last.</summary>
    public ImmutableArray<string> Log => _log.Lines;

    /// <summary>Starts a program.</summary>
    /// <param name="command">Its file, and its arguments.</param>
    /// <param name="patience">How long it may take to end when it is asked to; then it is killed.</param>
    /// <param name="time">The clock for that.</param>
    /// <param name="greeting">Part of a line that it writes when it is ready; null if it writes none.</param>
    /// <param name="variables">Added to its environment; null for none.</param>
    public static ChildProcess Start(
        ImmutableArray<string> command, TimeSpan patience, TimeProvider time, string? greeting = null,
        IReadOnlyDictionary<string, string>? variables = null)
    {
        var info = new ProcessStartInfo(command[0], command.Skip(1))
        {
            RedirectStandardError = true,
            RedirectStandardOutput = true,
            StandardErrorEncoding = StandardOutput.Utf8,
            StandardOutputEncoding = StandardOutput.Utf8,
            UseShellExecute = false,
        };

        // Ctrl+C reaches every process of a console or a process group, but this process stops its children in its own
        // order. So a child gets a hidden console of its own on Windows, and a session of its own elsewhere.
        if (OperatingSystem.IsWindows())
        {
            info.CreateNoWindow = true;
        }
        else
        {
            info.StartDetached = true;
        }

        // They are meant for another etcd of this machine. With them, the one started here would serve that one's data,
        // take its port, or keep its greeting from the log that is read here.
        foreach (string name in info.Environment.Keys.Where(IsForAnotherEtcd).ToArray())
        {
            info.Environment.Remove(name);
        }

        foreach ((string name, string value) in variables ?? ImmutableDictionary<string, string>.Empty)
        {
            info.Environment[name] = value;
        }

        return new ChildProcess(new Process { StartInfo = info }, patience, time, greeting);
    }

    /// <summary>Asks it to end, as an operator does, and kills it if that takes too long.</summary>
    /// <returns>What it has ended with.</returns>
    public async Task<int> StopAsync()
    {
        if (!_process.HasExited)
        {
            Terminate();
            try
            {
                await Ended.WaitAsync(_patience, _time);
            }
            catch (TimeoutException)
            {
                _process.Kill();
                await Ended;
            }
        }

        return _process.ExitCode;
    }

    /// <summary>Ends it at once.</summary>
    public void Kill()
    {
        if (!_process.HasExited)
        {
            _process.Kill();
        }
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        _ = await StopAsync();
        _watchdog.Dispose();
        _process.Dispose();
    }

    private static bool IsForAnotherEtcd(string variable) =>
        variable is "ETCD_CONFIG_FILE" or "ETCD_LISTEN_METRICS_URLS" or "NOTIFY_SOCKET"
        || variable.StartsWith("ETCD_LOG", StringComparison.Ordinal);

    // Windows has no SIGTERM. There, only ao can be asked to stop, and any other program is killed.
    private void Terminate()
    {
        if (!OperatingSystem.IsWindows())
        {
            _process.Signal(PosixSignal.SIGTERM);
        }
        else if (!StopEvent.TrySet(Id))
        {
            _process.Kill();
        }
    }

    private void OnLine(string line)
    {
        _log.Add(line);
        if (_greeting is not null && line.Contains(_greeting, StringComparison.Ordinal))
        {
            _ready.TrySetResult();
        }
    }
}
