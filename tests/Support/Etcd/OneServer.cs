namespace ActorOrchestrator.TestSupport;

/// <summary>A server for all tests of a class.</summary>
public sealed class OneServer : IAsyncLifetime
{
    public ServerProcess Server { get; private set; } = null!;

    public async Task InitializeAsync() => Server = await ServerProcess.StartAsync();

    public Task DisposeAsync() => Server.DisposeAsync().AsTask();
}
