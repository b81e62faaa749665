using ActorOrchestrator.Testing.Model;

namespace ActorOrchestrator.Simulation.Tests.Scenarios;

/// <summary>
/// Goal: S10, S11, S14: who loses the leadership knows it before another one has it, and writes nothing any more.
/// Method: whole members on the model in virtual time; that at most one leads is looked at whenever something happens.
/// </summary>
public sealed class LeadingTests
{
    // Of the real clock: for what happens on other threads.
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(60);

    private const int LeadershipWon = 1001;
    private const int LeaderKeyDeleted = 1003;

    [Fact]
    public Task S10_A_leader_without_its_lease_stops_before_the_next_one_begins() =>
        Seeds.ForEachAsync(25, async seed =>
        {
            await using TestCluster cluster = await TestCluster.StartAsync(
                members: 3, seed, Sign, new ModelEtcdOptions { Latency = TimeSpan.FromMilliseconds(1 + (seed % 7)) });
            TestMember old = await cluster.LeaderAsync();
            FenceToken token = old.Leadership.Token!;
            await cluster.AdvanceAsync(TimeSpan.FromSeconds(5) + TimeSpan.FromMilliseconds(13 * seed));

            await cluster.LoseSessionAsync(old);
            await cluster.RunWithOneLeaderAsync(() => cluster.Members.Any(member => member.IsLeader && member != old));

            TestMember next = await cluster.LeaderAsync();
            Assert.Contains(old.Events, happened => happened is OrchestratorEvent.SessionLost);
            Assert.True(next.Leadership.Token!.CreateRevision > token.CreateRevision);
            await cluster.RunWithOneLeaderAsync(() => HasSigned(cluster, next));
            await cluster.RunWithOneLeaderAsync(() =>
            {
                Assert.True(HasSigned(cluster, next));
                return old.Events.OfType<OrchestratorEvent.SessionStarted>().Count() == 2;
            });
            await cluster.AdvanceAsync(TimeSpan.FromSeconds(5));
            Assert.True(HasSigned(cluster, next));
        });

    [Fact]
    public async Task S10_A_leader_that_is_cut_off_stops_at_its_local_deadline()
    {
        await using TestCluster cluster = await TestCluster.StartAsync(members: 2, configure: Sign);
        TestMember old = await cluster.LeaderAsync();
        await cluster.AdvanceAsync(TimeSpan.FromMinutes(1));
        TimeSpan cutAt = cluster.Time.Elapsed;

        await cluster.IsolateAsync(old);
        await cluster.RunWithOneLeaderAsync(() => !old.IsLeader);

        // Time to live less a fifth, counted from the last keep-alive, which was at most a third of it ago.
        Assert.InRange((cluster.Time.Elapsed - cutAt).TotalSeconds, 4.6, 8);
        await cluster.RunWithOneLeaderAsync(() => cluster.Members.Any(member => member.IsLeader));
        Assert.InRange((cluster.Time.Elapsed - cutAt).TotalSeconds, 6.6, 11.5);
        await cluster.HealAsync(old);
        await cluster.RunWithOneLeaderAsync(() => cluster.Queue().Length == 2);
        Assert.False(old.IsLeader);
    }

    [Fact]
    public Task S10_A_leader_that_stands_still_is_none_and_writes_nothing_when_it_goes_on() =>
        Seeds.ForEachAsync(20, async seed =>
        {
            await using TestCluster cluster = await TestCluster.StartAsync(members: 2, seed, Sign);
            TestMember old = await cluster.LeaderAsync();
            await cluster.AdvanceAsync(TimeSpan.FromMilliseconds(3_000 + (7 * seed)));

            await cluster.PauseAsync(old);
            await cluster.RunWithOneLeaderAsync(() => cluster.Members.Any(member => member.IsLeader && member != old));
            await cluster.RunWithOneLeaderAsync(() => !HasSigned(cluster, old));
            await cluster.ResumeAsync(old);
            TimeSpan until = cluster.Time.Elapsed + TimeSpan.FromSeconds(5);
            await cluster.RunWithOneLeaderAsync(() =>
            {
                Assert.False(HasSigned(cluster, old));
                return cluster.Time.Elapsed >= until;
            });
        });

    [Fact]
    public async Task S10_Two_new_sessions_begin_at_once_and_then_one_in_20_seconds()
    {
        List<TimeSpan> starts = [];
        await using TestCluster cluster = await TestCluster.StartAsync(members: 1);
        TestMember member = cluster.Members[0];
        await cluster.AdvanceAsync(TimeSpan.FromMinutes(1));
        TimeSpan from = cluster.Time.Elapsed;

        for (int sessions = 2; sessions <= 6; sessions++)
        {
            await cluster.LoseSessionAsync(member);
            await cluster.RunUntilAsync(
                () => member.Events.OfType<OrchestratorEvent.SessionStarted>().Count() == sessions);
            starts.Add(cluster.Time.Elapsed - from);
        }

        Assert.Equal([0, 0, 20, 40, 60], starts.Select(start => Math.Round(start.TotalSeconds)));
    }

