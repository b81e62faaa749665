using ActorOrchestrator.Cluster.Configuration;
using ActorOrchestrator.Cluster.Leasing;

namespace ActorOrchestrator.Cluster.Tests.Leasing;

/// <summary>
/// Goal: of the sides of a split exactly one survives, however late the others ask.
/// Method: the sides are calls on an embedded etcd. <see cref="Faults.SingletonFaultTests"/> splits real clusters.
/// </summary>
public sealed class ArbiterClientTests : Scene
{
    private static readonly NodeId A = new("a", 1), B = new("b", 2), C = new("c", 3);

    [Fact]
    public async Task Of_three_sides_that_ask_at_once_one_survives()
    {
        Node node = await StartAsync();
        for (int round = 0; round < 30; round++)
        {
            ArbiterClient arbiter = Of(node, $"round-{round}");

            bool[] answers = await Task.WhenAll(
                arbiter.DecideAsync(A, [B, C]), arbiter.DecideAsync(B, [A, C]), arbiter.DecideAsync(C, [A, B]));

            Assert.Single(answers, survives => survives);
        }
    }

    [Fact]
    public async Task A_loser_stays_one_while_any_other_node_can_decide_the_next_split()
    {
        ArbiterClient arbiter = Of(await StartAsync());
        NodeId restarted = A with { Uid = 9 };

        Assert.True(await arbiter.DecideAsync(B, [A]));
        Assert.True(await arbiter.DecideAsync(restarted, [C]));

        Assert.False(await arbiter.DecideAsync(A, [B, C]));
        Assert.True(await arbiter.DecideAsync(B, []));
    }

    [Fact]
    public async Task The_oldest_losers_make_room()
    {
        ArbiterClient arbiter = Of(await StartAsync());

        await arbiter.DecideAsync(A, [.. Enumerable.Range(0, Limits.DownedNodes).Select(uid => new NodeId("n", uid))]);
        await arbiter.DecideAsync(A, [B]);

        string[] listed = Assert.Single(await KeysAsync("/downed/")).Value.ToStringUtf8().Split('\n');
        Assert.Equal((Limits.DownedNodes, "n#1", "b#2"), (listed.Length, listed[0], listed[^1]));
    }

    [Fact]
    public async Task A_side_waits_for_a_silent_etcd_as_long_as_its_patience()
    {
        Node node = await StartAsync();
        node.CutFromEtcd();

        Task<bool> patient = Of(node).DecideAsync(A, [B]);
        await Assert.ThrowsAsync<TimeoutException>(() => Of(node, patience: TimeSpan.Zero).DecideAsync(B, [A]));
        await node.LoggedAsync("AO-CLU-0201 The split-brain resolver");
        node.Line.Accept();

        Assert.True(await patient);
    }

    [Fact]
    public async Task After_an_outage_the_larger_side_survives_although_the_smaller_one_hears_from_etcd_first()
    {
        (Node small, Node large) = (await StartAsync(), await StartAsync());
        small.CutFromEtcd();
        Task<bool> minority = Of(small).DecideAsync(C, [A, B], isMinority: true);
        await small.LoggedAsync("AO-CLU-0201");

        small.Line.Accept();
        await RealTime.UntilAsync(() => small.Line.Down.Forwarded > 0);
        await Task.WhenAny(minority, RealTime.DelayAsync(TimeSpan.FromMilliseconds(500)));

        Assert.Equal((true, false), (await Of(large).DecideAsync(A, [C]), await minority));
    }

    private static ArbiterClient Of(Node node, string name = "shop", TimeSpan? patience = null) => new(
        EtcdExtension.Get(node.System).Shared, new ArbiterSettings("/downed", patience ?? TimeSpan.FromHours(1)), name);
}
