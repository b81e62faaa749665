using System.Globalization;
using ActorOrchestrator.DataMigration.Hosting;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Workers;
using ActorOrchestrator.Testing.Clusters;

namespace ActorOrchestrator.DataMigration.Tests.Simulation;

/// <summary>
/// Goal: a store that is compacted under the watches of masters and workers costs neither a bind nor a lock.
/// Method: the watches of members are cut, the history that they need is compacted away, and they come back. Each test
/// proves that they had to read everything anew.
/// </summary>
[Trait(Tier.Name, Tier.Full)]
public sealed class CompactionTests
{
    private static readonly DmKeys Keys = MigrationCluster.Keys;

    private static readonly string[] Sources = ["s1", "s2", "s3"];

    [Fact]
    public async Task A20_The_state_becomes_that_of_the_keepalives_and_no_bind_is_lost_or_doubled()
    {
        await using MigrationCluster migration = await MigrationCluster.StartAsync(nodes: 4);
        TestCluster cluster = migration.Cluster;
        TestMember leader = await cluster.LeaderAsync();
        foreach (string source in Sources)
        {
            await migration.AskAsync(new MigrationCommand.AddSource(new SourceConfig(source)));
        }

        await cluster.RunUntilAsync(() => Served(cluster).Length is 3);
        ServingRecord[] before = Served(cluster);
        ServingRecord lost = before.First(serving => !IsOf(leader, serving));
        int most = 0;
        await using ITimer watch = cluster.Time.CreateTimer(
            _ => most = Math.Max(most, Bounds(cluster).CountBy(bound => bound.Source).Max(source => source.Value)),
            null, TimeSpan.Zero, TimeSpan.FromMilliseconds(1));

        // The end of a worker is what nobody can learn from the watch any more.
        await CompactUnderAsync(cluster, cluster.Members, async () =>
        {
            TestMember worker = cluster.Members.Single(member => IsOf(member, lost));
            await cluster.LoseSessionAsync(worker);
            await cluster.KillAsync(worker);
        });
        await cluster.RunUntilAsync(() => Served(cluster) is { Length: 3 } now && !now.Contains(lost));
        await cluster.AdvanceAsync(TimeSpan.FromSeconds(20));

        Assert.Equal(1, most);
        Assert.Equal(3, Bounds(cluster).Length);
        Assert.Equal(before.Where(serving => serving != lost), Served(cluster).Intersect(before));
        Assert.True(leader.IsLeader);
        Assert.Contains(MigrationReactors.Master, Compacted(leader));
        Assert.All(cluster.Members.Where(member => member.IsRunning), member =>
            Assert.Contains(WorkerReactor.Name, Compacted(member)));
    }

    [Theory]
    [MemberData(nameof(MergeTests.OneRun), MemberType = typeof(MergeTests))]
    [Trait(Tier.Name, Tier.Slow)]
    public async Task A31_Pessimistic_and_optimistic_flows_go_on(int seed)
    {
        await using MergeSimulation simulation = await MergeSimulation.StartAsync(nodes: 3, rows: 6, seed);
        TestCluster cluster = simulation.Cluster;

        await simulation.RunAsync(faults: 12, member => CompactUnderAsync(cluster, [member], () => Task.CompletedTask));

        await simulation.ExpectMergedAsync();
        Assert.Equal(12, (await simulation.ExecutedAsync("orders")).Length);
        string[] compacted = [.. cluster.Members.SelectMany(Compacted)];
        Assert.Contains(WorkerReactor.Name, compacted);
        Assert.Contains(MigrationReactors.Master, compacted);
    }

    /// <summary>Cuts members off for a moment that is shorter than their session, and takes away what they have missed.
    /// </summary>
    private static async Task CompactUnderAsync(
        TestCluster cluster, IEnumerable<TestMember> members, Func<Task> meanwhile)
    {
        TestMember[] cut = [.. members];
        foreach (TestMember member in cut)
        {
            await cluster.IsolateAsync(member);
            cluster.Etcd.CutStreams(member.Name);
        }

        await meanwhile();
        await cluster.AdvanceAsync(TimeSpan.FromSeconds(1));

        // What is compacted is all but the last revision, and there must be something in it.
        for (int i = 0; i < 2; i++)
        {
            string id = string.Create(CultureInfo.InvariantCulture, $"{cluster.Etcd.Revision:D19}-tst-{i}");
            cluster.Put(Keys.Journal, id, new JournalRecord(0, 1, "tst", "nothing", "somebody has written"));
        }

        cluster.Etcd.CompactAsAnotherClient();
        foreach (TestMember member in cut)
        {
            await cluster.HealAsync(member);
        }
    }

    /// <summary>The reactors of a member whose watch was compacted.</summary>
    private static IEnumerable<string> Compacted(TestMember member) => member.Events
        .OfType<OrchestratorEvent.Resynced>().Where(resync => resync.Reason is ResyncReason.Compacted)
        .Select(resync => resync.Reactor);

    private static bool IsOf(TestMember member, ServingRecord serving) =>
        serving.Worker.Equals(member.Name, StringComparison.Ordinal);

    private static ServingRecord[] Served(TestCluster cluster) =>
    [
        .. Sources.Select(source => cluster.Get(Keys.Serving, source))
            .OfType<Lookup<ServingRecord>.Found>().Select(found => found.Value),
    ];

    private static BoundId[] Bounds(TestCluster cluster) =>
    [
        .. from member in cluster.Members
           from source in Sources
           let id = new BoundId(member.Name, source)
           where cluster.Get(Keys.Bounds, id) is Lookup<BoundRecord>.Found
           select id,
    ];
}
