using ActorOrchestrator.Reactors.Txn;
using ActorOrchestrator.Runtime;
using ActorOrchestrator.Tests.Hand;

namespace ActorOrchestrator.Tests.Reactors.Txn;

/// <summary>
/// Goal: the verdict on a probe is never taken for the verdict on the plan.
/// Method: the writer alone; the test supplies the verdicts.
/// </summary>
public sealed class TxnWriterTests
{
    private static readonly TxnVerdict.Refused Denial =
        new(new StoreFailure(ErrorClass.Permanent, EtcdErrorTexts.PermissionDenied.Code, "denied"));

    private readonly ChainStand _stand = new();

    [Fact]
    public void A_probe_that_conflicts_blames_the_plan_and_is_not_repeated()
    {
        using TxnSender sender = _stand.NewSender();
        var writer = new TxnWriter(sender, _stand.Chain, _stand.Alarms);
        Assert.Null(writer.Continue(Denial));

        Assert.Equal(Denial, writer.Continue(new TxnVerdict.Conflict([])));
        Assert.Equal(Denial, writer.Continue(Denial));
    }

    [Fact]
    public void An_undetermined_probe_leaves_the_plan_not_applied()
    {
        using TxnSender sender = _stand.NewSender();
        var writer = new TxnWriter(sender, _stand.Chain, _stand.Alarms);
        writer.Continue(Denial);

        Assert.IsType<TxnVerdict.NotApplied>(writer.Continue(new TxnVerdict.Undetermined()));
    }
}
