namespace ActorOrchestrator.TestSupport;

/// <summary>One server for a class or a collection of tests. Derive from it to give flags.</summary>
public class ServerFixture : IAsyncLifetime
{
    internal LocalServer Server { get; private set; } = null!;

    protected virtual IEnumerable<string> Flags => [];

    public virtual async Task InitializeAsync() => Server = await TestServers.StartAsync([.. Flags]);

    public virtual Task DisposeAsync() => Server?.DisposeAsync().AsTask() ?? Task.CompletedTask;
}
