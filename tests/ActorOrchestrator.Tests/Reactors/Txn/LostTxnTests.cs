using ActorOrchestrator.Reactors.State;
using ActorOrchestrator.Reactors.Txn;
using ActorOrchestrator.Tests.Hand;

namespace ActorOrchestrator.Tests.Reactors.Txn;

/// <summary>
/// Goal: the fate of a lost transaction is proved, never guessed (L6).
/// Method: one plan, and what the watch could have seen of it.
/// </summary>
public sealed class LostTxnTests
{
    private readonly TxnPlan _plan;
    private readonly LostTxn _lost;

    public LostTxnTests()
    {
        var stand = new ChainStand();
        stand.Begin(StateStand.Group("a"));
        _plan = stand.Packer.Pack()!;
        _lost = new LostTxn(_plan, stand.Chain.Form);
    }

    [Fact]
    public void The_rival_compares_only_the_fence_and_the_marker()
    {
        Assert.Equal(_plan.Request.Compare.Take(2), _lost.Rival(mayWrite: true).Compare);
    }

    [Fact]
    public void A_rival_that_may_not_write_reads_in_both_branches()
    {
        TxnRequest rival = _lost.Rival(mayWrite: false);

        Assert.Equal(2, rival.Failure.Count);
        Assert.Equal(rival.Failure, rival.Success);
    }

    [Fact]
    public void Another_marker_is_proof_only_if_the_watch_had_no_gap_since_the_base()
    {
        Assert.IsType<TxnVerdict.NotApplied>(_lost.Read(new MarkerTrace("other", 5, Since: 10), baseRevision: 10));
        Assert.IsType<TxnVerdict.Undetermined>(_lost.Read(new MarkerTrace("other", 5, Since: 11), baseRevision: 10));
    }
}
