namespace ActorOrchestrator.DataMigration.MySql.Tests.Source;

/// <summary>One upstream and one target for a collection of tests.</summary>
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

[CollectionDefinition(nameof(SourceServers))]
public sealed class SourceServerUsers : ICollectionFixture<SourceServers>;

/// <summary>They have servers of their own, to run beside the tests of the source.</summary>
[CollectionDefinition(nameof(Verifiers))]
public sealed class Verifiers : ICollectionFixture<SourceServers>;

/// <summary>They mostly wait for their clusters, so they run beside the others too.</summary>
[CollectionDefinition(nameof(Mergers))]
public sealed class Mergers : ICollectionFixture<SourceServers>;

/// <summary>They run alone, because they measure the memory of the process.</summary>
[CollectionDefinition(nameof(HeapSamplers), DisableParallelization = true)]
public sealed class HeapSamplers : ICollectionFixture<SourceServers>;
