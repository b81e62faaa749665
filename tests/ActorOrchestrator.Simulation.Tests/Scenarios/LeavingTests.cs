using ActorOrchestrator.Testing.Model;
using ActorOrchestrator.Testing.Model.Faults;
using static ActorOrchestrator.OrchestratorProtocol;

namespace ActorOrchestrator.Simulation.Tests.Scenarios;

/// <summary>
/// Goal: S12, S13, S15: who resigns, drains or is evicted gives the leadership back in order, and keeps it no longer.
/// Method: whole members on the model in virtual time; commands meet the campaign at random instants.
/// </summary>
public sealed class LeavingTests
{
    // With it, a tree begins at the instant of the win.
    private static readonly ForeignWrite CurrentSchema = new("/app/__ao__/schema-version", "1");

    [Fact]
    public async Task S12_Who_resigns_commits_what_waits_and_stands_last_in_the_queue()
    {
        var slow = new Fault.Delay(Before: TimeSpan.FromSeconds(1));
        FaultPlan faults = FaultPlan.None.With(
            new FaultTrigger.Chance(1), slow, new FaultMatch("Txn", App.Numbers.At("slow").Key.ToString()));
        await using TestCluster cluster = await TestCluster.StartAsync(
            members: 3,
            configure: o => o.Run((_, _) => TickResult.Nothing),
            etcd: new ModelEtcdOptions { Faults = faults });
        TestMember old = await cluster.LeaderAsync();
        await cluster.RunUntilAsync(() => cluster.Queue().Length == 3);
        await cluster.AdvanceAsync(TimeSpan.FromSeconds(1));
        FenceToken token = old.Leadership.Token!;

        // The first is under way; a tick is due, so the others wait behind it.
        Task<ISubmitReply> first = old.Send(Submission("slow"));
        await cluster.AdvanceAsync(TimeSpan.FromMilliseconds(60));
        cluster.Put(App.N, 1);
        await cluster.AdvanceAsync(TimeSpan.FromMilliseconds(60));
        Task<ISubmitReply>[] waiting = [.. Enumerable.Range(0, 3).Select(i => old.Send(Submission($"{i}")))];
        await cluster.AdvanceAsync(TimeSpan.FromMilliseconds(10));
        Assert.DoesNotContain(waiting, one => one.IsCompleted);
        Task<IResignReply> resigned = old.Send(new Resign("a test"));
        await cluster.AdvanceAsync(TimeSpan.FromMilliseconds(1));

        Assert.Equal("AO-ORC-0101", Assert.IsType<Refused>(await old.AskAsync(Submission("late"))).Code);
        Assert.False(old.IsLeader);
        Assert.NotNull(cluster.Find(token.Key));
        await cluster.RunWithOneLeaderAsync(() => resigned.IsCompleted);
        Assert.IsType<Resigned>(Now(resigned));
        Assert.All(waiting.Prepend(first), one =>
            Assert.IsType<GroupOutcome.Committed>(Assert.IsType<Submitted>(Now(one)).Groups.Single().Outcome));
        await cluster.RunWithOneLeaderAsync(() => cluster.Queue() is [{ IsLeader: true }, _, _]);
        Assert.Equal(old, cluster.Queue()[^1]);
        Assert.Single(old.Events.OfType<OrchestratorEvent.SessionStarted>());
    }

    [Fact]
    public Task S13_A_campaign_that_succeeds_after_a_drain_began_is_never_seen() =>
        Seeds.ForEachAsync(60, async seed =>
        {
            TimeSpan instant = await AboutToWinAsync(seed);
            await using TestCluster cluster = await TestCluster.StartAsync(members: 1, seed);
            cluster.Etcd.Foreign(CurrentSchema);
            TestMember member = cluster.Members[0];
            bool hasBegun = false;
            member.Process.Loops.OnMessage = (_, message) => hasBegun |= message is Drain;
            await cluster.AdvanceAsync(instant);

            Task<IDrainReply> drained = member.Send(new Drain());
            TimeSpan since = cluster.Time.Elapsed;
            await cluster.RunUntilAsync(() =>
            {
                Assert.False(hasBegun && member.IsLeader);
                return drained.IsCompleted;
            });

            Assert.IsType<Drained>(Now(drained));
            Assert.InRange(cluster.Time.Elapsed - since, TimeSpan.Zero, TimeSpan.FromSeconds(5));
            await cluster.AdvanceAsync(TimeSpan.FromSeconds(30));
            Assert.False(member.IsLeader);
            Assert.Empty(cluster.Queue());
        });

