namespace ActorOrchestrator.Cli.Dev;

/// <summary>A member as a process of its own, so that it can be killed.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Process">The process.</param>
internal sealed record NodeProcess(string Name, ChildProcess Process) : IAsyncDisposable
{
    /// <summary>Starts <c>ao node</c>.</summary>
    /// <param name="name">Its name.</param>
    /// <param name="etcd">Its store.</param>
    /// <param name="setting">Its root and its work.</param>
    /// <param name="data">Where members keep their files.</param>
    /// <param name="capacity">How many sources it serves.</param>
    /// <param name="time">The clock.</param>
    public static NodeProcess Start(
        string name, EtcdAddress etcd, DevSetting setting, string data, int capacity, TimeProvider time) =>
        new(name, ChildProcess.Start(
            [
                .. Programs.Ao, "node", "--name", name, "--endpoints", $"{etcd}", "--root", $"{setting.Root}",
                "--data", data, "--capacity", $"{capacity}", "--with", setting.Work,
            ],
            Limits.NodeStop, time, variables: setting.Variables));

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => Process.DisposeAsync();
}
