using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.Testing.Clusters;

namespace ActorOrchestrator.DataMigration.Tests.Simulation;

/// <summary>
/// Goal: somebody leads whatever the store says, and each leader goes on where the one before was.
/// Method: masters and workers without runners, in virtual time.
/// </summary>
public sealed class LeadershipTests : IAsyncLifetime
{
    private static readonly DmKeys Keys = MigrationCluster.Keys;

    private MigrationCluster _migration = null!;

    private TestCluster Cluster => _migration.Cluster;

    public async Task InitializeAsync() => _migration = await MigrationCluster.StartAsync(nodes: 2);

    public async Task DisposeAsync() => await _migration.DisposeAsync();

    [Fact]
    public async Task A43_Who_stops_is_evicted_or_loses_the_key_is_followed_by_another()
    {
        TestMember first = await Cluster.LeaderAsync();
        TestMember second = Cluster.Members.Single(member => member != first);
        await AddAsync("s1");

        await first.AskAsync(new OrchestratorProtocol.Evict("test"));
        await Cluster.RunUntilAsync(() => second.IsLeader);
        await AddAsync("s2");
        await first.AskAsync(new OrchestratorProtocol.CancelEvict());

        Cluster.Delete(second.Leadership.Token!.Key);
        await Cluster.RunUntilAsync(() => first.IsLeader);
        await AddAsync("s3");

        await Cluster.StopAsync(first);
        await Cluster.RunUntilAsync(() => second.IsLeader);
        await AddAsync("s4");
    }

    [Fact]
    public async Task A44_What_nobody_can_read_or_explain_does_not_cost_the_leadership()
    {
        await Cluster.LeaderAsync();
        Cluster.Put(Raw.At("work/bound/no-path"), "?");
        Cluster.Put(Raw.At("source/config/broken"), "{");
        Cluster.Put(Raw.At("pessimist/operation/t/s"), "[]");
        Cluster.Put(Keys.Bounds, new BoundId("nobody", "nothing"), new BoundRecord("nothing", "nobody", 1));

        await AddAsync("s1");

        await Cluster.RunUntilAsync(() => Cluster.Get(Keys.Serving, "s1") is Lookup<ServingRecord>.Found);
        Assert.Contains(Cluster.Members, member => member.IsLeader);
        Assert.IsType<Lookup<BoundRecord>.Absent>(Cluster.Get(Keys.Bounds, new BoundId("nobody", "nothing")));
    }

    private static KeyFamily<string, string> Raw { get; } =
        KeySchema.Under(Keys.Root).Table<string, string>("{path*}", Codec.Utf8);

    private Task AddAsync(string source) =>
        _migration.AskAsync(new MigrationCommand.AddSource(new SourceConfig(source)));
}
