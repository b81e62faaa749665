using ActorOrchestrator.Runtime;

namespace ActorOrchestrator.Reactors.Txn;

/// <summary>Commits one plan, with the extra transactions that some need.</summary>
/// <remarks>
/// <para><b>Holds</b> go first: placeholders for absent keys. Only the watch can tell whether these keys were absent
/// all the time before.</para>
/// <para><b>A probe</b> follows a denial, since etcd does not say which key it refuses: the marker is written alone. If
/// that is allowed, a group is to blame. If not, the process may write nothing, and keeps its groups.</para>
/// <para>Its methods return null while there is no verdict on the plan yet.</para>
/// </remarks>
internal sealed class TxnWriter(TxnSender sender, TxnChain chain, TxnAlarms alarms)
{
    private TxnPlan? _afterHolds;
    private ImmutableArray<EtcdKey> _held = [];
    private long _heldAt;
    private StoreFailure? _probed;
    private bool _isMarkerAllowed;

    /// <summary>Whether a plan is without a verdict.</summary>
    public bool IsBusy => sender.IsBusy || _afterHolds is not null;

    /// <summary>Permissions may have changed since the last attempt.</summary>
    public void BeginAttempt() => _isMarkerAllowed = false;

    public TxnVerdict? Write(TxnPlan plan)
    {
        _afterHolds = plan.Holds.IsEmpty ? null : plan;
        return sender.Send(plan.Holds.IsEmpty ? plan : HoldPlan.Place(plan, chain.Form));
    }

    /// <summary>The base has come that <see cref="TxnVerdict.NeedsBase"/> asked for.</summary>
    public TxnVerdict? OnBase(TxnProtocol.Base at)
    {
        if (sender.IsBusy)
        {
            return Continue(sender.OnBase(at.Marker));
        }

        TxnPlan plan = _afterHolds!;
        _afterHolds = null;
        return Continue(
            at.WasTouched ? new TxnVerdict.Touched() : sender.Send(HoldPlan.Commit(plan, chain.Form, _heldAt)));
    }

    /// <summary>Takes the sender's verdict on the last transaction, which may be a hold or a probe.</summary>
    public TxnVerdict? Continue(TxnVerdict? verdict)
    {
        switch (verdict)
        {
            case null or TxnVerdict.NeedsBase or TxnVerdict.Fenced or TxnVerdict.Withdrawn:
                return verdict;
            case var _ when _probed is { } refusal:
                _probed = null;
                return OnProbed(verdict, refusal);
            case TxnVerdict.Committed placed when _afterHolds is { } plan:
                (_held, _heldAt) = (plan.Holds, placed.Revision);
                return new TxnVerdict.NeedsBase(
                    new BaseWanted(_heldAt, []) { Held = _held, HeldSince = chain.Ledger.BaseRevision });
            case TxnVerdict.Committed or TxnVerdict.Undetermined:
                (_held, _afterHolds) = ([], null);
                return verdict;
            case TxnVerdict.Refused { Why.IsDenial: true } refused when !_isMarkerAllowed:
                ReleaseHolds();
                _probed = refused.Why;
                return sender.Send(chain.Next().Build());
            default:
                ReleaseHolds();
                return verdict;
        }
    }

    private TxnVerdict OnProbed(TxnVerdict verdict, StoreFailure refusal)
    {
        switch (verdict)
        {
            case TxnVerdict.Committed or TxnVerdict.Conflict: // etcd checks permissions before compares.
                _isMarkerAllowed = true;
                alarms.Denials = 0;
                return new TxnVerdict.Refused(refusal);
            case TxnVerdict.Refused { Why.IsDenial: true } denied:
                alarms.OnDenied(denied.Why);
                return new TxnVerdict.Denied();
            case TxnVerdict.Undetermined: // Whatever became of the probe, the plan was refused.
                return new TxnVerdict.NotApplied(chain.Barrier);
            default:
                return verdict;
        }
    }

    /// <summary>Makes room for others. What stays behind goes with the lease, or is taken over.</summary>
    private void ReleaseHolds()
    {
        if (_held.Length > 0)
        {
            sender.SendAndForget(HoldPlan.Release(_held, chain.Form, _heldAt));
        }

        (_held, _afterHolds) = ([], null);
    }
}
