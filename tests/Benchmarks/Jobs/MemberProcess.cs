using System.Diagnostics;
using System.Globalization;
using System.Threading.Channels;
using ActorOrchestrator.TestSupport;

namespace Benchmarks.Jobs;

/// <summary>A process that speaks the protocol of <see cref="MemberProgram"/>. It ends with this one.</summary>
internal sealed class MemberProcess : IDisposable
{
    private const int LogLinesKept = 20;

    private readonly Process _process;
    private readonly Witness _witness;
    private readonly Channel<string> _results = Channel.CreateUnbounded<string>();
    private readonly Channel<string> _log = Channel.CreateBounded<string>(
        new BoundedChannelOptions(LogLinesKept) { FullMode = BoundedChannelFullMode.DropOldest });

    public MemberProcess(string name, string[] program, Witness witness, string? assembly = null)
    {
        (Name, _witness) = (name, witness);
        string[] arguments = [assembly ?? typeof(MemberProgram).Assembly.Location, .. program];
        _process = Process.Start(new ProcessStartInfo("dotnet", arguments)
        {
            UseShellExecute = false,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        }) ?? throw new InvalidOperationException($"{name} did not start.");
        _process.OutputDataReceived += (_, line) => OnOutput(line.Data);
        _process.ErrorDataReceived += (_, line) => _log.Writer.TryWrite(line.Data ?? "");
        _process.BeginOutputReadLine();
        _process.BeginErrorReadLine();
    }

    public string Name { get; }

    public TimeSpan Timeout { get; init; } = TimeSpan.FromSeconds(90);

    public int Id => _process.Id;

    public async Task<string> CallAsync(string command)
    {
        await _process.StandardInput.WriteLineAsync(command);
        return await ResultAsync();
    }

    public async Task<double> MeasureAsync(string command) =>
        double.Parse(await CallAsync(command), CultureInfo.InvariantCulture);

    /// <summary>Waits for the result of its start, or of a command.</summary>
    public async Task<string> ResultAsync()
    {
        try
        {
            return await _results.Reader.ReadAsync().AsTask().WaitAsync(Timeout);
        }
        catch (Exception failure) when (failure is TimeoutException or ChannelClosedException)
        {
            Kill();
            await _process.WaitForExitAsync();
            _log.Writer.Complete();
            throw new InvalidOperationException(
                $"{Name} did not answer. Its log ends:\n"
                    + string.Join('\n', await _log.Reader.ReadAllAsync().ToArrayAsync()),
                failure);
        }
    }

    /// <summary>Sends SIGTERM, and returns the exit code when all output has been read.</summary>
    public async Task<int> TerminateAsync()
    {
        Signals.Send(Id, Signals.Terminate);
        await _process.WaitForExitAsync().WaitAsync(Timeout);
        return _process.ExitCode;
    }

    public void Kill() => _process.Kill();

    public void Dispose()
    {
        Kill();
        _process.WaitForExit();
        _process.Dispose();
    }

    private void OnOutput(string? line)
    {
        switch (line?.Split(' '))
        {
            case null:
                _results.Writer.Complete();
                break;
            case ["done", var result]:
                _results.Writer.TryWrite(result);
                break;
            case [("started" or "stopped") and var what, var id, var at]:
                _witness.Add(Name, id, what is "started", long.Parse(at, CultureInfo.InvariantCulture));
                break;
            default:
                _log.Writer.TryWrite(line!);
                break;
        }
    }
}