    [Fact]
    public Task S11_Leaders_follow_each_other_in_the_order_of_the_queue() =>
        Seeds.ForEachAsync(20, async seed =>
        {
            await using TestCluster cluster = await TestCluster.StartAsync(members: 0, seed, Sign);
            for (int i = 1; i <= 3; i++)
            {
                await cluster.AddMemberAsync();
                await cluster.RunWithOneLeaderAsync(() => cluster.Queue().Length == i);
            }

            TestMember[] queue = cluster.Queue();
            Assert.Equal(cluster.Members, queue);
            List<FenceToken> tokens = [];
            foreach (TestMember expected in queue)
            {
                await cluster.RunWithOneLeaderAsync(() => cluster.Members.Any(member => member.IsLeader));
                Assert.Equal(expected, await cluster.LeaderAsync());
                tokens.Add(expected.Leadership.Token!);
                await cluster.AdvanceAsync(TimeSpan.FromMilliseconds(seed * 17));
                if (tokens.Count == 1)
                {
                    Task<IResignReply> resigned = expected.Send(new OrchestratorProtocol.Resign("a test"));
                    await cluster.RunWithOneLeaderAsync(() => resigned.IsCompleted);
                }
                else
                {
                    await cluster.KillAsync(expected);
                }
            }

            Assert.Equal(tokens.OrderBy(token => token.CreateRevision).Distinct(), tokens);
        });

    [Fact]
    public async Task S14_A_leader_whose_key_is_deleted_retires_and_does_not_resign()
    {
        await using TestCluster cluster = await TestCluster.StartAsync(members: 2, configure: Sign);
        TestMember old = await cluster.LeaderAsync();
        await cluster.AdvanceAsync(TimeSpan.FromSeconds(3));
        FenceToken token = old.Leadership.Token!;
        TimeSpan deletedAt = cluster.Time.Elapsed;

        cluster.Delete(token.Key);
        await cluster.RunWithOneLeaderAsync(() => cluster.Members.Any(member => member.IsLeader && member != old));
        await cluster.RunWithOneLeaderAsync(() => !HasSigned(cluster, old));
        await cluster.AdvanceAsync(TimeSpan.FromSeconds(10));

        Assert.Contains(cluster.Log, line => line.EventId is LeaderKeyDeleted);
        Assert.False(HasSigned(cluster, old));
        Assert.DoesNotContain(
            cluster.TxnsOf(old, deletedAt), txn => txn.Success.Any(op => op.RequestDeleteRange is not null));
        Assert.DoesNotContain(old.Events, happened => happened is OrchestratorEvent.SessionLost);
        Assert.Equal(2, cluster.Queue().Length);
    }

    [Fact]
    public async Task A_leader_whose_reactor_always_throws_makes_way()
    {
        await using TestCluster cluster = await TestCluster.StartAsync(
            members: 1, configure: o => o.Run((_, _) => throw new InvalidOperationException("a test")));
        TestMember broken = await cluster.LeaderAsync();
        await cluster.AddMemberAsync(o =>
        {
            o.Reactors.Clear();
            Sign(o);
        });

        await cluster.RunWithOneLeaderAsync(() => HasSigned(cluster, cluster.Members[1]), TimeSpan.FromMinutes(5));

        Assert.False(broken.IsLeader);
        OrchestratorStatus status = await broken.AskAsync(new OrchestratorProtocol.GetStatus());
        Assert.Equal(("AO-REA-2502", false), status.Trees.Single().Troubles
            .Select(trouble => (trouble.Code, trouble.IsFatal)).Single());
    }

    [Fact]
    public async Task Who_has_failed_stays_out_for_a_minute_whatever_its_other_reactors_do()
    {
        await using TestCluster cluster = await TestCluster.StartAsync(members: 1, configure: o =>
        {
            o.Run(
                (_, _) => throw new InvalidOperationException("a test"),
                configure: r => r.Advanced.ReactorFaultsMax = 1);
            o.AddReactor("other", App.Prefix, () => new Finishing(), ReactorScope.Member);
        });
        await cluster.LeaderAsync();

        await cluster.AdvanceAsync(TimeSpan.FromSeconds(50));
        Assert.Single(cluster.Log, line => line.EventId is LeadershipWon);
        await cluster.AdvanceAsync(TimeSpan.FromSeconds(20));
        Assert.Equal(2, cluster.Log.Count(line => line.EventId is LeadershipWon));
    }

    [Fact]
    public async Task Where_no_reactor_runs_in_the_leader_nobody_waits_for_the_leadership()
    {
        await using TestCluster cluster = await TestCluster.StartAsync(
            members: 1, configure: o => o.Run((_, _) => TickResult.Nothing, ReactorScope.Member));
        Task<FenceToken> waiting = cluster.Members[0].Leadership.WaitAsync().AsTask();

        await cluster.AdvanceAsync(TimeSpan.FromSeconds(1));

        // Not awaited: that could go on outside of virtual time. Who waits is told on a thread of the pool.
        Assert.True(SpinWait.SpinUntil(() => waiting.IsCompleted, Patience));
        Assert.IsType<InvalidOperationException>(waiting.Exception?.InnerException);
    }

    // Who leads writes its name, again and again.
    private static void Sign(OrchestratorOptions options) => options.Run((snapshot, context) =>
    {
        RegisteredMember? own = snapshot.Members.FirstOrDefault(
            member => context.Fence?.LeaseId == LeaseOf(snapshot, member));
        return own is null ? TickResult.Nothing : TickResult.Commit(
            PatchGroup.Named("sign").Mutate(App.Texts, "leader", _ => Patch.Set(own.Id)),
            App.Add(App.N));
    });

    private static bool HasSigned(TestCluster cluster, TestMember member) =>
        cluster.Get(App.Texts, "leader").OrElse("").Equals(member.Name, StringComparison.Ordinal);

    private static long LeaseOf(Snapshot snapshot, RegisteredMember member) =>
        snapshot.Reserved.Find(EtcdKey.Of($"/app/__ao__/member/{member.Id}"))?.LeaseId ?? 0;

    /// <summary>Is done at once, and begins anew after a second.</summary>
    private sealed class Finishing : IReactor
    {
        public TickResult Tick(Snapshot snapshot, TickContext context) => TickResult.Finish();
    }
}
