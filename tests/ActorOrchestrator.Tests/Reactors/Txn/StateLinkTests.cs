using ActorOrchestrator.Reactors.Txn;
using ActorOrchestrator.Tests.Hand;

namespace ActorOrchestrator.Tests.Reactors.Txn;

/// <summary>
/// Goal: the state hears of outcomes before the commit loop waits or closes.
/// Method: the link alone; the test is the state.
/// </summary>
public sealed class StateLinkTests
{
    private readonly ChainStand _stand = new();

    [Fact]
    public void Outcomes_are_reported_before_a_base_is_requested()
    {
        using TxnSender sender = _stand.NewSender();
        var link = new StateLink(_stand.Tree.Carrier, _stand.Spec, _stand.Chain, _stand.Pending, sender);
        _stand.Pending.Settle(_stand.Begin(StateStand.Group("a"))[0].Of, new GroupOutcome.Unchanged(10));

        link.AwaitBase();

        _stand.State.Expect<TxnProtocol.Settled>();
        _stand.State.Expect<TxnProtocol.AwaitBase>();
    }

    [Fact]
    public void A_loop_fenced_while_finishing_reports_its_groups_and_then_closes()
    {
        using TxnSender sender = _stand.NewSender();
        var link = new StateLink(_stand.Tree.Carrier, _stand.Spec, _stand.Chain, _stand.Pending, sender);
        _stand.Begin(StateStand.Group("a"));
        link.IsClosing = true;

        link.CloseFenced(new TxnVerdict.Fenced(FenceLoss.KeyGone));

        _stand.State.Expect<TxnProtocol.Settled>();
        _stand.State.Expect<TxnProtocol.Closed>();
    }
}
