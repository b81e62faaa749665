using ActorOrchestrator.Reactors.Commands;
using ActorOrchestrator.Reactors.Reactor;
using ActorOrchestrator.Reactors.Txn;
using ActorOrchestrator.Runtime;
using static ActorOrchestrator.OrchestratorProtocol;

namespace ActorOrchestrator.Reactors.State;

/// <summary>Keeps the snapshot of a tree, and decides when its reactor ticks and on what its groups are evaluated.
/// </summary>
/// <remarks>
/// <para><b>States.</b> Loading, then ready. It routes messages to its parts; each knows only those before it.</para>
/// <para><b>Pure parts.</b> <see cref="EtcdState"/>, <see cref="TickGate"/>, <see cref="TickSchedule"/>.</para>
/// <para><b>Failure.</b> A bad value, group or tick is quarantined and reported, and stops nothing else (L11).</para>
/// </remarks>
internal sealed class StateLoop : Loop
{
    // One message may bring a million keys for the views. A short TickBudget must not make that a hang.
    private static readonly TimeSpan MinBudget = TimeSpan.FromSeconds(30);

    private readonly TimeSpan _budget;
    private readonly ICarrier _carrier;
    private readonly TreeContext _tree;
    private readonly TickInbox _inbox = new();
    private readonly TreeReporter _reporter;
    private readonly Feed _feed;
    private readonly TxnLink _txn;
    private readonly OpenGroups _groups;
    private readonly Ticker _ticker;
    private readonly Submissions _submissions;
    private readonly Turns _turns;
    private readonly OrderQueue _orders;
    private readonly SnapshotReaders _readers;
    private readonly TreeInspector _inspector;
    private bool _isResigning;

    public StateLoop(ICarrier carrier, StateSpec spec)
    {
        (_carrier, _tree) = (carrier, spec.Tree);
        _budget = _tree.Options.Advanced.TickBudget > MinBudget ? _tree.Options.Advanced.TickBudget : MinBudget;
        _reporter = new TreeReporter(carrier, _tree, spec.Root, spec.HasListeners);
        _feed = new Feed(carrier, _tree, new EtcdState(spec.Form, _tree.Time), _reporter);
        _txn = new TxnLink(carrier, _tree, _feed, _reporter.Troubles);
        _groups = new OpenGroups(carrier, spec, _txn, _feed.BadGroups, _inbox, _reporter);
        _ticker = new Ticker(carrier, spec, _feed, _txn, _groups, _inbox, _reporter.Troubles);
        _submissions = new Submissions(carrier, spec, _feed, _groups, _ticker);
        _turns = new Turns(carrier, _tree, _submissions);
        _orders = new OrderQueue(_tree, _feed, _submissions, _turns, spec.Permit.Lease, _inbox);
        _readers = new SnapshotReaders(carrier, _tree, _feed);
        _inspector = new TreeInspector(spec, _feed, _groups, _ticker, _reporter.Troubles);
    }

    private TickSchedule Schedule => _ticker.Schedule;

    public override bool Handle(object message, IPeer sender)
    {
        using Watchdog.Call call = _tree.Watchdog.Enter("a view or codec", _budget);
        bool isKnown = _feed.Handle(message, sender) || HandleWork(message, sender)
            || _readers.Handle(message, sender) || HandleCommand(message, sender);
        _orders.SubmitAll();
        Advance();
        _inspector.UpdateMetrics();
        return isKnown;
    }

    /// <summary>Answers all who still wait.</summary>
    public override void End()
    {
        _inspector.RemoveMetrics();
        _reporter.Summarize();
        _turns.Refuse();
        _groups.End();
        _submissions.Refuse();
        _feed.End();
        _readers.End();
    }

    /// <summary>Does whatever the last message has made possible. Nothing is polled.</summary>
    private void Advance()
    {
        if (_feed.State.NextDrop <= _tree.Now)
        {
            _feed.State.DropMembers();
        }

        // A tick that is running has the last groups of a leader that resigns.
        if (Schedule.IsOver && _ticker.Current is null && (_groups.Count == 0 || _isResigning))
        {
            _txn.Finish();
        }

        _readers.Serve();
        _txn.Serve();
        _submissions.ReleaseIfNoTickComes();
        _ticker.TickIfDue();
    }

