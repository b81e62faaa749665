using System.Diagnostics;
using ActorOrchestrator.Deciding.Pacing;
using ActorOrchestrator.Deciding.Reactor;
using ActorOrchestrator.Running.Protocols;

namespace ActorOrchestrator.Running.State;

/// <content>When the reactor ticks, and what becomes of its answer.</content>
internal sealed partial class StateLoop
{
    private const string Tick = "tick";
    private const string Budget = "budget";

    private readonly TokenBucket _bucket;
    private readonly List<object> _inputs = [];
    private readonly List<SettledGroup> _settledSinceTick = [];
    private Snapshot? _ticking;
    private TickContext? _context;
    private long _ticks;
    private long _barrier;
    private TimeSpan _tickedAt;
    private TimeSpan? _requeueAt;
    private bool _isRequested;
    private bool _isPaused;
    private bool _isFinished;
    private bool _isDraining;
    private int _faults;
    private TimeSpan _faultsAt;
    private ImmutableArray<ActivityContext> _causes = [];
    private TimeSpan? _faultUntil;
    private (Trouble What, TimeSpan At)? _tickTrouble;
    private TickDecision _decision;
    private TimeSpan _decidedAt;
    private TimeSpan? _remindAt;

    private TimeSpan IdleInterval => _tree.Options.IdleTickInterval
        ?? (_tree.Options.IdleDefault > _tree.Options.TickInterval
            ? _tree.Options.IdleDefault
            : _tree.Options.TickInterval);

    private TickFacts Facts(TickReasons reasons) => new()
    {
        Now = Now,
        IsFenced = !_tree.Gate.IsOpen,
        IsFinished = _isFinished || _isWound,
        IsLoaded = _isLoaded,
        IsResyncing = _isListing,
        IsTicking = _ticking is not null,
        Pending = _pending,
        Barrier = _barrier,
        Revision = _state.Revision,
        IsPaused = _isPaused,
        FaultUntil = _faultUntil,
        IsRequested = _isRequested,
        Reasons = reasons,
        DueAt = DueAt(),
        RateAt = _bucket.NextAt,
    };

    private TickReasons Reasons()
    {
        TickReasons reasons = _ticks == 0 ? TickReasons.First : TickReasons.None;
        reasons |= _state.HasChanges ? TickReasons.Changes : TickReasons.None;
        reasons |= _inputs.Count > 0 ? TickReasons.Input : TickReasons.None;
        reasons |= _isRequested ? TickReasons.Requested : TickReasons.None;
        reasons |= _isDraining ? TickReasons.Drain : TickReasons.None;
        reasons |= _requeueAt <= Now ? TickReasons.Requeue : TickReasons.None;
        return reasons | (IdleInterval > TimeSpan.Zero && _tickedAt + IdleInterval <= Now
            ? TickReasons.Timer
            : TickReasons.None);
    }

    private TimeSpan? DueAt()
    {
        TimeSpan? idle = IdleInterval > TimeSpan.Zero ? _tickedAt + IdleInterval : null;
        return Earlier(Earlier(idle, _requeueAt), _state.NextDrop);
    }

    /// <summary>Called after each message: whatever has become possible is done now, and never by looking again and
    /// again.</summary>
    private void Look()
    {
        if (_state.NextDrop <= Now)
        {
            _state.DropMembers();
        }

        if (_barrierAt is { } since && _barrier <= _state.Revision)
        {
            _tree.Telemetry.BarrierPassed(Now - since);
            _barrierAt = null;
        }

        ServeWaiting();
        TickReasons reasons = Reasons();
        TickDecision decision = TickGate.Decide(Facts(reasons));
        if (_held.Count > 0 && decision.Reason is WaitReason.Paused or WaitReason.FaultBackoff or WaitReason.NotDue)
        {
            // They made way for a tick that does not come soon.
            ReleaseHeld();
            decision = TickGate.Decide(Facts(reasons));
        }

        if (decision.Reason != _decision.Reason)
        {
            _decidedAt = Now;
        }

        _decision = decision;
        if (decision.MayTick)
        {
            StartTick(reasons);
            _decision = TickGate.Decide(Facts(TickReasons.None));
        }
        else if (decision.Until is { } until && until != _remindAt)
        {
            _remindAt = until;
            _carrier.Remind(Tick, until > Now ? until - Now : TimeSpan.Zero, new Woken(Tick));
        }
    }