    [Fact]
    public async Task S13_A_second_drain_with_force_ends_at_once()
    {
        var notYet = new TickResult.Continue([]) { RequeueAfter = TimeSpan.FromSeconds(1) };
        await using TestCluster cluster = await TestCluster.StartAsync(
            members: 1, configure: o => o.Run((_, _) => notYet, ReactorScope.Member));
        TestMember member = cluster.Members[0];
        await cluster.AdvanceAsync(TimeSpan.FromSeconds(1));
        Task<IDrainReply> first = member.Send(new Drain());
        await cluster.AdvanceAsync(TimeSpan.FromSeconds(10));
        Assert.False(first.IsCompleted);

        Task<IDrainReply> second = member.Send(new Drain(Force: true));
        await cluster.AdvanceAsync(TimeSpan.FromMilliseconds(50));

        Assert.IsType<DrainTimedOut>(Now(first));
        Assert.IsType<DrainTimedOut>(Now(second));
        Assert.Null(cluster.Find(EtcdKey.Of($"/app/__ao__/member/{member}")));
    }

    [Fact]
    public Task S15_Who_is_evicted_never_leads_until_that_is_cancelled() =>
        Seeds.ForEachAsync(40, async seed =>
        {
            TimeSpan instant = await AboutToWinAsync(seed);
            List<FenceToken?> ticks = [];
            await using TestCluster cluster = await TestCluster.StartAsync(members: 1, seed, o => o.Run((_, context) =>
            {
                ticks.Add(context.Fence);
                return TickResult.Nothing;
            }));
            cluster.Etcd.Foreign(CurrentSchema);
            TestMember member = cluster.Members[0];
            bool hasBegun = false;
            member.Process.Loops.OnMessage = (_, message) => hasBegun |= message is Evict;
            await cluster.AdvanceAsync(instant);

            Task<Evicted> evicted = member.Send(new Evict("a test"));
            TimeSpan until = cluster.Time.Elapsed + TimeSpan.FromMinutes(1);
            await cluster.RunUntilAsync(() =>
            {
                Assert.False(hasBegun && member.IsLeader);
                return cluster.Time.Elapsed >= until;
            });

            Assert.False(Now(evicted).Already);
            Assert.True((await member.AskAsync(new Evict("again"))).Already);
            Assert.IsType<NoLeader>(await member.AskAsync(new GetLeader()));
            Assert.Null((await member.AskAsync(new GetStatus())).Leader);
            Assert.False((await member.AskAsync(new CancelEvict())).Already);
            Assert.True((await member.AskAsync(new CancelEvict())).Already);
            await cluster.RunUntilAsync(() => member.IsLeader);

            // A new tenure has a new tree.
            await cluster.RunUntilAsync(() => ticks.Count > 0 && ticks[^1] == member.Leadership.Token);
        });

    /// <summary>A few microseconds before or after a single member with this seed wins: about as long as a command
    /// needs to reach the campaign.</summary>
    private static async Task<TimeSpan> AboutToWinAsync(int seed)
    {
        await using TestCluster cluster = await TestCluster.StartAsync(
            members: 1, seed, o => o.Run((_, _) => TickResult.Nothing));
        cluster.Etcd.Foreign(CurrentSchema);
        await cluster.LeaderAsync();
        return cluster.Time.Elapsed + TimeSpan.FromMicroseconds(new Random(seed).Next(-40, 10));
    }

    private static Submit Submission(string id) =>
        new([PatchGroup.Named(id).Mutate(App.Numbers, id, old => Patch.Set(old.OrElse(0) + 1))]);

    private static T Now<T>(Task<T> answer)
    {
        Assert.True(answer.IsCompleted);
        return answer.GetAwaiter().GetResult();
    }
}
