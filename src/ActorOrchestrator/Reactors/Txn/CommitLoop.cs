using ActorOrchestrator.Campaign;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Runtime;
using static ActorOrchestrator.Reactors.Txn.TxnProtocol;

namespace ActorOrchestrator.Reactors.Txn;

/// <summary>Commits the groups of one tree, in their order, each exactly once or not at all.</summary>
/// <remarks>
/// <para><b>States.</b> <see cref="CommitPhase"/>. An <i>attempt</i> evaluates all pending groups on one base, packs
/// them into transactions and sends these one at a time. A conflict ends it; what is left gets a newer base.</para>
/// <para><b>Pure parts.</b> <see cref="PendingGroups"/>, <see cref="TxnPacker"/>, <see cref="LostTxn"/>.</para>
/// <para><b>Failure.</b> Each transaction ends in one <see cref="TxnVerdict"/>, which has one reaction.</para>
/// </remarks>
internal sealed class CommitLoop : Loop
{
    private readonly ICarrier _carrier;
    private readonly TreeContext _tree;
    private readonly FenceGate _gate;
    private readonly TxnChain _chain;
    private readonly PendingGroups _pending;
    private readonly TxnPacker _packer;
    private readonly TxnAlarms _alarms;
    private readonly TxnSender _sender;
    private readonly TxnWriter _writer;
    private readonly StateLink _state;
    private bool _pausesFirst;
    private int _notApplied;

    public CommitLoop(ICarrier carrier, TxnSpec spec)
    {
        (_carrier, _tree, _gate) = (carrier, spec.Tree, spec.Permit.Gate);
        var form = TxnForm.Of(spec.Permit.Fence, spec.Permit.Lease, _tree.Keys, _tree.Options);
        _chain = new TxnChain(form, $"{spec.Permit.Incarnation}.{spec.TreeId}");
        _pending = new PendingGroups(_chain, _tree.Options);
        _packer = new TxnPacker(_chain, _pending);
        _alarms = new TxnAlarms(carrier, _tree, spec.State);
        _sender = new TxnSender(carrier, spec, _chain, _alarms);
        _writer = new TxnWriter(_sender, _chain, _alarms);
        _state = new StateLink(carrier, spec, _chain, _pending, _sender);
    }

    public override bool Handle(object message, IPeer sender)
    {
        switch (message)
        {
            case Commit commit:
                OnCommit(commit);
                return true;
            case Base at when _state.Phase is CommitPhase.WaitingForBase:
                OnBase(at);
                return true;
            case Answered answered:
                React(_writer.Continue(_sender.OnAnswered(answered)));
                return true;
            case TxnSender.ResendDue:
                React(_writer.Continue(_sender.OnResendDue(_state.GivenUp is not null)));
                return true;
            case StateLink.RetryDue when _state.Phase is CommitPhase.Pausing or CommitPhase.WaitingForBase:
                _state.AwaitBase();
                return true;
            case Finish:
                _state.IsClosing = true;
                Resume();
                return true;
            case GiveUp giveUp:
                _state.GiveUp(giveUp.Code);
                return true;
            default:
                return message is Base or StateLink.RetryDue; // They are late.
        }
    }

    public override void End() => _sender.Dispose();

    private void OnCommit(Commit commit)
    {
        foreach (PatchGroup group in commit.Groups)
        {
            var guarding =
                Guarding.Of(group, _tree.Options.Isolation, _tree.Options.Advanced.AbsenceGuard, _tree.Keys.Prefix);
            _pending.Add(new PendingGroup(commit.Origin, group, guarding) { Trace = commit.Trace });
        }

        if (_state.Phase is CommitPhase.Closed)
        {
            _state.Abandon("AO-TXN-3007", "the tree may not write any more");
        }
        else if (_state.Phase is CommitPhase.Idle && commit.Base?.Snapshot is { } at && at.Revision >= _chain.Barrier)
        {
            Attempt(at);
        }
        else
        {
            Resume();
        }
    }

    private void Resume()
    {
        if (_state.Phase is CommitPhase.Idle or CommitPhase.Closed && _pending.Count == 0)
        {
            _state.CloseIfAsked();
        }
        else if (_state.Phase is CommitPhase.Idle
            || (_state is { Phase: CommitPhase.WaitingForBase, Wanted.Seen: [] } && !_writer.IsBusy))
        {
            _state.AwaitBase();
        }
    }

