using ActorOrchestrator.Api.Commands;
using ActorOrchestrator.Deciding.Orders;
using ActorOrchestrator.Running.Loops;
using ActorOrchestrator.Running.Protocols;
using static ActorOrchestrator.OrchestratorProtocol;

namespace ActorOrchestrator.Running.Root;

/// <content>What users ask.</content>
internal sealed partial class OrchestratorLoop
{
    private const string StatusOver = "status";

    // A tree answers at once or is not there; who asks must not wait for the latter.
    private static readonly TimeSpan StatusWait = TimeSpan.FromSeconds(1);

    private readonly List<IPeer> _statusAskers = [];
    private OrchestratorPhase _phaseBefore = OrchestratorPhase.Starting;
    private TimeSpan _phaseAt;
    private readonly Dictionary<string, TreeStatus> _statuses = new(StringComparer.Ordinal);

    private void NotePhase()
    {
        if (_phase != _phaseBefore)
        {
            (_phaseBefore, _phaseAt) = (_phase, Now);
        }
    }

    private bool HandleCommand(object message, IPeer sender)
    {
        switch (message)
        {
            case GetStatus:
                OnGetStatus(sender);
                return true;
            case TreeStatus status:
                _statuses[status.Reactor] = status;
                AnswerStatus(isOver: false);
                return true;
            case GetLeader:
                _client.ReadLeader(sender);
                return true;
            case Resign resign:
                OnResign(resign.Reason, sender);
                return true;
            case Evict evict:
                sender.Tell(OnEvict(evict.Reason), _carrier.Self);
                return true;
            case CancelEvict:
                sender.Tell(OnCancelEvict(), _carrier.Self);
                return true;
            case Drain drain:
                OnDrain(drain, sender);
                return true;
            case ITreeCommand command:
                Pass(command, sender);
                return true;
            default:
                return false;
        }
    }

    private void Pass(ITreeCommand command, IPeer sender)
    {
        string? name = command.Reactor
            ?? (_slots.Length == 1 ? _slots[0].Name
                : command is Submit { Groups: var groups }
                    ? ReactorChoice.Of(_slots.Select(one => one.Reactor), groups)?.Name
                : null);
        TreeSlot? slot = _slots.FirstOrDefault(one => one.Name.Equals(name, StringComparison.Ordinal));
        if (slot is null)
        {
            sender.Tell(
                command is Submit { Reactor: null } ? Refusals.Nowhere(_slots.Select(one => one.Reactor))
                    : Refusals.Unknown(command.Reactor, _slots.Select(one => one.Name)),
                _carrier.Self);
        }
        else if (slot.Scope is ReactorScope.Owner && command is Submit { Groups: [{ IsAsked: true } asked] }
            && (_isResigning || _leading is null || !slot.IsReady))
        {
            _orders.Send(asked, slot.Reactor, sender);
        }
        else if (slot.Scope is ReactorScope.Owner && command is Submit or SendInput
            && (_isResigning || _leading is null))
        {
            sender.Tell(Refusals.NotOwner, _carrier.Self);
        }
        else if (slot.Tree is { } tree)
        {
            tree.Tell(command, sender);
        }
        else
        {
            sender.Tell(
                command is Explain ? new Explanation(WaitReason.Fenced, WhyIdle(slot), TimeSpan.Zero, null)
                    : slot.Scope is ReactorScope.Owner ? Refusals.NotOwner
                    : Refusals.NotReady,
                _carrier.Self);
        }
    }

    private string WhyIdle(TreeSlot slot) => slot switch
    {
        { OffBecause: { } off } => off,
        _ when _phase is OrchestratorPhase.Draining or OrchestratorPhase.Stopped => "this process hands its work over",
        { Scope: not ReactorScope.Standalone } when _session is null => "there is no session with etcd",
        { Scope: ReactorScope.Owner } when _leading is null => _isEvicted
            ? "this process is evicted from the election"
            : _leader is { } leader ? $"{leader.Member.Id} leads" : "nobody leads yet",
        _ when !_isSchemaRight => "the stored keys have another version, and the leader has not migrated them yet",
        _ => "it failed a moment ago, and is started again soon",
    };

