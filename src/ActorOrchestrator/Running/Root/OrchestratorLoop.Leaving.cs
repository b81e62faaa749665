using ActorOrchestrator.Etcd;
using ActorOrchestrator.Running.Loops;
using static ActorOrchestrator.OrchestratorProtocol;
using static ActorOrchestrator.Running.Protocols.CampaignProtocol;
using static ActorOrchestrator.Running.Protocols.TreeProtocol;

namespace ActorOrchestrator.Running.Root;

/// <content>Resigning and draining. The order is always: work, then trees, then the key (E12).</content>
internal sealed partial class OrchestratorLoop
{
    private const string DrainOver = "drain";
    private const string SessionOver = "session-over";
    private const string WorkOver = "work-over";

    private readonly List<IPeer> _resigners = [];
    private readonly List<IPeer> _drainers = [];
    private bool _isResigning;
    private bool _isDrainOver;
    private TimeSpan _workUntil;

    private void OnResign(string reason, IPeer asker)
    {
        if (_leading is null && !_isResigning)
        {
            asker.Tell(new NotLeader(), _carrier.Self);
            return;
        }

        _setting.Telemetry.Resigning(reason);
        _resigners.Add(asker);
        BeginResign();
    }

    private void BeginResign()
    {
        if (_isResigning || _campaign is null)
        {
            return;
        }

        // First nobody believes any more that we lead; the gate stays open for the last groups.
        _isResigning = true;
        _workUntil = Now + _setting.Options.ResignDrain;
        _setting.Board.BeginResign();
        foreach (TreeSlot slot in Owners().Where(slot => !slot.IsEnding))
        {
            slot.IsEnding = true;
            slot.Tree!.Tell(new Finish(_setting.Options.ResignDrain, TicksOn: false), _carrier.Self);
        }

        GoOnResigning();
    }

    private void GoOnResigning()
    {
        if (_isResigning && !Owners().Any() && !IsWorking())
        {
            _leading = null;
            bool staysOut = _isEvicted || _coolsDownUntil > Now || _phase is OrchestratorPhase.Draining || !HasOwners;
            _campaign?.Tell(new GiveBack(staysOut), _carrier.Self);
        }
    }

    /// <summary>Whether a <see cref="LeaderService"/> still runs, and has time left to end.</summary>
    private bool IsWorking()
    {
        if (_isDrainOver || Now >= _workUntil
            || !_setting.Board.IsBusy(() => _carrier.Self.Tell(new Woken(WorkOver), _carrier.Self)))
        {
            return false;
        }

        _carrier.Remind(WorkOver, _workUntil - Now, new Woken(WorkOver));
        return true;
    }

    private IEnumerable<TreeSlot> Owners() =>
        _slots.Where(slot => slot.Scope is ReactorScope.Owner && slot.Tree is not null);

    private void EndResign()
    {
        _isResigning = false;
        _setting.Board.EndResign();
    }

    private void OnGivenBack(TenureEnd? end)
    {
        EndResign();
        AnswerAll(_resigners, end switch
        {
            TenureEnd.GivenBack => new Resigned(),
            null => new NotLeader(),
            _ => new ResignedByExpiry(),
        });
        GoOnDraining();
        Plan();
    }

    /// <summary>E16: the work of this member ends for good.</summary>
    private void OnDrain(Drain drain, IPeer asker)
    {
        if (_phase is OrchestratorPhase.Stopped)
        {
            asker.Tell(new Drained(_report), _carrier.Self);
            return;
        }

        _drainers.Add(asker);
        TimeSpan timeout = drain.Timeout ?? _setting.Options.DrainTimeout;
        if (_phase is not OrchestratorPhase.Draining)
        {
            _phase = OrchestratorPhase.Draining;
            BeginResign();
            foreach (TreeSlot slot in _slots.Where(slot => slot is { Tree: not null, IsEnding: false }))
            {
                // A member's reactor hands over by itself, tick by tick.
                slot.IsEnding = true;
                slot.Tree!.Tell(new Finish(timeout, TicksOn: true), _carrier.Self);
            }

            _carrier.Remind(DrainOver, timeout + Limits.StopTimeout, new Woken(DrainOver));
        }

        if (drain.Force)
        {
            OnDrainOver();
        }

        GoOnDraining();
    }

    private void OnDrainOver()
    {
        _isDrainOver = true;
        foreach (TreeSlot slot in _slots.Where(slot => slot.Tree is not null))
        {
            DropTree(slot);
        }

        GoOnResigning();
        GoOnDraining();
    }

    private void GoOnDraining()
    {
        int left = _slots.Count(slot => slot.Tree is not null);
        if (_phase is not OrchestratorPhase.Draining)
        {
            return;
        }

        Happened(new OrchestratorEvent.DrainProgressed(left));
        if (left == 0 && (!_isResigning || _isDrainOver))
        {
            Stop(ref _campaign);
            Stop(ref _standaloneLoop);
            if (_sessionLoop is { } session)
            {
                session.Tell(new CloseSession(), _carrier.Self);
                _carrier.Remind(SessionOver, Limits.StopTimeout, new Woken(SessionOver));
            }
            else
            {
                OnDrained();
            }
        }
    }

    private void OnSessionClosed(IPeer sender)
    {
        if (_phase is OrchestratorPhase.Draining && sender.Equals(_sessionLoop))
        {
            OnDrained();
        }
    }

    private void OnDrained()
    {
        _phase = OrchestratorPhase.Stopped;
        _session = null;
        _setting.Telemetry.Drained(_report);
        Stop(ref _sessionLoop);
        AnswerAll(_drainers, _isDrainOver ? new DrainTimedOut(_report) : new Drained(_report));
    }
}
