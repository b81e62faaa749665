using ActorOrchestrator.Keys.Snapshots;
using ActorOrchestrator.Reactors.Reactor;
using ActorOrchestrator.Runtime;

namespace ActorOrchestrator.Reactors.State;

/// <summary>Starts a tick whenever <see cref="TickGate"/> allows one, and ends it.</summary>
internal sealed class Ticker(
    ICarrier carrier, StateSpec spec, Feed feed, TxnLink txn, OpenGroups groups, TickInbox inbox, TroubleList troubles)
{
    private readonly TreeContext _tree = spec.Tree;
    private readonly Deadline<TickDue> _due = new(carrier);

    public IPeer Reactor { get; set; } = null!;

    public TickSchedule Schedule { get; } = new(spec.Tree.Options);

    /// <summary>The tick that the reactor is in; null if it is in none.</summary>
    public ReactorProtocol.Tick? Current { get; private set; }

    /// <summary>Why no tick starts.</summary>
    public TickDecision Decision { get; private set; }

    /// <summary>Since when the reason has been the same.</summary>
    public TimeSpan DecidedAt { get; private set; }

    /// <summary>Why a tick is due now.</summary>
    public TickReasons Reasons => Schedule.Reasons(_tree.Now, feed.State.HasChanges, inbox.HasInputs);

    public TickDecision Decide() => TickGate.Decide(new TickFacts
    {
        Now = _tree.Now,
        IsFenced = !spec.Permit.Gate.IsOpen,
        IsFinished = Schedule.IsOver,
        IsLoaded = feed.IsLoaded,
        IsResyncing = feed.IsListing,
        IsTicking = Current is not null,
        Pending = groups.Count,
        Barrier = txn.Barrier,
        Revision = feed.State.Revision,
        IsPaused = Schedule.IsPaused,
        FaultUntil = Schedule.FaultUntil,
        IsRequested = Schedule.IsRequested || Schedule.HasBacklog,
        Reasons = Reasons,
        DueAt = Schedule.DueAt(feed.State.NextDrop),
        RateAt = Schedule.RateAt,
    });

    /// <summary>Starts a tick, or sets a reminder for the time at which one may start.</summary>
    public void TickIfDue()
    {
        TickDecision decision = Decide();
        DecidedAt = decision.Reason == Decision.Reason ? DecidedAt : _tree.Now;
        Decision = decision;
        if (decision.MayTick)
        {
            Start();
            Decision = Decide();
        }
        else if (decision.Until is { } until)
        {
            TimeSpan now = _tree.Now;
            _due.Set(now, until - now);
        }
    }

    // Whether a tick is due is asked after every message anyway.
    public void OnTickDue() => _ = _due.IsReached(_tree.Now);

    public void Succeed(TimeSpan? requeueAfter, bool hasBacklog = false)
    {
        End();
        Schedule.Succeed(_tree.Now, requeueAfter, hasBacklog);
    }

    /// <summary>The tick has decided nothing: the next one is told what this one was.</summary>
    public void Fail(string code, string reason, bool threw)
    {
        feed.State.PutBack(Current!.Snapshot);
        inbox.PutBack(Current.Context, threw);
        End();
        Schedule.Fail(_tree.Now);
        if (Schedule.Faults >= Limits.FaultsTold)
        {
            troubles.Set(TroubleSource.Tick, Schedule.FaultsSince, code, reason);
        }

        ReactorFault reaction = _tree.Options.Advanced.ReactorFault;
        if (Schedule.Faults == _tree.Options.Advanced.ReactorFaultsMax
            && (reaction, _tree.Scope) is (ReactorFault.StopTree, _) or (ReactorFault.Resign, ReactorScope.Owner))
        {
            carrier.TellParent(new StateProtocol.ReactorGivenUp(reaction, code, reason));
        }
    }

    private void Start()
    {
        TickReasons reasons = Reasons;
        Schedule.Start(_tree.Now);
        var (context, causes) = inbox.Take(new TickContext(Schedule.Ticks, reasons, _tree.Time.GetUtcNow())
        {
            Fence = spec.Permit.Fence,
            Elapsed = _tree.Now,
            Draining = Schedule.IsDraining,
        });
        Current = new ReactorProtocol.Tick(feed.State.TakeSnapshot(), context, causes);
        ReportHold(Current.Snapshot);
        carrier.Send(Reactor, Current);
    }

    private void ReportHold(Snapshot snapshot)
    {
        if (_tree.Options.RestoreGuard?.IsHeld(snapshot) is not true)
        {
            troubles.Clear(TroubleSource.Restore);
        }
        else if (troubles.StartOf(TroubleSource.Restore) is null)
        {
            troubles.Set(TroubleSource.Restore, _tree.Now, RestoreGuard.Code, RestoreGuard.Reason);
            _tree.Telemetry.HeldAfterRestore(RestoreGuard.Code);
        }
    }

    private void End()
    {
        troubles.Clear(TroubleSource.Tick);
        feed.QuarantineMalformed(Current!.Snapshot);
        Current = null;
    }

    public sealed record TickDue : IInnerMessage;
}