    /// <summary>Each tree knows itself; the answer is put together when all have told.</summary>
    private void OnGetStatus(IPeer asker)
    {
        _statusAskers.Add(asker);
        if (_statusAskers.Count > 1)
        {
            return;
        }

        _statuses.Clear();
        foreach (TreeSlot slot in _slots)
        {
            if (slot.Tree is { } tree)
            {
                tree.Tell(new StateProtocol.GetTreeStatus(), _carrier.Self);
            }
        }

        _carrier.Remind(StatusOver, StatusWait, new Woken(StatusOver));
        AnswerStatus(isOver: false);
    }

    private void AnswerStatus(bool isOver)
    {
        if (_statusAskers.Count > 0
            && (isOver || _slots.All(slot => slot.Tree is null || _statuses.ContainsKey(slot.Name))))
        {
            AnswerAll(_statusAskers, Status());
        }
    }

    private OrchestratorStatus Status() => new(
        _setting.Name,
        _setting.MemberId,
        _phase,
        _session?.Incarnation ?? "",
        _session is { } session && session.Session.LeaseRemaining > session.Session.Margin
            ? session.Session.LeaseRemaining - session.Session.Margin
            : TimeSpan.Zero,
        _setting.Board.IsLeader,
        _leader,
        _isEvicted,
        [.. _slots.Select(StatusOf)])
    {
        PhaseSince = Now - _phaseAt,
        Troubles = [.. ShellTroubles()],
    };

    private TreeStatus StatusOf(TreeSlot slot)
    {
        if (slot.Tree is null)
        {
            TreePhase phase = slot.Failure is not null ? TreePhase.Failed
                : slot.OffBecause is not null ? TreePhase.Finished
                : _isSchemaRight || _session is null ? TreePhase.Idle
                : TreePhase.Gating;
            return new TreeStatus(slot.Name, slot.Scope, phase)
            {
                Restarts = slot.Restarts,
                IsOff = slot.OffBecause is not null,
                WaitsFor = WhyIdle(slot),
                Waits = WaitReason.Fenced,
                Troubles = slot.Failure is var (what, at) ? [what with { Since = Now - at }] : [],
            };
        }

        var silence = new Trouble("AO-ORC-0105", "the tree has not answered", IsFatal: true, StatusWait);
        TreeStatus known = _statuses.GetValueOrDefault(slot.Name)
            ?? new TreeStatus(slot.Name, slot.Scope, TreePhase.Failed) { Troubles = [silence] };
        return known with
        {
            Restarts = slot.Restarts,
            Phase = slot.IsEnding ? TreePhase.Finishing : known.Phase,
        };
    }

    private void OnWoken(string name)
    {
        switch (name)
        {
            case NewSession:
                StartSession();
                break;
            case NewPlan:
                Plan();
                break;
            case CooledDown:
                _coolsDownUntil = TimeSpan.MinValue;
                Rejoin();
                break;
            case StatusOver:
                AnswerStatus(isOver: true);
                break;
            case WorkOver:
                GoOnResigning();
                break;
            case DrainOver when _phase is OrchestratorPhase.Draining:
                OnDrainOver();
                break;
            case SessionOver when _phase is OrchestratorPhase.Draining:
                OnDrained();
                break;
            case NewShells:
                StartShells();
                break;
            case NewSchema:
                _client.ReadSchema();
                break;
            case "AO-TXN-3007" when _leading is { Gate.IsOpen: false } || _session is { Gate.IsOpen: false }:
                EndIncarnation();
                break;
        }
    }

    private void Stop(ref IPeer? child)
    {
        if (child is not null)
        {
            _carrier.Stop(child);
            child = null;
        }
    }

    private void Happened(OrchestratorEvent what) =>
        Publish(what with { At = _setting.Time.GetUtcNow() });

    private void AnswerAll(List<IPeer> askers, ILocalMessage answer)
    {
        foreach (IPeer asker in askers)
        {
            asker.Tell(answer, _carrier.Self);
        }

        askers.Clear();
    }
}