    private void StartTick(TickReasons reasons)
    {
        _ticks++;
        _tickedAt = Now;
        _bucket.Take(Now);
        _isRequested = false;
        _ticking = _state.TakeSnapshot();
        _context = new TickContext(_ticks, reasons, _tree.Time.GetUtcNow())
        {
            Fence = _tree.Fence,
            Draining = _isDraining,
            Inputs = [.. _inputs],
            Settled = [.. _settledSinceTick],
        };
        _inputs.Clear();
        _settledSinceTick.Clear();
        _carrier.Remind(Budget, _tree.Options.TickBudget, new Woken(Budget));
        _reactor.Tell(new ReactorProtocol.Tick(_ticking, _context, _causes), _carrier.Self);
        _causes = [];
    }

    private void CausedBy(ActivityContext trace)
    {
        if (trace != default && _causes.Length < Limits.Causes)
        {
            _causes = _causes.Add(trace);
        }
    }

    private void OnTicked(ReactorProtocol.Ticked ticked)
    {
        _tree.Telemetry.Ticked(ticked.Result, ticked.Took);
        if (ticked.Result is TickResult.Faulted faulted)
        {
            _inputs.InsertRange(0, _context!.Inputs);
            OnFaulted(faulted.Code, faulted.Reason);
            return;
        }

        EndTick();
        _faults = 0;
        _faultUntil = null;

        // Who is told that the process stops, and wants nothing, has nothing to hand over.
        bool hasNothing = ticked.Result is TickResult.Continue
        {
            Groups.IsEmpty: true, Effects.IsEmpty: true, RequeueAfter: null,
        };
        switch (ticked.Draining && hasNothing ? TickResult.Finish() : ticked.Result)
        {
            case TickResult.Continue go:
                BeginAnswer(go.Groups.Length);
                _requeueAt = go.RequeueAfter is { } after ? Now + Within(after) : null;
                Take(go.Groups, null, go.Effects, ticked.Trace);
                break;
            case TickResult.Finished finished:
                _isFinished = true;
                _carrier.Parent.Tell(new StateProtocol.LastGroups(), _carrier.Self);
                RefuseHeld();
                BeginAnswer(finished.Groups.Length);
                Take(finished.Groups, null, [], ticked.Trace);
                FinishIfSettled();
                break;
            default:
                throw new InvalidOperationException($"{ticked.Result} is no answer of a reactor.");
        }

        ReleaseHeld();
    }

    private void OnWoken(string name)
    {
        switch (name)
        {
            case Tick:
                _remindAt = null;
                break;
            case Budget when _ticking is not null:
                _tree.Telemetry.TickOverBudget(_ticks);
                _tickTrouble = (
                    new Trouble(
                        "AO-REA-2503", $"tick {_ticks} takes longer than {_tree.Options.TickBudget}", IsFatal: true,
                        TimeSpan.Zero),
                    Now);
                break;
            case Pursuit:
                Pursue();
                break;
            case Untold:
                TellUntold();
                break;
        }
    }

    private static TimeSpan Within(TimeSpan requeue) =>
        requeue < Limits.RequeueMin ? Limits.RequeueMin : requeue > Limits.RequeueMax ? Limits.RequeueMax : requeue;

    private static TimeSpan? Earlier(TimeSpan? left, TimeSpan? right) =>
        left is null || right < left ? right : left;
}
