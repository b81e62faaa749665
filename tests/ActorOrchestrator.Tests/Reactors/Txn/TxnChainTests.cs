using ActorOrchestrator.Reactors.Txn;
using ActorOrchestrator.Tests.Hand;

namespace ActorOrchestrator.Tests.Reactors.Txn;

/// <summary>
/// Goal: each transaction builds on the one before.
/// Method: the chain alone, told of verdicts by the test.
/// </summary>
public sealed class TxnChainTests
{
    private readonly TxnChain _chain = new ChainStand().Chain;

    [Fact]
    public void The_next_transaction_has_a_new_id_and_compares_the_last_marker()
    {
        _chain.OnCommitted(_chain.Next().Build(), 12);

        TxnPlan next = _chain.Next().Build();

        Assert.Equal(("inc.2", 12), (next.TxnId, next.MarkerRevision));
    }

    [Fact]
    public void A_new_base_supplies_the_revision_of_the_marker()
    {
        _chain.Rebase(App.At(20, App.State(_chain.Form.Marker, "old", 17)));

        Assert.Equal(17, _chain.Next().Build().MarkerRevision);
    }

    [Fact]
    public void The_barrier_never_moves_back()
    {
        _chain.OnNotApplied(15);
        _chain.OnNotApplied(12);

        Assert.Equal(15, _chain.Barrier);
    }
}
