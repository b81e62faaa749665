using ActorOrchestrator.Runtime;
using static ActorOrchestrator.OrchestratorProtocol;

namespace ActorOrchestrator.Simulation.Tests.Scenarios;

/// <summary>
/// Goal: a subscriber gets the newest snapshot whenever the reactor runs, and is told when it does not.
/// Method: whole members in virtual time, and a subscriber that says when it is ready.
/// </summary>
public sealed class SubscribingTests
{
    private readonly Subscriber _subscriber = new();

    [Fact]
    public async Task A_subscription_made_before_the_first_session_outlives_its_loss()
    {
        await using TestCluster cluster = await StartAsync(members: 1, ReactorScope.Member);
        TestMember member = cluster.Members[0];

        member.Process.Send(new Subscribe(), _subscriber);
        Assert.Equal("there is no session with etcd", (await NextAsync<Subscribed>(cluster)).WaitsFor);
        await NextAsync<SnapshotIs>(cluster);
        await cluster.LoseSessionAsync(member);
        await NextAsync<SnapshotsPaused>(cluster);
        cluster.Put(App.N, 5);
        member.Process.Send(new ReadyForSnapshot(), _subscriber);

        Assert.Equal(5, (await NextAsync<SnapshotIs>(cluster)).Snapshot.Get(App.N).OrElse(0));
    }

    [Fact]
    public async Task On_a_follower_it_is_told_who_leads_and_gets_snapshots_when_it_takes_over()
    {
        await using TestCluster cluster = await StartAsync(members: 2, ReactorScope.Owner);
        TestMember leader = await cluster.LeaderAsync();
        await cluster.AdvanceAsync(TimeSpan.FromSeconds(1));

        cluster.Members.Single(member => member != leader).Process.Send(new Subscribe(), _subscriber);
        Assert.Equal($"{leader} leads", (await NextAsync<Subscribed>(cluster)).WaitsFor);
        await cluster.KillAsync(leader);

        await NextAsync<SnapshotIs>(cluster);
    }

    [Fact]
    public async Task A_slow_subscriber_gets_the_newest_snapshot_once_and_holds_no_other_up()
    {
        await using TestCluster cluster = await StartAsync(members: 1, ReactorScope.Member);
        TestMember member = cluster.Members[0];
        var quick = new Subscriber();
        member.Process.Send(new Subscribe(), _subscriber);
        member.Process.Send(new Subscribe(), quick);
        await NextAsync<Subscribed>(cluster);
        await NextAsync<SnapshotIs>(cluster);

        for (int n = 1; n <= 3; n++)
        {
            quick.Told.Clear();
            member.Process.Send(new ReadyForSnapshot(), quick);
            cluster.Put(App.N, n);
            await cluster.AdvanceAsync(TimeSpan.FromSeconds(1));
            Assert.Equal(n, Assert.IsType<SnapshotIs>(Assert.Single(quick.Told)).Snapshot.Get(App.N).OrElse(0));
        }

        cluster.Put(App.N, 4);
        await cluster.AdvanceAsync(TimeSpan.FromSeconds(1));
        Assert.Empty(_subscriber.Told);
        member.Process.Send(new ReadyForSnapshot(), _subscriber);
        Assert.Equal(4, (await NextAsync<SnapshotIs>(cluster)).Snapshot.Get(App.N).OrElse(0));
        member.Process.Send(new ReadyForSnapshot(), _subscriber);
        await cluster.AdvanceAsync(TimeSpan.FromSeconds(1));
        Assert.Empty(_subscriber.Told);

        member.Process.Send(new Unsubscribe(), _subscriber);
        await NextAsync<Unsubscribed>(cluster);
        cluster.Put(App.N, 5);
        await cluster.AdvanceAsync(TimeSpan.FromSeconds(1));
        Assert.Empty(_subscriber.Told);
    }

    private static Task<TestCluster> StartAsync(int members, ReactorScope scope) =>
        TestCluster.StartAsync(members, configure: o => o.Run((_, _) => TickResult.Nothing, scope));

    private async Task<T> NextAsync<T>(TestCluster cluster)
    {
        await cluster.RunUntilAsync(() => _subscriber.Told.Count > 0);
        return Assert.IsType<T>(_subscriber.Told.Dequeue());
    }

    private sealed class Subscriber : IPeer
    {
        public Queue<object> Told { get; } = [];

        public void Tell(ILocalMessage message, IPeer from) => Told.Enqueue(message);
    }
}
