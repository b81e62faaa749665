using System.Diagnostics;

namespace ActorOrchestrator.Cli.LocalServers;

/// <summary>A child process that never outlives this one, even if this one is killed.</summary>
internal sealed class GuardedProcess : IAsyncDisposable
{
    // The guard waits on standard input: a line dismisses it, the end of the input means that the parent is gone.
    private const string Script = """
        folder=$1; shift
        exec 3<&0 </dev/null >>"$folder/server.log" 2>&1
        (trap '' HUP INT TERM; read -r line <&3 || { kill -9 $$; sleep 1; rm -rf "$folder"; }) &
        exec "$@" 3<&-
        """;

    private readonly Process _process;

    /// <summary>Starts a command. Its output goes to <c>server.log</c> in a temporary folder of its own.</summary>
    public GuardedProcess(string folder, IEnumerable<string> command)
    {
        var start = new ProcessStartInfo("/bin/sh", ["-c", Script, "sh", folder, .. command])
        {
            RedirectStandardInput = true,
            UseShellExecute = false,
        };
        _process = Process.Start(start) ?? throw new UnreachableException();
        Id = _process.Id;
        Ended = DismissGuardAtExitAsync();
    }

    public int Id { get; }

    /// <summary>Completes when the process has ended, for whatever reason.</summary>
    public Task Ended { get; }

    /// <summary>Kills the process with SIGKILL.</summary>
    public async ValueTask DisposeAsync()
    {
        _process.Kill();
        await Ended;
        _process.Dispose();
    }

    // At once, because the id of the process may be given to another.
    private async Task DismissGuardAtExitAsync()
    {
        await _process.WaitForExitAsync(CancellationToken.None);
        try
        {
            await using StreamWriter input = _process.StandardInput;
            await input.WriteLineAsync();
        }
        catch (IOException)
        {
            // The guard was killed together with the process.
        }
    }
}
