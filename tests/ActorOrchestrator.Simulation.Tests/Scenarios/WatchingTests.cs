using ActorOrchestrator.Testing.Model;
using ActorOrchestrator.Testing.Model.Faults;

namespace ActorOrchestrator.Simulation.Tests.Scenarios;

/// <summary>
/// Goal: S1, S2, S3, S9: what a reactor sees is the store at one revision; it ticks neither too early nor too often.
/// Method: whole members on the model in virtual time; a view notes each change as it is applied.
/// </summary>
public sealed class WatchingTests
{
    private const int ListCompleted = 2000;

    private static readonly TimeSpan Millisecond = TimeSpan.FromMilliseconds(1);

    [Fact]
    public async Task S01_A_tree_sees_all_keys_at_one_revision_at_once_and_watches_from_the_next_one_on()
    {
        List<(Snapshot Snapshot, TimeSpan At)> ticks = [];
        TestCluster? running = null;
        await using TestCluster cluster = running = await TestCluster.StartAsync(members: 0, configure: o =>
            o.Run((snapshot, _) =>
            {
                ticks.Add((snapshot, running!.Time.Elapsed));
                return TickResult.Nothing;
            }));
        for (int i = 0; i < 25; i++)
        {
            cluster.Put(App.Numbers, $"{i}", i);
        }

        TestMember member = await cluster.AddMemberAsync();
        await cluster.RunUntilAsync(() => ticks.Count > 0);

        (Snapshot first, TimeSpan at) = ticks[0];
        Assert.Equal(25, first.Count);
        Assert.Equal(25, first.Changes.Count(change => change is { IsInitial: true, Before: null }));
        Assert.Equal(Enumerable.Range(0, 25).Sum(), first.All(App.Numbers).Sum(number => number.Value));
        TimeSpan listedAt = cluster.Log.Single(line => line.EventId is ListCompleted).At;
        Assert.InRange(at - listedAt, TimeSpan.Zero, Millisecond);
        Assert.Equal([first.Revision + 1], cluster.WatchedFrom(member));
    }

    [Fact]
    public Task S02_Every_revision_after_the_list_is_applied_once_and_in_order() =>
        Seeds.ForEachAsync(25, async seed =>
        {
            var slow = new Fault.Delay(Before: Millisecond, After: TimeSpan.FromMilliseconds(40));
            FaultPlan faults = new FaultPlan(seed, [])
                .With(new FaultTrigger.Chance(0.5), slow, new FaultMatch("Range", "/app/"))
                .With(new FaultTrigger.Chance(0.1), new Fault.WatchSplit(Fragments: true))
                .With(new FaultTrigger.Chance(0.1), new Fault.WatchRepeat(3))
                .With(new FaultTrigger.Chance(0.05), new Fault.WatchOld())
                .With(new FaultTrigger.Chance(0.02), new Fault.WatchBreak());
            Snapshot? last = null;
            await using TestCluster cluster = await TestCluster.StartAsync(members: 1, seed, o =>
            {
                o.AddView<Journal>();
                o.Run((snapshot, _) =>
                {
                    last = snapshot;
                    return TickResult.Nothing;
                });
            }, new ModelEtcdOptions { Faults = faults });
            List<long> written = [];
            using ITimer writer = cluster.Time.CreateTimer(
                _ =>
                {
                    cluster.Put(App.Numbers, $"{written.Count % 20}", written.Count);
                    written.Add(cluster.Etcd.Revision);
                },
                null, Millisecond, Millisecond);

            await cluster.RunUntilAsync(() => written.Count == 500);
            writer.Dispose();
            await cluster.RunUntilAsync(() => last?.Revision >= written[^1]);

            ImmutableList<long> applied = last!.View<Journal>().Revisions;
            long listedAt = cluster.Members[0].Events.OfType<OrchestratorEvent.TreeReady>().Single().Revision;
            Assert.InRange(listedAt, written[0], written[^100]);
            Assert.Equal(written.Where(revision => revision > listedAt), applied);
        });

    [Fact]
    public async Task S03_No_tick_runs_before_the_watch_has_delivered_what_the_last_one_wrote()
    {
        var late = new Fault.WatchDelay(TimeSpan.FromMilliseconds(500));
        List<Snapshot> ticks = [];
        await using TestCluster cluster = await TestCluster.StartAsync(
            members: 1,
            configure: o => o.Run((snapshot, _) =>
            {
                ticks.Add(snapshot);
                return ticks.Count == 1 ? TickResult.Commit(App.Add(App.N)) : TickResult.Nothing;
            }),
            etcd: new ModelEtcdOptions { Faults = FaultPlan.None.With(new FaultTrigger.Chance(1), late) });
        TestMember member = cluster.Members[0];
        await cluster.RunUntilAsync(() => member.Events.OfType<OrchestratorEvent.GroupSettled>().Any());
        OrchestratorEvent.GroupSettled settled = member.Events.OfType<OrchestratorEvent.GroupSettled>().Single();
        long written = Assert.IsType<GroupOutcome.Committed>(settled.Group.Outcome).Revision;

        await cluster.AdvanceAsync(TimeSpan.FromMilliseconds(400));
        IExplainReply reply = await member.AskAsync(new OrchestratorProtocol.Explain());

        OrchestratorProtocol.Explanation why = Assert.IsType<OrchestratorProtocol.Explanation>(reply);
        Assert.Equal(WaitReason.Barrier, why.Reason);
        Assert.Contains($"revision {written}", why.Text, StringComparison.Ordinal);
        Assert.Single(ticks);
        await cluster.RunUntilAsync(() => ticks.Count == 2);
        Assert.Equal(1, ticks[1].Get(App.N).OrElse(0));
    }

    [Fact]
    public async Task S09_However_much_happens_there_are_no_more_ticks_than_the_rate_allows()
    {
        List<Snapshot> ticks = [];
        await using TestCluster cluster = await TestCluster.StartAsync(
            members: 1,
            configure: o => o.Run((snapshot, _) =>
            {
                ticks.Add(snapshot);
                return TickResult.Nothing;
            }),
            etcd: new ModelEtcdOptions { HistoryMax = 0 });
        await cluster.RunUntilAsync(() => ticks.Count > 0);
        await cluster.AdvanceAsync(TimeSpan.FromSeconds(1));
        ticks.Clear();

        // 100 events each 10 milliseconds.
        for (int i = 0; i < 1_000; i++)
        {
            cluster.Etcd.Foreign([.. Enumerable.Range(0, 100).Select(
                key => new ForeignWrite($"/app/number/{key}", $"{i + key}"))]);
            await cluster.AdvanceAsync(TimeSpan.FromMilliseconds(10));
        }

        Assert.InRange(ticks.Count, 190, 202);
        await cluster.AdvanceAsync(TimeSpan.FromMilliseconds(100));
        Assert.Equal(
            Enumerable.Range(0, 100).Sum(key => 999L + key), ticks[^1].All(App.Numbers).Sum(number => number.Value));
    }

    /// <summary>The revisions of the changes that came from the watch, in the order of their applying.</summary>
    private sealed record Journal(ImmutableList<long> Revisions) : IView<Journal>
    {
        public static Journal Empty { get; } = new([]);

        public Journal Apply(in KeyChange change) =>
            change.IsInitial ? this : new Journal(Revisions.Add(change.After!.ModRevision));
    }
}
