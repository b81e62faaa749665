namespace ActorOrchestrator.DataMigration.MySql.Tests.Source;

/// <summary>One upstream and one target for all tests of the source.</summary>
public sealed class SourceServers : IAsyncLifetime
{
    internal LocalServer Upstream { get; private set; } = null!;

    internal LocalServer Target { get; private set; } = null!;

    public Task InitializeAsync() => Task.WhenAll(
        Task.Run(async () => Upstream = await TestServers.StartInNewYorkAsync("--default-time-zone=+05:30")),
        Task.Run(async () => Target = await TestServers.StartInNewYorkAsync("--default-time-zone=-03:00")));

    public async Task DisposeAsync()
    {
        foreach (LocalServer server in new[] { Upstream, Target }.OfType<LocalServer>())
        {
            await server.DisposeAsync();
        }
    }
}

/// <summary>They run alone, because some of them measure the memory of the process.</summary>
[CollectionDefinition(nameof(SourceServers), DisableParallelization = true)]
public sealed class SourceServerUsers : ICollectionFixture<SourceServers>;
