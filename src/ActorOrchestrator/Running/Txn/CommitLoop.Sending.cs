using System.Diagnostics;
using ActorOrchestrator.Deciding.Txn;
using ActorOrchestrator.Running.Diagnostics;
using static ActorOrchestrator.Running.Protocols.TxnProtocol;

namespace ActorOrchestrator.Running.Txn;

/// <content>From evaluated groups to transactions, and on to the next attempt.</content>
internal sealed partial class CommitLoop
{
    private const string Retry = "retry";

    private readonly List<(PendingGroup Of, Evaluation Evaluation)> _flight = [];
    private TxnPlan? _plan;
    private long _request;
    private int _groupsMax = int.MaxValue;
    private BaseWanted? _wanted;
    private bool _pauseBefore;
    private Activity? _span;

    /// <summary>Sends the next transaction of the attempt; none left ends it.</summary>
    private void SendNext()
    {
        // A group without writes is done when those before it are: it has seen what they wrote.
        while (_ready.TryPeek(out (PendingGroup Of, Evaluation Evaluation) next)
            && next.Evaluation is not Evaluation.Ready)
        {
            _ready.Dequeue();
            Settle(next.Of, next.Evaluation);
        }

        if (_givenUp is { } code)
        {
            CloseGivenUp(code);
            return;
        }

        if (_ready.Count == 0)
        {
            EndAttempt();
            return;
        }

        if (!_tree.Gate.IsOpen)
        {
            OnFenced("AO-TXN-3007");
            return;
        }

        Pack();
        if (_plan is not null)
        {
            _transients = 0;
            Send();
        }
    }

    private void Pack()
    {
        _plan = null;
        _flight.Clear();
        var draft = new TxnDraft(_form, _ledger!, TxnId(++_txns), _markerRevision);
        int groups = 0;
        while (_ready.TryPeek(out (PendingGroup Of, Evaluation Evaluation) next))
        {
            if (next.Evaluation is Evaluation.Ready ready)
            {
                string? limit = groups == _groupsMax ? "" : draft.TryAdd(ready.Scope, next.Of.Guarding);
                if (limit is not null && groups == 0)
                {
                    // It fitted a moment ago, with shorter revisions. Those behind it have seen its writes.
                    _ready.Clear();
                    Settle(next.Of, new GroupOutcome.Rejected(limit, MisfitReason(ready.Scope)), quarantine: true);
                    AwaitBase(BaseWanted.From(_barrier));
                    return;
                }

                if (limit is not null)
                {
                    break;
                }

                groups++;
            }

            _flight.Add(_ready.Dequeue());
        }

        _plan = draft.Build();
        HoldFirst();
    }

    private void Send()
    {
        _phase = Phase.InFlight;
        _sentAt = Now;
        _span = _tree.Telemetry.Begin("txn", [.. _flight.Select(item => item.Of.Trace).Distinct()]);
        _client.Send(++_request, _plan!.Request);
        TreeTelemetry.Detach(_span);
    }

    private void Settle(PendingGroup pending, Evaluation evaluation)
    {
        switch (evaluation)
        {
            case Evaluation.Unchanged:
                Settle(pending, new GroupOutcome.Unchanged(Math.Max(_ledger!.BaseRevision, _barrier)));
                break;
            case Evaluation.Over over:
                Settle(pending, over.Outcome, over.IsFault);
                break;
            case Evaluation.Ready:
                Settle(pending, new GroupOutcome.Committed(_barrier, pending.Attempts));
                break;
            default:
                throw new InvalidOperationException($"{evaluation} does not end a group.");
        }
    }

    /// <summary>Each group comes here once (L10).</summary>
    private void Settle(PendingGroup pending, GroupOutcome outcome, bool quarantine = false)
    {
        pending.IsDone = true;
        _settled.Add(pending.As(outcome, quarantine));
    }

    /// <summary>Tells what is done. The barrier goes with it, so that no tick can come between the two (L3).</summary>
    private void Report()
    {
        if (_settled.Count > 0)
        {
            _pending.RemoveAll(pending => pending.IsDone);
            _state.Tell(new Settled([.. _settled], _barrier), _carrier.Self);
            _settled.Clear();
        }
    }

    private void EndAttempt()
    {
        _groupsMax = int.MaxValue;
        _phase = Phase.Idle;
        Report();
        if (_pending.Count == 0)
        {
            CloseIfAsked();
        }
        else if (_pending.TrueForAll(pending => _waiting.Contains(pending.Group.Name)))
        {
            // They said what they wait for with this base: another one, or some time, can change their mind.
            AwaitBase(BaseWanted.After(Math.Max(_barrier, _ledger!.BaseRevision)));
            _carrier.Remind(Retry, Limits.RetryLaterPause, new Woken(Retry));
        }
        else
        {
            AwaitBase(BaseWanted.From(_barrier));
        }
    }

    /// <summary>Something new is pending, or the end was asked for.</summary>
    private void GoOn()
    {
        if (_phase is Phase.Idle or Phase.Closed && _pending.Count == 0)
        {
            CloseIfAsked();
        }
        else if (_phase is Phase.Idle
            || (_phase is Phase.WaitingForBase && _wanted is { Seen: [] } && _lost is null && _final is null))
        {
            AwaitBase(BaseWanted.From(_barrier));
        }
    }

    private void AwaitBase(BaseWanted wanted)
    {
        if (_givenUp is { } code && _lost is null)
        {
            CloseGivenUp(code);
            return;
        }

        _phase = Phase.WaitingForBase;
        _wanted = wanted;
        Report();
        _state.Tell(new AwaitBase(wanted), _carrier.Self);
    }

    private void OnBaseThatWasAwaited(Base at)
    {
        if (_lost is not null)
        {
            DecideByTrace(at);
        }
        else if (_final is not null)
        {
            OnHoldsSeen(at.WasTouched);
        }
        else if (_pauseBefore)
        {
            _pauseBefore = false;
            _phase = Phase.Pausing;
            _carrier.Remind(Retry, _tree.ConflictPause(_conflicts), new Woken(Retry));
        }
        else
        {
            Attempt(at);
        }
    }

    private void OnWoken(Woken woken)
    {
        switch (_phase)
        {
            case Phase.Pausing or Phase.WaitingForBase when woken.Why.Equals(Retry, StringComparison.Ordinal):
                // The newest there is: after a pause, an older one would only lose again.
                AwaitBase(BaseWanted.From(_barrier));
                break;
            case Phase.InFlight when woken.Why.Equals(Again, StringComparison.Ordinal):
                SendAgain();
                break;
            case Phase.Resolving when woken.Why.Equals(Again, StringComparison.Ordinal):
                Resolve();
                break;
        }
    }

    /// <summary>A reminder to itself.</summary>
    private sealed record Woken(string Why) : IInnerMessage;
}
