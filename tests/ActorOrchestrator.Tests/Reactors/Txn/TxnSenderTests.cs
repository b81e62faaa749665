using ActorOrchestrator.Reactors.Txn;
using ActorOrchestrator.Tests.Hand;

namespace ActorOrchestrator.Tests.Reactors.Txn;

/// <summary>
/// Goal: nothing is sent once it is no longer wanted.
/// Method: the sender alone, with an etcd that never answers.
/// </summary>
public sealed class TxnSenderTests
{
    private readonly ChainStand _stand = new();

    [Fact]
    public void A_transaction_that_was_given_up_is_withdrawn_instead_of_resent()
    {
        using TxnSender sender = _stand.NewSender();
        sender.Send(_stand.Chain.Next().Build());

        Assert.IsType<TxnVerdict.Withdrawn>(sender.OnResendDue(isGivenUp: true));
        Assert.False(sender.IsBusy);
    }

    [Fact]
    public void A_cleanup_request_is_not_sent_behind_a_closed_gate()
    {
        using TxnSender sender = _stand.NewSender();
        _stand.Tree.Permit.Gate.Close();

        _stand.Tree.Time.Inside(() => sender.SendAndForget(_stand.Chain.Next().Build().Request));

        Assert.Empty(_stand.Tree.Etcd.Waiting);
    }
}