    private bool HandleWork(object message, IPeer sender)
    {
        switch (message)
        {
            case StateProtocol.Connect others:
                (_feed.Watcher, _ticker.Reactor, _txn.Txn) = others;
                _feed.Members.Watcher = others.MemberWatcher;
                return true;
            case ReactorProtocol.Ticked ticked:
                OnTicked(ticked);
                _submissions.Release();
                return true;
            case ReactorProtocol.TickFaulted faulted:
                _ticker.Fail(faulted.Code, faulted.Reason, threw: true);
                _submissions.Release();
                return true;
            case TxnProtocol.Settled settled:
                _txn.OnSettled(settled.Barrier);
                _groups.OnSettled(settled.Groups);
                return true;
            case TxnProtocol.Troubled troubled:
                _txn.OnTroubled(troubled.What);
                return true;
            case TxnProtocol.AwaitBase wish:
                _txn.Wanted = wish.Wanted;
                return true;
            case Submit submit:
                _turns.Add(submit, sender);
                return true;
            case Resync:
                _feed.Resync(sender);
                return true;
            case StateProtocol.HandOver handOver:
                OnHandOver(handOver.TicksOn);
                return true;
            case TxnProtocol.GiveUp giveUp:
                Schedule.IsOver = true;
                _submissions.Refuse();
                _txn.GiveUp(giveUp);
                return true;
            case TxnProtocol.Closed:
                _carrier.TellParent(new StateProtocol.Done(_groups.Report));
                return true;
            case Turns.TurnOver:
                _turns.OnTurnOver();
                return true;
            case Ticker.TickDue:
                _ticker.OnTickDue();
                return true;
            case TxnLink.ChaseDue:
                _txn.Chase();
                return true;
            case TreeReporter.SummaryDue:
                _reporter.Summarize();
                return true;
            default:
                return false;
        }
    }

    private bool HandleCommand(object message, IPeer sender)
    {
        ILocalMessage? answer = message switch
        {
            StateProtocol.GetTreeStatus => _inspector.Status(),
            Explain => _inspector.Explain(),
            TickNow or SendInput when Schedule.IsOver => Refusals.Draining,
            TickNow now => OnTickNow(now),
            SendInput input => _inbox.IsFull ? Refusals.QueueFull : OnInput(input),
            PauseTicks => new Paused(Already: !Schedule.Pause(true)),
            ResumeTicks => new Resumed(Already: !Schedule.Pause(false)),
            GetQuarantine => _inspector.Quarantine(),
            ReleaseQuarantine release => new Released(_feed.Release(release.What)),
            _ => null,
        };
        if (answer is not null)
        {
            _carrier.Send(sender, answer);
        }

        return answer is not null;
    }

    private void OnTicked(ReactorProtocol.Ticked ticked)
    {
        _tree.Telemetry.Ticked(ticked.Result, ticked.Took);

        // A reactor that is told that the process stops, and wants nothing, has nothing to hand over.
        bool isDone = ticked.Draining
            && ticked.Result is TickResult.Continue { Groups.IsEmpty: true, Effects.IsEmpty: true, RequeueAfter: null };
        switch (isDone ? TickResult.Finish() : ticked.Result)
        {
            case TickResult.Continue go:
                _ticker.Succeed(go.RequeueAfter, go.HasBacklog);
                _reporter.TickReturned(go.Groups.Length);
                _groups.Take(new Origin(null, go.Effects), go.Groups, ticked.Trace);
                break;
            case TickResult.Finished last:
                _ticker.Succeed(null);
                Schedule.IsOver = true;
                _carrier.TellParent(new StateProtocol.LastGroups());
                _submissions.OnFinished();
                _reporter.TickReturned(last.Groups.Length);
                _groups.Take(new Origin(null, []), last.Groups, ticked.Trace);
                break;
            case TickResult.Faulted faulted:
                _ticker.Fail(faulted.Code, faulted.Reason, threw: false);
                break;
            default:
                throw new InvalidOperationException($"Unknown tick result {ticked.Result}.");
        }
    }

    private void OnHandOver(bool ticksOn)
    {
        Schedule.IsDraining = true;
        if (!ticksOn)
        {
            _turns.Release();
            _submissions.Release();
            Schedule.IsOver = _isResigning = true;
        }
    }

    private ITickReply OnTickNow(TickNow now)
    {
        Schedule.IsRequested = true;
        _inbox.AddCause(now.Trace);
        Advance();
        return _ticker.Current is { } tick && !Schedule.IsRequested
            ? new TickStarted(Schedule.Ticks, tick.Snapshot.Revision)
            : new TickDeferred(_inspector.WaitsFor);
    }

    private InputAccepted OnInput(SendInput input)
    {
        _inbox.AddInput(input.Payload);
        _inbox.AddCause(input.Trace);
        return new InputAccepted();
    }
}
