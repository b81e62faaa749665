using ActorOrchestrator.Deciding.Txn;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Running.Protocols;
using Google.Protobuf;
using static ActorOrchestrator.Running.Protocols.TxnProtocol;

namespace ActorOrchestrator.Running.Txn;

/// <content>Finds out what became of a transaction whose answer was lost, and how the tree stops
/// writing.</content>
/// <remarks>
/// It is not guessed and not repeated: a second transaction competes with the lost one for the marker. Whoever wins
/// makes the other's compare void, however late it arrives.
/// </remarks>
internal sealed partial class CommitLoop
{
    private const string Resolved = "resolve:";

    private TxnPlan? _lost;
    private bool _isClosing;
    private string? _givenUp;

    private void Resolve()
    {
        _phase = Phase.Resolving;
        TxnPlan lost = _lost!;
        var request = new TxnRequest();
        request.Compare.AddRange(lost.Request.Compare.Take(lost.HasFence ? 2 : 1));
        request.Failure.AddRange(lost.Request.Failure.Take(lost.HasFence ? 2 : 1));
        if (_tree.Gate.IsOpen)
        {
            request.Success.Add(TxnParts.Put(
                _form.Marker, ByteString.CopyFromUtf8(Resolved + lost.TxnId), _form.Lease));
        }
        else
        {
            // Who may not write any more can still look.
            request.Success.AddRange(request.Failure);
        }

        _client.Send(++_request, request);
    }

    private void OnResolved(Answered answered)
    {
        if (answered.Answer is not { } answer)
        {
            StoreFailure failure = answered.Failure!;
            TellFull(failure);
            if (StoreFailures.IsDenial(failure.Code))
            {
                TellDenied(failure);
            }

            _carrier.Remind(Again, _tree.TransientPause(_transients++, failure.Code is NoSpace), new Woken(Again));
            return;
        }

        TxnPlan lost = _lost!;
        if (answer.Succeeded && answer.Responses is [{ ResponsePut: not null }])
        {
            OnNotApplied(answer.Header.Revision);
            return;
        }

        KeyValue? fence = lost.HasFence ? First(answer, 0) : null;
        KeyValue? marker = First(answer, lost.HasFence ? 1 : 0);
        string writtenBy = marker?.Value.ToStringUtf8() ?? "";
        bool isFenceGone = lost.HasFence && fence?.CreateRevision != _form.Fence!.CreateRevision;
        bool isUnchanged = (marker?.ModRevision ?? 0) == lost.MarkerRevision;
        if (writtenBy.Equals(lost.TxnId, StringComparison.Ordinal))
        {
            OnApplied(marker!.ModRevision);
        }
        else if (writtenBy.Equals(Resolved + lost.TxnId, StringComparison.Ordinal))
        {
            OnNotApplied(marker!.ModRevision);
        }
        else if (isUnchanged && !isFenceGone)
        {
            // Only seen behind a closed gate: it may still be applied until the fence is gone.
            _carrier.Remind(Again, _tree.TransientPause(_transients++, storeFull: false), new Woken(Again));
        }
        else if (isUnchanged && marker is not null)
        {
            OnNotApplied(answer.Header.Revision);
        }
        else
        {
            // The lease took the marker along: only who watched knows what it said before.
            AwaitBase(BaseWanted.From(answer.Header.Revision));
        }
    }

    /// <summary>The watch has passed the moment of the loss: the marker was seen, or it never was there.</summary>
    private void DecideByTrace(Base at)
    {
        TxnPlan lost = _lost!;
        if (at.Marker.TxnId.Equals(lost.TxnId, StringComparison.Ordinal))
        {
            OnApplied(at.Marker.Revision);
        }
        else if (at.Marker.Since <= Math.Max(lost.MarkerRevision, _ledger!.BaseRevision))
        {
            OnNotApplied(Math.Max(_barrier, at.Marker.Revision));
        }
        else
        {
            _tree.Telemetry.Resolved("undetermined");
            _lost = null;
            _refused = null;
            foreach ((PendingGroup of, _) in _flight)
            {
                Settle(of, new GroupOutcome.Undetermined(
                    "AO-TXN-3003", "the answer was lost, and the history that would tell is compacted"));
            }

            _ready.Clear();
            AfterResolution();
        }
    }

    private void OnApplied(long revision)
    {
        _tree.Telemetry.Resolved("committed");
        _lost = null;
        OnCommitted(revision);
    }

    private void OnNotApplied(long revision)
    {
        _tree.Telemetry.Resolved("not_applied");
        _lost = null;
        _final = null;
        _refused = null;
        _barrier = Math.Max(_barrier, revision);
        _ready.Clear();
        ReleaseHolds();
        AfterResolution();
    }

    private void AfterResolution()
    {
        _phase = Phase.Idle;
        if (_givenUp is { } code)
        {
            OnGiveUp(code);
        }
        else if (_tree.Gate.IsOpen)
        {
            AwaitBase(BaseWanted.From(_barrier));
        }
        else
        {
            OnFenced("AO-TXN-3007");
        }
    }

    /// <summary>L8: the tenure is over. Nothing is sent any more, and nobody resigns.</summary>
    private void OnFenced(string code)
    {
        _tree.Gate.Close();
        _tree.Telemetry.Fenced(code);
        SettleAll(code, "the tenure is over");
        CloseIfAsked();
        _carrier.Parent.Tell(new TreeProtocol.Fenced(code), _carrier.Self);
    }

    private void OnGiveUp(string code)
    {
        _givenUp = code;
        _isClosing = true;

        // What is under way may be in the store already: first its fate, then the end.
        if (_phase is not (Phase.InFlight or Phase.Resolving) && _lost is null)
        {
            CloseGivenUp(code);
        }
    }

    private void CloseGivenUp(string code)
    {
        SettleAll(code, "the tree was stopped before it was committed");
        CloseIfAsked();
    }

    private void SettleAll(string code, string reason)
    {
        foreach (PendingGroup pending in _pending.Where(pending => !pending.IsDone))
        {
            Settle(pending, new GroupOutcome.Abandoned(code, reason));
        }

        _ready.Clear();
        _flight.Clear();
        _phase = Phase.Closed;
        Report();
    }

    private void CloseIfAsked()
    {
        if (_isClosing)
        {
            _phase = Phase.Closed;
            _state.Tell(new Closed(), _carrier.Self);
        }
    }

    private static KeyValue? First(TxnResponse answer, int index) =>
        answer.Responses[index].ResponseRange.Kvs is [var first, ..] ? first : null;
}
