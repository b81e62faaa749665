using ActorOrchestrator.Testing.Model;
using ActorOrchestrator.Testing.Model.Faults;

namespace ActorOrchestrator.Simulation.Tests.Scenarios;

/// <summary>
/// Goal: a reactor sees the members even if their keys lie outside its prefix.
/// Method: whole members in virtual time; the second reactor notes whom each tick sees.
/// </summary>
public sealed class SecondPrefixTests
{
    private readonly List<(string Self, string[] Members)> _ticks = [];

    [Theory]
    [InlineData(ReactorScope.Owner)]
    [InlineData(ReactorScope.Member)]
    public async Task It_sees_itself_in_its_first_tick_and_follows_who_comes_and_goes(ReactorScope scope)
    {
        await using TestCluster cluster = await TestCluster.StartAsync(members: 1, configure: Configure(scope));
        await cluster.RunUntilAsync(() => _ticks.Count > 0);
        Assert.Equal([_ticks[0].Self], _ticks[0].Members);

        TestMember second = await cluster.AddMemberAsync();
        await cluster.RunUntilAsync(() => _ticks[^1].Members.Length == 2);
        await cluster.KillAsync(second);

        await cluster.RunUntilAsync(() => _ticks[^1].Members.Length == 1);
        Assert.Equal([cluster.Members[0].Name], _ticks[^1].Members);
    }

    [Fact]
    public async Task A_member_that_left_in_a_compacted_history_is_dropped()
    {
        Action<OrchestratorOptions> configure = Configure(ReactorScope.Owner);
        await using TestCluster cluster = await TestCluster.StartAsync(members: 2, configure: configure);
        TestMember leader = await cluster.LeaderAsync();
        await cluster.RunUntilAsync(() => _ticks is [.., { Members.Length: 2 }]);

        cluster.Etcd.Disconnect(leader.Name);
        cluster.Etcd.CutStreams(leader.Name);
        await cluster.StopAsync(cluster.Members.Single(member => member != leader));
        cluster.Put(App.N, 1);
        cluster.Etcd.CompactAsAnotherClient();
        cluster.Etcd.Reconnect(leader.Name);

        await cluster.RunUntilAsync(() => _ticks[^1].Members.Length == 1);
        Assert.Single(leader.Events.OfType<OrchestratorEvent.SessionStarted>());
    }

    [Fact]
    public async Task A_user_who_may_not_read_the_members_keeps_its_reactor_and_is_told()
    {
        FaultPlan denied = FaultPlan.None.With(
            new FaultTrigger.Chance(1), new Fault.Error("etcdserver: permission denied"),
            new FaultMatch("Range", "/app/__ao__/member/"));
        await using TestCluster cluster = await TestCluster.StartAsync(
            members: 1, configure: Configure(ReactorScope.Owner), etcd: new ModelEtcdOptions { Faults = denied });

        await cluster.RunUntilAsync(() => _ticks.Count > 0);

        var status = await cluster.Members[0].AskAsync(new OrchestratorProtocol.GetStatus());
        var trouble = Assert.Single(status.Trees.SelectMany(tree => tree.Troubles));
        Assert.StartsWith("the members below /app/", trouble.Reason, StringComparison.Ordinal);
        Assert.False(trouble.IsFatal);
    }

    private Action<OrchestratorOptions> Configure(ReactorScope scope) => options =>
    {
        options.Run((_, _) => TickResult.Nothing);
        options.AddReactor(
            "second", KeyPrefix.Of("/other/"), () => new Counter(_ticks), scope,
            reactor => reactor.Advanced.IdleTickInterval = Timeout.InfiniteTimeSpan);
    };

    private sealed class Counter(List<(string Self, string[] Members)> ticks) : IReactor
    {
        public TickResult Tick(Snapshot snapshot, TickContext context)
        {
            ticks.Add((context.MemberId, [.. snapshot.Members.Select(member => member.Id)]));
            return TickResult.Nothing;
        }
    }
}
