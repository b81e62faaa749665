using ActorOrchestrator.Runtime;
using ActorOrchestrator.Tests.Hand;

namespace ActorOrchestrator.Tests.Reactors.Txn;

/// <summary>
/// Goal: a verdict settles exactly the groups that depend on its transaction.
/// Method: the packer alone, told of verdicts by the test.
/// </summary>
public sealed class TxnPackerTests
{
    [Fact]
    public void An_unchanged_group_waits_for_the_write_that_it_has_seen()
    {
        var stand = new ChainStand();
        stand.Begin(StateStand.Group("a"), StateStand.Group("a"));
        Assert.True(stand.Packer.MoveToWrites());
        Assert.Empty(stand.Pending.TakeSettled());

        stand.Chain.OnCommitted(stand.Packer.Pack()!, 12);
        stand.Packer.OnCommitted();

        Assert.Equal(new GroupOutcome.Unchanged(12), stand.Pending.TakeSettled()[1].Outcome);
    }

    [Fact]
    public void An_undetermined_transaction_leaves_unpacked_groups_pending()
    {
        var stand = new ChainStand(maxOps: 4);
        stand.Begin(StateStand.Group("a"), StateStand.Group("b"));
        stand.Packer.Pack();

        stand.Packer.OnUndetermined();

        Assert.IsType<GroupOutcome.Undetermined>(Assert.Single(stand.Pending.TakeSettled()).Outcome);
    }

    [Fact]
    public void A_refusal_halves_the_next_transaction()
    {
        var stand = new ChainStand();
        stand.Begin([.. "abcde".Select(name => StateStand.Group($"{name}"))]);
        stand.Packer.Pack();

        Assert.False(stand.Packer.Blame(new StoreFailure(ErrorClass.Permanent, "AO-TXN-3006", "refused")));
        stand.Packer.Pack();

        Assert.Equal(["a", "b"], stand.Packer.Packed.Select(group => group.Of.Group.Name));
    }
}
