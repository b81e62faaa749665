using ActorOrchestrator.Reactors.Commands;
using ActorOrchestrator.Reactors.State;
using ActorOrchestrator.Reactors.Txn;
using ActorOrchestrator.Reactors.Watcher;
using ActorOrchestrator.Runtime;
using static ActorOrchestrator.Reactors.Tree.TreeProtocol;

namespace ActorOrchestrator.Reactors.Tree;

/// <summary>Parent of the four that serve one reactor: they begin together and end together.</summary>
/// <remarks>
/// <para><b>States.</b> Starting, ready, finishing, finished; failed, while it waits before the four are built
/// anew.</para>
/// <para><b>Pure part.</b> <see cref="TreeBackoff"/>.</para>
/// <para>
/// <b>Failure.</b> When one of the four throws, all end: what one of them knows, the others have concluded from. New
/// ones begin with a new list under the same gate. Who fails too often is reported, and not built anew.
/// </para>
/// </remarks>
internal sealed class TreeLoop(ICarrier carrier, TreeContext tree, TreeSpec parts) : Loop
{
    private readonly TreeBackoff _backoff = new();
    private readonly Dictionary<IPeer, string> _children = [];
    private IPeer? _state;
    private Exception? _cause;
    private string _culprit = "tree";
    private TreePhase _phase = TreePhase.Starting;
    private int _builds;
    private bool _byReactor;
    private bool _isOutOfTime;
    private bool _waitsForDisposal;
    private FinishReport _report = FinishReport.None;

    public override bool ChildrenEndTogether => true;

    private string Cause => _cause?.Message ?? "its actors were stopped";

    public override void Begin() => Build();

    public override bool Handle(object message, IPeer sender)
    {
        switch (message)
        {
            case StateProtocol.Loaded loaded:
                _phase = _phase is TreePhase.Starting ? TreePhase.Ready : _phase;
                tree.Telemetry.TreeReady(loaded.Revision);
                carrier.Parent.Tell(new TreeReady(tree.Reactor, loaded.Revision), carrier.Self);
                return true;
            case StateProtocol.LastGroups:
                // The last groups are committed through anything, but not for ever.
                _byReactor = _phase is not TreePhase.Finishing;
                _phase = TreePhase.Finishing;
                carrier.Remind<GiveUpDue>(parts.FinishTimeout);
                return true;
            case StateProtocol.Done done:
                OnDone(done.Report);
                return true;
            case StateProtocol.ReactorGivenUp up:
                TreeEnd end = up.What is ReactorFault.Resign ? TreeEnd.Resign : TreeEnd.StayOff;
                carrier.Parent.Tell(new TreeFailed(tree.Reactor, up.Code, up.Reason, end), carrier.Self);
                return true;
            case Fenced or TreeFailed:
                carrier.Parent.Tell((IInnerMessage)message, carrier.Self);
                return true;
            case ChildEnded ended:
                OnChildEnded(ended);
                return true;
            case RebuildDue or GiveUpDue or StopDue:
                OnReminder(message);
                return true;
            case Finish or Stop when _state is null:
                _phase = TreePhase.Finished;
                ContinueAfterChildren();
                return true;
            case ReactorDisposed:
                _waitsForDisposal = false;
                ContinueAfterChildren();
                return true;
            case Finish finish:
                OnFinish(finish);
                return true;
            case Stop stop:
                OnStop(stop.Code);
                return true;
            case ILocalMessage other:
                Pass(other, sender);
                return true;
            default:
                return false;
        }
    }

    private void Build()
    {
        _cause = null;
        _phase = TreePhase.Starting;
        _state = Start("state", parts.State);
        IPeer txn = Start("txn", parts.Txn(_state, ++_builds));
        IPeer reactor = Start("reactor", parts.Reactor);
        IPeer watcher = Start("watcher", parts.Watcher(_state));
        IPeer? members = parts.MemberWatcher is { } make ? Start("members", make(_state)) : null;

        // The state must know the others before etcd's first answer can reach it.
        _state.Tell(new StateProtocol.Connect(watcher, reactor, txn) { MemberWatcher = members }, carrier.Self);
        watcher.Tell(new WatcherProtocol.Start(), carrier.Self);

        IPeer Start(string name, LoopSpec spec)
        {
            IPeer child = carrier.Start(name, spec);
            _children.Add(child, name);
            return child;
        }
    }

