using ActorOrchestrator.Deciding.Txn;
using ActorOrchestrator.Running.Protocols;

namespace ActorOrchestrator.Running.Txn;

/// <content>A process that may write nothing any more, since its password or its rights were changed.</content>
/// <remarks>
/// etcd does not say which key it refuses. So the marker is written alone: who may do that lacks the right for a group,
/// which is set aside. Who may not keeps the groups, since none of them is to blame, and makes way for another leader.
/// </remarks>
internal sealed partial class CommitLoop
{
    private (StoreFailure Why, (PendingGroup Of, Evaluation Evaluation)[] Flight)? _refused;
    private bool _isMarkerAllowed;
    private int _denials;

    private void OnRefused(StoreFailure failure)
    {
        // What was to be written after placeholders is evaluated again.
        _final = null;
        ReleaseHolds();
        bool isMarkerRefused = _refused is not null;
        (_, (PendingGroup, Evaluation)[] flight) = _refused ?? (failure, [.. _flight]);
        _refused = null;
        if (!StoreFailures.IsDenial(failure.Code) || _isMarkerAllowed)
        {
            Blame(failure, flight);
        }
        else if (isMarkerRefused)
        {
            OnDenied(failure);
        }
        else if (!_tree.Gate.IsOpen)
        {
            OnFenced("AO-TXN-3007");
        }
        else
        {
            _refused = (failure, flight);
            _flight.Clear();
            _plan = new TxnDraft(_form, _ledger!, TxnId(++_txns), _markerRevision).Build();
            Send();
        }
    }

    /// <summary>The marker was written, or could have been.</summary>
    private void OnMarkerAllowed()
    {
        (StoreFailure why, (PendingGroup, Evaluation)[] flight) = _refused!.Value;
        _refused = null;
        _isMarkerAllowed = true;
        _denials = 0;
        Blame(why, flight);
    }

    private void OnDenied(StoreFailure failure)
    {
        _ready.Clear();
        TellDenied(failure);
        if (_givenUp is { } code)
        {
            CloseGivenUp(code);
            return;
        }

        _phase = Phase.Pausing;
        Report();
        _carrier.Remind(Retry, _tree.TransientPause(_denials, storeFull: false), new Woken(Retry));
    }

    private void TellDenied(StoreFailure failure)
    {
        const string Code = "AO-TXN-3022";
        string reason = $"etcd lets this process write nothing: {failure.Text.TrimEnd('.')}";
        Troubled(Code, reason, isFatal: true);
        if (_denials++ > 0)
        {
            return;
        }

        _tree.Telemetry.Denied(Code, failure.Text);
        if (_tree.Scope is ReactorScope.Owner)
        {
            _carrier.Parent.Tell(
                new TreeProtocol.TreeFailed(_tree.Reactor, Code, reason, TreeEnd.Denied), _carrier.Self);
        }
    }
}
