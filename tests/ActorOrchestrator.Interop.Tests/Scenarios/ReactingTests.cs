using System.Collections.Concurrent;
using static ActorOrchestrator.OrchestratorProtocol;

namespace ActorOrchestrator.Interop.Tests.Scenarios;

/// <summary>
/// Goal: S1, S3, S4, S7, S17: what reactors see and commit on a real etcd is what they see and commit on the model.
/// Method: whole members with actors and their own connections; the same scenarios as in the simulation, shorter.
/// </summary>
public sealed class ReactingTests
{
    [Fact]
    public async Task S01_A_tree_sees_all_keys_at_one_revision_at_its_first_tick()
    {
        var ticks = new ConcurrentQueue<Snapshot>();
        await using LiveCluster cluster = await LiveCluster.StartAsync(members: 0, o => o.Run((snapshot, _) =>
        {
            ticks.Enqueue(snapshot);
            return TickResult.Nothing;
        }));
        for (int i = 0; i < 25; i++)
        {
            await cluster.PutAsync(App.Numbers.At($"{i}").Key, $"{i}");
        }

        await cluster.AddMemberAsync();
        await cluster.UntilAsync(() => !ticks.IsEmpty, "the first tick");

        Snapshot first = ticks.First();
        Assert.Equal(25, first.Count);
        Assert.Equal(25, first.Changes.Count(change => change is { IsInitial: true, Before: null }));
        Assert.Equal(Enumerable.Range(0, 25).Sum(), first.All(App.Numbers).Sum(number => number.Value));
    }

    [Fact]
    public async Task S03_Each_tick_sees_what_the_one_before_has_written()
    {
        var seen = new ConcurrentQueue<long>();
        await using LiveCluster cluster = await LiveCluster.StartAsync(members: 1, o => o.Run(
            (snapshot, _) =>
            {
                seen.Enqueue(snapshot.Get(App.N).OrElse(0));
                return TickResult.Commit(Add());
            },
            configure: reactor => reactor.TickInterval = TimeSpan.FromMilliseconds(1)));

        await cluster.UntilAsync(() => seen.Count >= 200, "200 ticks");

        Assert.Equal(Enumerable.Range(0, 200).Select(n => (long)n), seen.Take(200));
    }

    [Fact]
    public async Task S04_Of_two_that_add_to_one_number_neither_loses_anything()
    {
        const int Times = 200;
        using var meeting = new Barrier(participantCount: 2);
        await using LiveCluster cluster = await LiveCluster.StartAsync(members: 2, o =>
        {
            App.Idle(o);
            o.AddReactor(
                "adder", App.Prefix, () => new Adder(Times, meeting), ReactorScope.Member,
                reactor => reactor.TickInterval = TimeSpan.FromMilliseconds(1));
        });

        await cluster.UntilAsync(() => CommitsOf(cluster).Length >= 2 * Times, "all is added");

        Assert.Equal($"{2 * Times}", await cluster.GetAsync(App.N.Key));
        Assert.Equal(2 * Times, CommitsOf(cluster).DistinctBy(commit => commit.Revision).Count());
        Assert.Contains(CommitsOf(cluster), commit => commit.Attempts > 1);
    }

    [Fact]
    public async Task S07_A_tree_finishes_when_its_last_groups_are_in_the_store()
    {
        await using LiveCluster cluster = await LiveCluster.StartAsync(members: 0, o => o.Run(
            (_, _) => TickResult.Finish(
                PatchGroup.Named("append").Mutate(App.Texts, "1", old => Patch.Set(old.OrElse("") + "fin")),
                PatchGroup.Named("delete").Mutate(App.Texts, "2", _ => Patch.Delete)),
            configure: reactor => reactor.Advanced.OnFinished = OnFinished.Stop));
        await cluster.PutAsync(App.Texts.At("1").Key, "the ");
        await cluster.PutAsync(App.Texts.At("2").Key, "gone");

        LiveMember member = await cluster.AddMemberAsync();
        await cluster.UntilAsync(
            () => member.Events.OfType<OrchestratorEvent.TreeFinished>().Any(), "the tree has finished");

        Assert.Equal(2, member.Events.OfType<OrchestratorEvent.TreeFinished>().Single().Report.Committed);
        Assert.Equal("the fin", await cluster.GetAsync(App.Texts.At("1").Key));
        Assert.Null(await cluster.GetAsync(App.Texts.At("2").Key));
    }

    [Fact]
    public async Task S17_A_value_that_cannot_be_read_is_set_aside_until_it_is_repaired()
    {
        long sum = 0;
        await using LiveCluster cluster = await LiveCluster.StartAsync(members: 0, o => o.Run((snapshot, _) =>
        {
            Volatile.Write(ref sum, snapshot.All(App.Numbers).Sum(number => number.Value));
            return TickResult.Nothing;
        }));
        EtcdKey bad = App.Numbers.At("bad").Key;
        await cluster.PutAsync(App.Numbers.At("good").Key, "1");
        await cluster.PutAsync(bad, "{ no number");
        await cluster.PutAsync(EtcdKey.Of("/app/of/a/newer/version"), "?");

        LiveMember member = await cluster.AddMemberAsync();
        await cluster.UntilAsync(() => Volatile.Read(ref sum) == 1, "the good one counts");

        // The key is quarantined when the tick has ended, which is after it has written the sum.
        await RealTime.Eventually(async () => Assert.Equal(
            [(bad, "AO-STA-2401")],
            Assert.IsType<QuarantineIs>(await member.AskAsync(new GetQuarantine())).Keys
                .Select(key => (key.Key, key.Code))));

        await cluster.PutAsync(App.Numbers.At("good").Key, "2");
        await cluster.UntilAsync(() => Volatile.Read(ref sum) == 2, "the good one changes");
        await cluster.PutAsync(bad, "40");
        await cluster.UntilAsync(() => Volatile.Read(ref sum) == 42, "both count");
        QuarantineIs aside = Assert.IsType<QuarantineIs>(await member.AskAsync(new GetQuarantine()));
        Assert.Empty(aside.Keys);
    }

    private static PatchGroup Add(Action? before = null) => PatchGroup.Named("add").Mutate(App.N, old =>
    {
        before?.Invoke();
        return Patch.Set(old.OrElse(0) + 1);
    });

    private static GroupOutcome.Committed[] CommitsOf(LiveCluster cluster) =>
    [
        .. cluster.Members.SelectMany(member => member.Events).OfType<OrchestratorEvent.GroupSettled>()
            .Select(settled => settled.Group.Outcome).OfType<GroupOutcome.Committed>(),
    ];

    /// <summary>Adds 1 so many times, and no more. The first time it waits until the other holds the same old number,
    /// so that one of the two must try again, however fast the machine is.</summary>
    private sealed class Adder(int times, Barrier meeting) : IReactor
    {
        private int _done;
        private bool _met;

        public TickResult Tick(Snapshot snapshot, TickContext context)
        {
            _done += context.Settled.Count(group => group.Outcome is GroupOutcome.Committed);
            return context.Draining ? TickResult.Finish()
                : _done < times ? TickResult.Commit(Add(Meet))
                : TickResult.Nothing;
        }

        private void Meet()
        {
            if (!_met)
            {
                _met = true;
                meeting.SignalAndWait(RealTime.Patience);
            }
        }
    }
}