    private void OnBase(Base at)
    {
        if (_writer.IsBusy)
        {
            _state.Phase = CommitPhase.Writing;
            React(_writer.OnBase(at));
        }
        else if (_pausesFirst)
        {
            _pausesFirst = false;
            _state.Pause(_tree.Pauses.AfterConflicts(_alarms.Conflicts));
        }
        else
        {
            Attempt(at.Snapshot);
        }
    }

    private void Attempt(Snapshot at)
    {
        _carrier.Forget<StateLink.RetryDue>();
        _writer.BeginAttempt();
        using (_tree.Watchdog.Enter("a patch or codec", _tree.Options.Advanced.TickBudget))
        {
            _packer.Begin(_pending.Evaluate(at, _tree.Now));
        }

        _tree.Telemetry.Evaluated(_pending.Count);
        WriteNext();
    }

    private void WriteNext()
    {
        bool hasWrites = _packer.MoveToWrites();
        if (_state.CloseIfGivenUp())
        {
            return;
        }

        if (!hasWrites)
        {
            EndAttempt();
        }
        else if (_packer.Pack() is { } plan)
        {
            _state.Phase = CommitPhase.Writing;
            _sender.Reset(_packer.Packed.Select(group => group.Of.Trace));
            React(_writer.Write(plan));
        }
        else
        {
            _state.AwaitBase();
        }
    }

    private void EndAttempt()
    {
        _state.Phase = CommitPhase.Idle;
        _state.Report();
        if (_pending is { Count: > 0, AreAllWaiting: true })
        {
            _state.AwaitBase(BaseWanted.After(_chain.Known));
            _carrier.Remind<StateLink.RetryDue>(Limits.RetryLaterPause);
            return;
        }

        Resume();
    }

    private void React(TxnVerdict? verdict)
    {
        switch (verdict)
        {
            case TxnVerdict.Committed:
                _alarms.Conflicts = _alarms.Denials = _notApplied = 0;
                _packer.OnCommitted();
                _state.Report();
                WriteNext();
                break;
            case TxnVerdict.Conflict conflict:
                // C6. A pause after every conflict would leave the store to the process that is nearest to it.
                _alarms.OnConflict(_packer.Packed.First().Of.Group.Name);
                _pausesFirst = _alarms.Conflicts % 2 == 0;
                _state.AwaitBase(new BaseWanted(_chain.Barrier, conflict.Failed));
                break;
            case TxnVerdict.Touched:
                _alarms.OnConflict(_packer.Packed.First().Of.Group.Name);
                _state.AwaitBase();
                break;
            case TxnVerdict.NeedsBase open:
                _state.AwaitBase(open.Wanted);
                break;
            case TxnVerdict.Refused refused when !_packer.Blame(refused.Why):
                WriteNext();
                break;
            case TxnVerdict.Refused { Why: var why } when why.Is(EtcdErrorTexts.CorruptCluster):
                throw new InvalidOperationException($"AO-TXN-3006  etcd reports inconsistent members: {why.Text}");
            case TxnVerdict.Denied when _state.GivenUp is null:
                _state.Pause(_tree.Pauses.AfterFailures(_alarms.Denials));
                break;
            case TxnVerdict.Undetermined:
                _packer.OnUndetermined();
                React(new TxnVerdict.NotApplied(_chain.Barrier)); // For the groups behind it.
                break;
            case TxnVerdict.NotApplied when _state.GivenUp is null && !_gate.IsOpen:
                _state.CloseFenced(new TxnVerdict.Fenced(FenceLoss.KeyGone));
                break;
            case TxnVerdict.NotApplied when _state.GivenUp is null && ++_notApplied > 1:
                // The store takes the small rival and fails the transaction itself at once, again and again.
                _state.Pause(_tree.Pauses.AfterFailures(_notApplied - 2));
                break;
            case TxnVerdict.Fenced fenced:
                _state.CloseFenced(fenced);
                break;
            case TxnVerdict.NotApplied or TxnVerdict.Refused or TxnVerdict.Denied or TxnVerdict.Withdrawn:
                _state.AwaitBase();
                break;
        }
    }
}
