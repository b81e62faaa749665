namespace ActorOrchestrator.Cli.Dev;

/// <summary>A member of <see cref="DevEtcd"/> as a process of its own.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Endpoint">Where it serves clients.</param>
/// <param name="Command">Starts it, and starts it again.</param>
/// <param name="Process">The process.</param>
internal sealed record EtcdProcess(
    string Name, EtcdEndpoint Endpoint, ImmutableArray<string> Command, ChildProcess Process)
{
    private const string Greeting = "ready to serve client requests";

    /// <summary>Starts it, and does not wait: it serves only when a majority of the members runs.</summary>
    public static EtcdProcess Start(
        string name, EtcdEndpoint endpoint, ImmutableArray<string> command, TimeProvider time) =>
        new(name, endpoint, command, ChildProcess.Start(command, Limits.EtcdStop, time, Greeting));

    /// <summary>Waits until it serves.</summary>
    /// <exception cref="CliException">AO-CLI-9101: it ended, with its last lines. AO-CLI-9102: it does not
    /// serve.</exception>
    public async Task WaitUntilServingAsync(TimeProvider time, CancellationToken stop)
    {
        try
        {
            await Task.WhenAny(Process.Ready, Process.Ended).WaitAsync(Limits.EtcdStart, time, stop);
        }
        catch (TimeoutException)
        {
            throw new CliException("AO-CLI-9102", details: Process.Log);
        }

        if (!Process.Ready.IsCompleted)
        {
            throw new CliException("AO-CLI-9101", $"etcd exited with code {Process.ExitCode}.", details: Process.Log);
        }
    }
}
