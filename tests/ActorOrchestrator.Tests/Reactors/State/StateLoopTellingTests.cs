using ActorOrchestrator.Reactors.State;
using ActorOrchestrator.Reactors.Tree;
using ActorOrchestrator.Reactors.Txn;
using ActorOrchestrator.Tests.Hand;
using static ActorOrchestrator.OrchestratorProtocol;

namespace ActorOrchestrator.Tests.Reactors.State;

/// <summary>
/// Goal: what is wrong with the answers of a reactor is told, and does not fill the disk: a reactor repeats its mistake
/// at each tick.
/// Method: the loop of the state; the lines of its log are counted.
/// </summary>
public sealed class StateLoopTellingTests
{
    private const int TicksOfAMinute = 20 * 60;

    private readonly StateStand _stand =
        new(options => options.Advanced.IdleTickInterval = TimeSpan.FromMilliseconds(50));

    public StateLoopTellingTests() => _stand.List(10);

    [Fact]
    public void L12_Of_too_many_groups_the_first_ones_are_committed_and_that_is_told_once()
    {
        string[] names = [.. Enumerable.Range(0, Limits.GroupsPerTick + 2).Select(i => $"{i}")];

        for (int tick = 0; tick < 5; tick++)
        {
            TxnProtocol.Commit commit = _stand.TickAndCommit(names);
            Assert.Equal(names.Take(Limits.GroupsPerTick), commit.Groups.Select(group => group.Name));
            _stand.Settle(commit, barrier: 10, new GroupOutcome.Unchanged(10));
            _stand.Wait(0.05);
        }

        Assert.Single(_stand.Tree.Log.Of(2504));
        Assert.Empty(_stand.Tree.Log.Of(3004));
        Assert.Equal("AO-REA-2504", _stand.Ask<TreeStatus>(new StateProtocol.GetTreeStatus()).Troubles.Single().Code);
        Assert.Equal(names[^2..], _stand.Tick(TickResult.Nothing).Context.Settled.Where(
            group => group.Outcome is GroupOutcome.Rejected).Select(group => group.Name));
        Assert.Empty(_stand.Ask<TreeStatus>(new StateProtocol.GetTreeStatus()).Troubles);
    }

    [Fact]
    public void A_group_that_is_refused_at_each_tick_is_told_a_few_times_and_then_counted()
    {
        for (int tick = 0; tick < TicksOfAMinute; tick++)
        {
            _stand.Tick(TickResult.Commit(PatchGroup.Named("outside").MutateRaw(EtcdKey.Of("/x"), _ => Patch.Delete)));
            _stand.Wait(0.05);
        }

        _stand.Wait(1);

        Assert.InRange(_stand.Tree.Log.Of(3004).Count, Limits.LinesAtOnce, Limits.LinesAtOnce + 1);
        Assert.Single(_stand.Tree.Log.Of(2505));
    }

    [Fact]
    public void A_group_that_is_not_even_tried_is_an_event_and_a_repeated_mistake_is_one()
    {
        _stand.Tick(TickResult.Nothing);
        _stand.Ask<Submitted>(new Submit([PatchGroup.Named("empty")]));
        _stand.Ask<Submitted>(new Submit([PatchGroup.Named("empty")]));
        Assert.Equal(["AO-TXN-3004", "AO-TXN-3004"], Refused());

        for (int tick = 0; tick < 5; tick++)
        {
            _stand.Wait(0.05);
            PatchGroup twice = StateStand.Group("twice");
            _stand.Tick(TickResult.Commit(twice, twice));
            _stand.Settle(_stand.Txn.Expect<TxnProtocol.Commit>(), barrier: 10, new GroupOutcome.Unchanged(10));
        }

        Assert.Equal(["AO-REA-2505"], Refused());
        _stand.Wait(0.05);
        _stand.Tick(TickResult.Nothing);
        _stand.Wait(0.05);
        _stand.Tick(TickResult.Commit(PatchGroup.Named("empty")));
        Assert.Equal(["AO-TXN-3004"], Refused());
    }

    [Fact]
    public void A_group_whose_tree_ends_is_an_event()
    {
        _stand.TickAndCommit("under way");
        _stand.Loop.End();

        var settled = Assert.IsType<OrchestratorEvent.GroupSettled>(
            _stand.Tree.Root.Expect<TreeProtocol.Happened>().Events.Single());
        Assert.IsType<GroupOutcome.Undetermined>(settled.Group.Outcome);
    }

    [Fact]
    public void An_effect_that_throws_at_each_tick_is_told_a_few_times_and_then_counted()
    {
        Effect bad = new(() => throw new InvalidOperationException("no"));
        for (int tick = 0; tick < TicksOfAMinute; tick++)
        {
            _stand.Tick(new TickResult.Continue([]) { Effects = [bad] });
            _stand.Wait(0.05);
        }

        _stand.Loop.End(); // What was not told yet is told at the end.

        Assert.InRange(_stand.Tree.Log.Of(2503).Count, Limits.LinesAtOnce, Limits.LinesAtOnce + 1);
        Assert.InRange(_stand.Tree.Log.Of(2505).Count, 1, 2);
    }

    private IEnumerable<string> Refused() => _stand.Tree.Root.TakeAll<TreeProtocol.Happened>()
        .SelectMany(happened => happened.Events).OfType<OrchestratorEvent.GroupSettled>()
        .Select(settled => ((GroupOutcome.Rejected)settled.Group.Outcome).Code);
}
