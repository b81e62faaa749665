namespace ActorOrchestrator.TestSupport;

/// <summary>etcd's own command line tool, against one server.</summary>
public sealed class EtcdCtl(ServerProcess server)
{
    // Its own 2 and 5 seconds are too short for a busy machine.
    private const string Timeout = "30s";

    /// <summary>Starts a command that goes on until it is interrupted.</summary>
    public ToolProcess Start(params string[] arguments) => ToolProcess.Start(
        server.Binary.Ctl,
        [$"--endpoints={server.Endpoint}", $"--dial-timeout={Timeout}", $"--command-timeout={Timeout}", .. arguments],
        new Dictionary<string, string>(StringComparer.Ordinal) { ["ETCDCTL_API"] = "3" });

    /// <summary>Runs a command to its end.</summary>
    /// <returns>What it wrote.</returns>
    /// <exception cref="InvalidOperationException">It failed.</exception>
    public async Task<string> RunAsync(params string[] arguments)
    {
        await using ToolProcess process = Start(arguments);
        await process.EndAsync($"etcdctl {arguments[0]}");
        return process.ExitCode == 0
            ? process.Output
            : throw new InvalidOperationException(
                $"etcdctl {arguments[0]} ended with {process.ExitCode}: {process.Output}");
    }

    /// <summary>Runs a command to its end, however it ends.</summary>
    /// <returns>What it wrote for people: without the log of its client, which has a line of JSON for each failure.
    /// </returns>
    public async Task<string> TryAsync(params string[] arguments)
    {
        await using ToolProcess process = Start(arguments);
        await process.EndAsync($"etcdctl {arguments[0]}");
        return string.Join(
            '\n', process.Output.Split('\n').Where(line => !line.StartsWith("{\"level\"", StringComparison.Ordinal)));
    }

    /// <summary>Ends a command as Ctrl-C does: a candidate resigns, a lock is given back.</summary>
    public static async Task InterruptAsync(ToolProcess process)
    {
        process.Signal(Signals.Interrupt);
        await process.EndAsync("the end of etcdctl");
    }
}
