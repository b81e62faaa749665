using ActorOrchestrator.Deciding.Txn;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Running.Protocols;
using static ActorOrchestrator.Running.Protocols.TxnProtocol;

namespace ActorOrchestrator.Running.Txn;

/// <content>What etcd answers, and what is done about it.</content>
internal sealed partial class CommitLoop
{
    private const string Again = "again";
    private const string NoSpace = "AO-ETC-0522";
    private const string Corrupt = "AO-ETC-0594";

    // More would be a loop that nobody notices: it is told, and it goes on.
    private const int ManyConflicts = 100;

    private int _conflicts;
    private int _transients;
    private TimeSpan _sentAt;

    private void OnAnswered(Answered answered)
    {
        if (answered.Number != _request || _phase is not (Phase.InFlight or Phase.Resolving))
        {
            return;
        }

        _span?.Dispose();
        _span = null;
        if (_phase is Phase.Resolving)
        {
            OnResolved(answered);
        }
        else if (answered.Answer is { } answer)
        {
            var verdict = TxnVerdict.Read(_plan!, answer, _tree.Incarnation);
            _tree.Telemetry.TxnAnswered(verdict, Now - _sentAt, _plan!.Request);
            OnVerdict(verdict);
        }
        else
        {
            _tree.Telemetry.TxnFailed(answered.Failure!, Now - _sentAt);
            OnFailure(answered.Failure!);
        }
    }

    private void OnVerdict(TxnVerdict verdict)
    {
        switch (verdict)
        {
            case TxnVerdict.Committed committed:
                OnCommitted(committed.Revision);
                break;
            case TxnVerdict.Fenced fenced:
                OnFenced(fenced.Code);
                break;
            case TxnVerdict.Conflict conflict:
                OnConflict(conflict.Failed);
                break;
            default:
                throw new InvalidOperationException($"{verdict} is no verdict.");
        }
    }

    private void OnCommitted(long revision)
    {
        _barrier = _markerRevision = revision;
        if (_refused is not null)
        {
            OnMarkerAllowed();
            return;
        }

        if (_final is not null)
        {
            OnHeld();
            return;
        }

        _conflicts = _denials = 0;
        _held = [];
        _ledger!.Apply(_plan!, revision);
        foreach ((PendingGroup of, Evaluation evaluation) in _flight)
        {
            Settle(of, evaluation);
        }

        Report();
        SendNext();
    }

    /// <summary>C6: the next attempt waits until the watch has shown what was in the way.</summary>
    private void OnConflict(ImmutableArray<SeenKey> failed)
    {
        if (_refused is not null)
        {
            OnMarkerAllowed(); // etcd looks at rights first.
            return;
        }

        _conflicts++;
        _ready.Clear();
        _final = null;
        ReleaseHolds();
        if (_conflicts % ManyConflicts == 0)
        {
            string group = _flight[0].Of.Group.Name;
            _tree.Telemetry.ManyConflicts(group, _conflicts);
            Troubled("AO-TXN-3010", $"the group {group} loses against others again and again", isFatal: false);
        }

        // The first loser tries again at once, since most conflicts are over by then. Who loses again makes room, but
        // only every other time: a pause after each conflict leaves the store to whoever is nearest to it.
        _pauseBefore = _conflicts % 2 == 0;
        AwaitBase(new BaseWanted(_barrier, failed));
    }

    private void OnFailure(StoreFailure failure)
    {
        TellFull(failure);
        switch (failure)
        {
            case { Code: StoreFailures.LeaseGone } when !HasForeignLease():
                OnFenced("AO-SES-1501");
                break;
            case { Class: ErrorClass.Transient }:
                _carrier.Remind(Again, _tree.TransientPause(_transients++, storeFull: false), new Woken(Again));
                break;
            case { Class: ErrorClass.Ambiguous }:
                _lost = _plan;
                Resolve();
                break;
            default:
                OnRefused(failure);
                break;
        }
    }

    /// <summary>C7: the same request; its marker makes it harmless if the first one was applied after all.</summary>
    private void SendAgain()
    {
        if (_givenUp is { } code)
        {
            CloseGivenUp(code);
        }
        else if (_tree.Gate.IsOpen)
        {
            Send();
        }
        else
        {
            OnFenced("AO-TXN-3007");
        }
    }

    /// <summary>Halves the transaction until the group that is refused stands alone.</summary>
    private void Blame(StoreFailure failure, (PendingGroup Of, Evaluation Evaluation)[] flight)
    {
        int groups = flight.Count(item => item.Evaluation is Evaluation.Ready);
        if (groups > 1)
        {
            _groupsMax = groups / 2;
            (PendingGroup, Evaluation)[] rest = [.. flight, .. _ready];
            _ready.Clear();
            foreach ((PendingGroup, Evaluation) item in rest)
            {
                _ready.Enqueue(item);
            }

            SendNext();
            return;
        }

        PendingGroup alone = flight.First(item => item.Evaluation is Evaluation.Ready).Of;
        var refused = new GroupOutcome.Rejected("AO-TXN-3006", failure.Text)
        {
            IsForbidden = failure.Code is StoreFailures.Forbidden,
        };
        Settle(alone, refused, quarantine: true);
        _ready.Clear();
        _groupsMax = int.MaxValue;
        if (failure.Code is Corrupt)
        {
            throw new InvalidOperationException($"AO-TXN-3006  etcd says that its members differ: {failure.Text}");
        }

        // Those behind it have seen its writes, and are evaluated again without it.
        AwaitBase(BaseWanted.From(_barrier));
    }

    private void TellFull(StoreFailure failure)
    {
        if (failure.Code is NoSpace)
        {
            _tree.Telemetry.StoreFull();
            Troubled("AO-TXN-3009", "the store is full", isFatal: true);
        }
    }

    private void Troubled(string code, string reason, bool isFatal) =>
        _state.Tell(new Troubled(new Trouble(code, reason, isFatal, TimeSpan.Zero)), _carrier.Self);

    private bool HasForeignLease() => _plan!.Request.Success.Any(op =>
        op.RequestPut is { Lease: not 0 } put && put.Lease != _form.Lease);
}
