using ActorOrchestrator.Interop.Tests.Cli;

namespace ActorOrchestrator.Interop.Tests.Faults;

/// <summary>
/// Goal: members that cannot reach etcd know by themselves that they have lost their session, and come back with it
/// (E3, E5; L8, L9).
/// Method: processes on a real or embedded etcd that is killed and started again, or that one of them reaches through a
/// proxy; the journal proves every write since the first revision.
/// </summary>
[Collection(Lanes.Work)]
[Trait(Tier.Name, Tier.Slow)]
public sealed class StoreFaultTests
{
    [Fact]
    public Task When_etcd_is_killed_and_comes_back_so_do_all_members_and_the_work() => KillTheStoreAsync(new());

    [Fact]
    public Task When_three_embedded_members_are_killed_and_come_back_so_do_all_members_and_the_work() =>
        KillTheStoreAsync(ServerProcessOptions.ThreeEmbedded);

    [Fact]
    public async Task When_the_leader_of_three_embedded_members_is_killed_the_work_continues_without_it()
    {
        await using WorkCluster cluster = await WorkCluster.StartAsync(ServerProcessOptions.ThreeEmbedded, "a", "b");
        ServerProcess leader = await cluster.Store.LeaderAsync();
        await cluster.BeginAsync();

        await leader.KillAsync();
        await cluster.WorkAsync();

        await leader.RestartAsync();
        await cluster.Store.AssertEqualAsync();
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_leader_that_is_cut_off_stops_by_itself_and_comes_back_as_a_member(bool isMute)
    {
        await using WorkCluster cluster = await WorkCluster.StartAsync();
        await using var proxy = new TcpProxy(cluster.Store.Members[0].ClientPort);
        await cluster.AddNodesAsync(new EtcdAddress(proxy.Endpoint), "far");
        await cluster.AddNodesAsync(cluster.Store.Address, "b", "c");
        Assert.Equal("far", await cluster.BeginAsync());
        long lease = cluster.Journal.LeaseOf("far");

        Cut(proxy, isMute);
        await cluster["far"].UntilAsync(status => !status.IsLeader, "it knows that it leads no longer");
        await cluster.WorkAsync();
        Assert.NotEqual("far", cluster.Journal.Owner);
        Heal(proxy);

        await cluster.Journal.UntilAsync(
            () => cluster.Journal.Candidates == 3 && cluster.Journal.LeaseOf("far") is not 0 and var now
                && now != lease,
            "it is back under another lease");
        await cluster.WorkAsync();
        Assert.Equal(["far", cluster.Journal.Owner!], cluster.Journal.Assigners);
    }

    private static async Task KillTheStoreAsync(ServerProcessOptions store)
    {
        await using WorkCluster cluster = await WorkCluster.StartAsync(store, "a", "b", "c");
        string old = await cluster.BeginAsync();

        await cluster.Store.KillAsync();
        foreach (AoNode node in cluster.Nodes)
        {
            await node.UntilAsync(status => status.SessionRemaining <= TimeSpan.Zero, $"{node.Name} has no session");
            Assert.False((await node.StatusAsync()).IsLeader);
        }

        await cluster.Store.RestartAsync();
        await cluster.WorkAsync();
        await cluster.Journal.UntilAsync(() => cluster.Journal.Candidates == 3, $"all are back, after {old} led");
    }

    private static void Cut(TcpProxy proxy, bool isMute)
    {
        if (isMute)
        {
            proxy.Up.Pause();
            proxy.Down.Pause();
        }
        else
        {
            proxy.Refuse();
            proxy.Cut();
        }
    }

    private static void Heal(TcpProxy proxy)
    {
        proxy.Accept();
        proxy.Up.Resume();
        proxy.Down.Resume();
    }
}