    /// <summary>What the four cannot answer now is answered for them.</summary>
    private void Pass(ILocalMessage message, IPeer sender)
    {
        if (_state is { } state)
        {
            state.Tell(message, sender);
        }
        else if (message is StateProtocol.GetTreeStatus)
        {
            sender.Tell(
                new TreeStatus(tree.Reactor, tree.Scope, _phase)
                {
                    Troubles = _phase is TreePhase.Finishing or TreePhase.Finished
                        ? []
                        : [new Trouble("AO-TRE-2701", Cause, IsFatal: true, TimeSpan.Zero)],
                },
                carrier.Self);
        }
        else if (message is not StateProtocol.WantSnapshot) // The root asks again when the tree is ready.
        {
            sender.Tell(Refusals.NotReady, carrier.Self);
        }
    }

    private void OnChildEnded(ChildEnded ended)
    {
        _children.Remove(ended.Child, out string? name);
        if (_cause is null && ended.Cause is { } cause)
        {
            (_cause, _culprit) = (cause, name!);
        }

        _state = null;
        ContinueAfterChildren();
    }

    /// <summary>Reports the end or plans a rebuild, once the children have ended and the reactor is disposed of: no
    /// successor may meet it. If it hangs, the watchdog has the root drop the tree.</summary>
    private void ContinueAfterChildren()
    {
        if (_children.Count > 0 || _waitsForDisposal)
        {
            return;
        }

        _waitsForDisposal = tree.Watchdog.IsBusy(() => carrier.Send(carrier.Self, new ReactorDisposed()));
        if (_waitsForDisposal)
        {
            return;
        }

        if (_phase is TreePhase.Finishing or TreePhase.Finished)
        {
            Report();
            return;
        }

        _phase = TreePhase.Failed;
        string reason = Cause;
        TimeSpan? pause = _cause is StoreChangedException ? null : _backoff.Next(tree.Now);
        if (pause is { } least)
        {
            TimeSpan after = tree.Pauses.Around(least);
            tree.Telemetry.TreeRestarted(_culprit, _cause, after);
            carrier.Parent.Tell(
                new Happened([new OrchestratorEvent.TreeRestarted(tree.Reactor, "AO-TRE-2701", reason)
                {
                    At = tree.Time.GetUtcNow(),
                }]),
                carrier.Self);
            carrier.Remind<RebuildDue>(after);
        }
        else if (_cause is StoreChangedException changed)
        {
            tree.Telemetry.StoreChanged(changed.Code, reason);
            carrier.Parent.Tell(
                new TreeFailed(tree.Reactor, changed.Code, reason, TreeEnd.StoreChanged), carrier.Self);
        }
        else
        {
            tree.Telemetry.TreeFailed(_cause);
            carrier.Parent.Tell(new TreeFailed(tree.Reactor, "AO-TRE-2702", reason, TreeEnd.Restart), carrier.Self);
        }
    }

    private void OnFinish(Finish finish)
    {
        _phase = TreePhase.Finishing;
        carrier.Remind<GiveUpDue>(finish.Deadline);
        _state?.Tell(new StateProtocol.HandOver(finish.TicksOn), carrier.Self);
    }

    private void OnStop(string code)
    {
        // L6: a lost answer is still looked into, but not for ever.
        _phase = TreePhase.Finishing;
        carrier.Remind<StopDue>(Limits.StopTimeout);
        _state?.Tell(new TxnProtocol.GiveUp(code), carrier.Self);
    }

    private void OnDone(FinishReport report)
    {
        if (_phase is TreePhase.Finished)
        {
            return;
        }

        _report = report;
        _phase = TreePhase.Finished;
        StopChildren();
    }

    private void OnReminder(object reminder)
    {
        switch (reminder)
        {
            case RebuildDue when _phase is TreePhase.Failed:
                Build();
                break;
            case GiveUpDue when _phase is TreePhase.Finishing:
                _isOutOfTime = true;
                OnStop("AO-TXN-3016");
                break;
            case StopDue when _phase is TreePhase.Finishing:
                StopChildren();
                break;
        }
    }

    private void StopChildren()
    {
        foreach (IPeer child in _children.Keys)
        {
            carrier.Stop(child);
        }
    }

    private void Report()
    {
        carrier.Forget<GiveUpDue>();
        carrier.Forget<StopDue>();
        carrier.Forget<RebuildDue>();
        tree.Telemetry.TreeFinished(_report);
        bool isCutOff = _isOutOfTime || _phase is not TreePhase.Finished;
        carrier.Parent.Tell(new TreeFinished(tree.Reactor, _report, _byReactor) { IsCutOff = isCutOff }, carrier.Self);
    }

    private sealed record ReactorDisposed : IInnerMessage;

    private sealed record RebuildDue : IInnerMessage;

    private sealed record GiveUpDue : IInnerMessage;

    private sealed record StopDue : IInnerMessage;
}
