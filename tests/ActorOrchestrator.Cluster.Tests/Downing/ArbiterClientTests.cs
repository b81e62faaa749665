using ActorOrchestrator.Cluster.Configuration;
using ActorOrchestrator.Cluster.Downing;

namespace ActorOrchestrator.Cluster.Tests.Downing;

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
                WinsAsync(arbiter, A, [B, C]), WinsAsync(arbiter, B, [A, C]), WinsAsync(arbiter, C, [A, B]));

            Assert.Single(answers, survives => survives);
        }
    }

    [Fact]
    public async Task A_loser_stays_one_while_any_other_node_can_decide_the_next_split()
    {
        ArbiterClient arbiter = Of(await StartAsync());
        NodeId restarted = A with { Uid = 9 };

        Assert.True(await WinsAsync(arbiter, B, [A]));
        Assert.True(await WinsAsync(arbiter, restarted, [C]));

        Assert.False(await WinsAsync(arbiter, A, [B, C]));
        Assert.True(await WinsAsync(arbiter, B, []));
    }

    [Fact]
    public async Task The_oldest_losers_make_room()
    {
        ArbiterClient arbiter = Of(await StartAsync());

        await WinsAsync(arbiter, B, [.. Enumerable.Range(0, Limits.DownedNodes).Select(uid => new NodeId("n", uid))]);
        await WinsAsync(arbiter, A, [B]);

        string[] listed = Assert.Single(await KeysAsync("/downed/")).Value.ToStringUtf8().Split('\n');
        Assert.Equal((Limits.DownedNodes, "n#1", "b#2"), (listed.Length, listed[0], listed[^1]));
    }

    [Fact]
    public async Task A_side_waits_for_a_silent_etcd_as_long_as_its_patience()
    {
        Node node = await StartAsync();
        node.CutFromEtcd();

        Task<bool> patient = WinsAsync(Of(node), A, [B]);
        await Assert.ThrowsAsync<TimeoutException>(() => WinsAsync(Of(node, patience: TimeSpan.Zero), B, [A]));
        await node.LoggedAsync("AO-CLU-0201 The split-brain resolver");
        node.Line.Accept();

        Assert.True(await patient);
    }

    [Fact]
    public async Task After_an_outage_the_larger_side_survives_although_the_smaller_one_hears_from_etcd_first()
    {
        (Node small, Node large) = (await StartAsync(), await StartAsync());
        small.CutFromEtcd();
        Task<bool> minority = WinsAsync(Of(small), C, [A, B]);
        await small.LoggedAsync("AO-CLU-0201");

        small.Line.Accept();
        await RealTime.UntilAsync(() => small.Line.Down.Forwarded > 0);
        await Task.WhenAny(minority, RealTime.DelayAsync(TimeSpan.FromMilliseconds(500)));

        Assert.Equal((true, false), (await WinsAsync(Of(large), A, [C]), await minority));
    }

    [Fact]
    public async Task A_split_that_ends_shortly_after_an_outage_of_etcd_lists_nobody()
    {
        Node node = await StartAsync();
        using var healed = new CancellationTokenSource();
        node.CutFromEtcd();
        var verdict = Of(node).DecideAsync(SplitOf(A, [B]), RealTime.Patience, healed.Token);
        await node.LoggedAsync("AO-CLU-0201");
        node.Line.Accept();
        await RealTime.UntilAsync(() => node.Line.Down.Forwarded > 0);
        await Task.WhenAny(verdict, RealTime.DelayAsync(TimeSpan.FromSeconds(1)));

        await healed.CancelAsync();

        Assert.Null(await verdict);
        Assert.Empty(await KeysAsync("/downed/"));
    }

    [Fact]
    public async Task A_request_that_is_withdrawn_after_a_write_without_an_answer_still_reports_whom_it_has_listed()
    {
        Node node = await StartAsync();
        using var healed = new CancellationTokenSource();
        node.Line.Up.Forwarding = bytes =>
        {
            if (bytes.Span.IndexOf("b#2"u8) >= 0 && !healed.IsCancellationRequested)
            {
                node.Line.Down.Pause();
            }
        };
        var verdict = Of(node).DecideAsync(SplitOf(A, [B]), TimeSpan.Zero, healed.Token);
        await RealTime.UntilAsync(async () => await KeysAsync("/downed/") is [_]);

        await healed.CancelAsync();
        node.Line.Cut();
        node.Line.Down.Resume();

        Assert.Equal([B], await verdict);
    }

    private static Split SplitOf(NodeId self, NodeId[] unreachable) => new(
        self, [.. unreachable.Prepend(self).Select(node => new SplitMember(node, Stage.Up, node == self, true))]);

    private static async Task<bool> WinsAsync(ArbiterClient arbiter, NodeId self, NodeId[] unreachable) =>
        await arbiter.DecideAsync(SplitOf(self, unreachable), TimeSpan.Zero) is { } losers && !losers.Contains(self);

    private static ArbiterClient Of(Node node, string name = "shop", TimeSpan? patience = null) => new(
        EtcdExtension.Get(node.System).Shared, new ArbiterSettings("/downed", patience ?? TimeSpan.FromHours(1)), name);
}
