using ActorOrchestrator.Reactors.Txn;
using ActorOrchestrator.Tests.Hand;

namespace ActorOrchestrator.Tests.Reactors.Txn;

/// <summary>
/// Goal: groups are evaluated in order and settled exactly once (L10).
/// Method: the list alone, on an empty snapshot.
/// </summary>
public sealed class PendingGroupsTests
{
    private readonly ChainStand _stand = new();

    [Fact]
    public void A_group_sees_the_writes_of_the_one_before()
    {
        List<EvaluatedGroup> ready = _stand.Begin(StateStand.Group("a"), StateStand.Group("a"));

        Assert.IsType<Evaluation.Unchanged>(ready[1].Evaluation);
    }

    [Fact]
    public void A_group_counts_until_its_outcome_is_taken()
    {
        _stand.Begin(StateStand.Group("a"));
        _stand.Pending.AbandonAll("AO-TXN-3007", "");
        Assert.Equal(1, _stand.Pending.Count);

        _stand.Pending.TakeSettled();

        Assert.Equal(0, _stand.Pending.Count);
        Assert.Empty(_stand.Pending.TakeSettled());
    }

    [Fact]
    public void A_settled_group_is_not_abandoned_as_well()
    {
        _stand.Pending.Settle(_stand.Begin(StateStand.Group("a"))[0].Of, new GroupOutcome.Unchanged(10));

        _stand.Pending.AbandonAll("AO-TXN-3007", "");

        Assert.IsType<GroupOutcome.Unchanged>(Assert.Single(_stand.Pending.TakeSettled()).Outcome);
    }
}
