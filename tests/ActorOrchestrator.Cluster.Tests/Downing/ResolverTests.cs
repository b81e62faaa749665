using ActorOrchestrator.Cluster.Tests.Forming;
using Akka.Cluster;
using Akka.Cluster.Hosting;
using Akka.Hosting;

namespace ActorOrchestrator.Cluster.Tests.Downing;

/// <summary>Nodes whose links are cut. Of two, the second has the higher address, and is the minority.</summary>
public abstract class SplitScene : FormationScene
{
    /// <summary>With the list of losers as its lease, as on a node of 0.2.0.</summary>
    protected const string ResolverOfAkka =
        "akka.cluster.downing-provider-class = \"Akka.Cluster.SBR.SplitBrainResolverProvider, Akka.Cluster\"";

    private const string Timings = """
        akka.cluster.failure-detector { heartbeat-interval = 200ms, acceptable-heartbeat-pause = 2s }
        akka.cluster.split-brain-resolver.lease-majority.acquire-lease-delay-for-minority = 4s
        """;

    internal async Task<Node[]> StartNodesAsync(TimeSpan[] stableAfter, string hocon = "akka {}")
    {
        Node[] nodes = await Task.WhenAll(stableAfter.Select((stable, place) => StartAsync(akka => akka
            .AddHocon(Network.HoconOf(place), HoconAddMode.Prepend)
            .AddHocon(Timings, HoconAddMode.Prepend)
            .WithClustering(new ClusterOptions { SplitBrainResolver = EtcdLease.Majority(stable) })
            .AddHocon(hocon, HoconAddMode.Prepend)
            .WithEtcdFormation())));
        await UpAsync(nodes);

        // A link counts as cut only after its first heartbeats.
        await RealTime.UntilAsync(() => nodes.All(node => node.Cluster.State.Members
            .Count(member => node.Cluster.FailureDetector.IsMonitoring(member.Address)) == nodes.Length - 1));
        return nodes;
    }

    internal static bool IsWhole(Akka.Cluster.Cluster cluster) =>
        cluster.State is { Unreachable.Count: 0, Members: var members }
        && members.Count(member => member.Status is MemberStatus.Up) is 2;
}

/// <summary>Goal: a split that is over has no losers. Method: real clusters in this process, cut by proxies.</summary>
[Trait(Tier.Name, Tier.Slow)]
public sealed class HealedSplitTests : SplitScene
{
    [Fact]
    public async Task A_split_that_heals_while_etcd_is_away_downs_nobody()
    {
        Node[] nodes = await StartNodesAsync([TimeSpan.FromSeconds(1), TimeSpan.FromMinutes(10)]);
        Akka.Cluster.Cluster[] clusters = [.. nodes.Select(node => node.Cluster)];
        nodes[0].CutFromEtcd();
        Network.Cut(1);
        await RealTime.UntilAsync(() => !IsWhole(clusters[0]));
        await RealTime.DelayAsync(TimeSpan.FromSeconds(3));
        Network.Heal();
        await RealTime.UntilAsync(() => clusters.All(IsWhole));

        nodes[0].Line.Accept();
        await EtcdExtension.Get(nodes[0].System).Client.Kv.GetAsync("/back");
        await RealTime.DelayAsync(TimeSpan.FromSeconds(3));

        Assert.All(clusters, cluster => Assert.True(IsWhole(cluster), nodes[0].Log));
        Assert.Empty(await KeysAsync("/akka/downed/"));
    }
}

/// <summary>
/// Goal: no node is downed that etcd does not list, since it could win a split of its own.
/// Method: real clusters in this process, cut by proxies.
/// </summary>
[Trait(Tier.Name, Tier.Slow)]
public sealed class FlappingLinkTests : SplitScene
{
    [Theory]
    [InlineData("akka {}")]
    [InlineData(ResolverOfAkka)]
    public async Task A_link_that_returns_during_the_delay_of_the_minority_gets_no_unlisted_node_downed(string hocon)
    {
        Node[] nodes = await StartNodesAsync([TimeSpan.FromMinutes(10), TimeSpan.FromSeconds(1)], hocon);
        (Akka.Cluster.Cluster majority, Akka.Cluster.Cluster minority) = (nodes[0].Cluster, nodes[1].Cluster);
        Network.Cut(1);
        await RealTime.UntilAsync(() => !IsWhole(minority));

        await RealTime.DelayAsync(TimeSpan.FromSeconds(2.5));
        Network.Heal();
        await RealTime.DelayAsync(TimeSpan.FromSeconds(5));

        // On a slow machine the link returns too late, and the minority rightly wins.
        bool isDowned = !minority.State.Members.Any(
            member => member.Address == majority.SelfAddress && member.Status is MemberStatus.Up);
        string losers = string.Concat((await KeysAsync("/akka/downed/")).Select(key => key.Value.ToStringUtf8()));
        Assert.True(!isDowned || losers.Contains($"{majority.SelfAddress}#", StringComparison.Ordinal), nodes[1].Log);
    }
}

/// <summary>Goal: a split that lasts ends one side. Method: real clusters in this process, cut by proxies.</summary>
[Trait(Tier.Name, Tier.Slow)]
public sealed class LastingSplitTests : SplitScene
{
    [Fact]
    public async Task A_node_downs_itself_if_a_node_of_the_former_release_has_listed_it()
    {
        Node[] nodes = await StartNodesAsync([TimeSpan.FromSeconds(1), TimeSpan.FromMinutes(10)]);
        Task terminated = nodes[0].System.WhenTerminated;
        UniqueAddress loser = nodes[0].Cluster.SelfUniqueAddress;
        await Etcd.Kv.PutAsync("/akka/downed/shop-akka-sbr", $"{loser.Address}#{loser.Uid}");

        Network.Cut(1);

        await RealTime.Expect(terminated, "the end of the loser");
        Assert.Contains("AO-CLU-0213", nodes[0].Log, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_broken_link_between_two_nodes_does_not_end_the_third()
    {
        Node[] nodes = await StartNodesAsync([.. Enumerable.Repeat(TimeSpan.FromSeconds(2), 3)]);
        Akka.Cluster.Cluster third = nodes[2].Cluster;

        Network.Cut(0, 1);

        await RealTime.UntilAsync(() => third.State is { Members.Count: < 3, Unreachable.Count: 0 });
        Assert.Equal(MemberStatus.Up, third.SelfMember.Status);
    }

    [Fact]
    public async Task A_side_whose_patience_with_etcd_has_ended_downs_itself_and_says_why()
    {
        Node[] nodes = await StartNodesAsync(
            [TimeSpan.FromSeconds(1), TimeSpan.FromMinutes(10)], "akka.coordination.lease.etcd-majority.patience = 0s");
        Akka.Cluster.Cluster cluster = nodes[0].Cluster;

        nodes[0].CutFromEtcd();
        Network.Cut(1);

        await nodes[0].LoggedAsync("AO-CLU-0217");
        await RealTime.UntilAsync(() => cluster.SelfMember.Status is MemberStatus.Down or MemberStatus.Removed);
    }
}
