using System.Globalization;
using ActorOrchestrator.Api.Keys;
using ActorOrchestrator.Deciding.Campaign;
using ActorOrchestrator.Running.Loops;
using ActorOrchestrator.Running.Protocols;
using ActorOrchestrator.Running.Tree;
using static ActorOrchestrator.Running.Protocols.CampaignProtocol;
using static ActorOrchestrator.Running.Protocols.TreeProtocol;

namespace ActorOrchestrator.Running.Root;

/// <content>Trees: which are wanted, and what becomes of them.</content>
internal sealed partial class OrchestratorLoop
{
    private FinishReport _report = FinishReport.None;
    private bool _isSchemaRight;

    private bool HandleTree(object message, IPeer sender)
    {
        switch (message)
        {
            case TreeReady ready:
                SlotOf(ready.Reactor).IsReady = true;
                SlotOf(ready.Reactor).Failure = null;
                Happened(new OrchestratorEvent.TreeReady(ready.Reactor, ready.Revision));
                return true;
            case TreeFinished finished:
                OnTreeFinished(finished, sender);
                return true;
            case TreeFailed failed:
                OnFailed(failed, sender);
                return true;
            case Fenced fenced:
                OnFenced(fenced.Code);
                return true;
            case Happened happened:
                foreach (OrchestratorEvent one in happened.Events)
                {
                    CountRestart(one);
                    Publish(one);
                }

                return true;
            case ChildEnded ended:
                OnChildEnded(ended);
                return true;
            default:
                return false;
        }
    }

    /// <summary>Starts what is wanted and ends what is not. Called whenever something has changed.</summary>
    private void Plan()
    {
        var facts = new TreeFacts(
            _session is not null, _standalone is not null, _leading is not null && !_isResigning, _isSchemaRight,
            _phase is OrchestratorPhase.Draining or OrchestratorPhase.Stopped);
        foreach (TreeSlot slot in _slots)
        {
            bool isWanted = slot.OffBecause is null && TreePlan.IsWanted(slot.Scope, facts);
            if (isWanted && slot.Tree is null && slot.NotBefore > Now)
            {
                _carrier.Remind(NewPlan, slot.NotBefore - Now, new Woken(NewPlan));
            }
            else if (isWanted && slot.Tree is null)
            {
                StartTree(slot);
            }
            else if (!isWanted && slot is { Tree: { } tree, IsEnding: false } && !facts.IsDraining && !_isResigning)
            {
                slot.IsEnding = true;
                tree.Tell(new Stop("AO-TXN-3007"), _carrier.Self);
            }
        }
    }

    private void StartTree(TreeSlot slot)
    {
        SessionStarted session = slot.Scope is ReactorScope.Standalone ? _standalone! : _session!;
        (FenceToken? fence, FenceGate gate) = slot.Scope is ReactorScope.Owner
            ? (_leading!.Token, _leading.Gate)
            : (session.Member, session.Gate);
        OrchestratorOptions options = _setting.Options;
        var tree = new TreeSetting
        {
            Reactor = slot.Name,
            Scope = slot.Scope,
            Options = slot.Reactor.Options,
            Prefix = slot.Reactor.Prefix,
            Reserved = new ReservedKeys(
                slot.Reactor.Prefix, options.ReservedPath, slot.Reactor.Options.ShardSegments),
            Id = (++slot.Made).ToString(CultureInfo.InvariantCulture),
            MemberId = _setting.MemberId,
            Incarnation = session.Incarnation,
            Fence = fence,
            Gate = gate,
            Lease = session.Session.LeaseId,
            Etcd = _setting.Etcd,
            Time = _setting.Time,
            Random = new Random(_random.Next()),
            Telemetry = _setting.Telemetry.Of(slot.Name),
            NewReactor = () => _setting.Reactors.Make(slot.Reactor),
            Views = slot.Reactor.Views,
            Schemas = slot.Reactor.Schemas,
            Election = KeyPrefix.Own(_setting.ElectionName),
            Members = KeyPrefix.Own(_setting.MembersPath),
            MemberCodec = options.MemberCodec,
            MemberGrace = _setting.MemberGrace,
            RequestTimeout = options.RequestTimeout,
            TxnTimeout = options.TxnTimeout,
            FinishTimeout = options.FinishTimeout,
            Root = _carrier.Self,
        };
        slot.IsEnding = slot.IsReady = false;
        string name = string.Create(CultureInfo.InvariantCulture, $"tree-{IdText.Escape(slot.Name)}-{slot.Made}");
        slot.Tree = _carrier.Start(name, new TreeSpec(tree));
    }

    private void OnTreeFinished(TreeFinished finished, IPeer sender)
    {
        TreeSlot slot = SlotOf(finished.Reactor);
        if (!sender.Equals(slot.Tree))
        {
            return;
        }

        _carrier.Stop(sender);
        slot.Tree = null;
        _report = _report.And(finished.Report);
        Happened(new OrchestratorEvent.TreeFinished(slot.Name, finished.Report));
        if (finished.ByReactor)
        {
            slot.OffBecause = slot.Reactor.Options.OnFinished is OnFinished.Stop ? "the reactor has finished" : null;
            slot.NotBefore = Now + Limits.RebuildFirst;
            if (slot.Scope is ReactorScope.Owner && _leading is not null)
            {
                BeginResign();
            }
        }

        GoOnResigning();
        GoOnDraining();
        Plan();
    }

    private void OnFailed(TreeFailed failed, IPeer sender)
    {
        TreeSlot slot = SlotOf(failed.Reactor);
        if (!sender.Equals(slot.Tree))
        {
            return;
        }

        _setting.Telemetry.TreeGivenUp(failed.Reactor, failed.Code, failed.Reason);

        // A reactor that throws is no reason to send the rest of the process no work.
        bool isFatal = failed.What is not TreeEnd.Resign;
        slot.Failure = (new Trouble(failed.Code, failed.Reason, isFatal, TimeSpan.Zero), Now);
        switch (failed.What)
        {
            case TreeEnd.StayOff:
                slot.OffBecause = $"{failed.Code}: {failed.Reason}";
                Plan();
                break;
            case TreeEnd.Resign or TreeEnd.Denied when slot.Scope is ReactorScope.Owner:
                CoolDown();
                BeginResign();
                break;
            case TreeEnd.Restart when slot.Scope is ReactorScope.Owner:
                DropTree(slot);
                CoolDown();
                BeginResign();
                break;
            default:
                DropTree(slot);
                if (slot.Scope is ReactorScope.Standalone)
                {
                    slot.NotBefore = Now + Limits.RebuildLast;
                    Plan();
                }
                else
                {
                    EndIncarnation();
                }

                break;
        }
    }

    private void DropTree(TreeSlot slot)
    {
        _carrier.Stop(slot.Tree!);
        slot.Tree = null;
    }

    private void OnFenced(string code)
    {
        if (code is not "AO-TXN-3007")
        {
            // The lease is gone, or somebody else writes in our name: no transaction of this session passes any more.
            EndIncarnation();
            return;
        }

        // The watch of the lost key tells the same in a moment. If not, the session is of no use.
        _carrier.Remind(code, Limits.FencedGrace, new Woken(code));
    }

    private void OnChildEnded(ChildEnded ended)
    {
        if (OnShellEnded(ended.Child))
        {
            return;
        }

        if (_slots.FirstOrDefault(slot => ended.Child.Equals(slot.Tree)) is { } slot)
        {
            slot.Tree = null;
            slot.NotBefore = Now + Limits.RebuildLast;
            string reason = ended.Cause?.Message ?? "its actor has stopped";
            slot.Failure = (new Trouble("AO-TRE-2702", reason, IsFatal: true, TimeSpan.Zero), Now);
            _setting.Telemetry.TreeGivenUp(slot.Name, "AO-TRE-2702", reason);
            GoOnDraining();
            Plan();
        }
        else if (ended.Child.Equals(_sessionLoop) || ended.Child.Equals(_campaign))
        {
            _setting.Telemetry.SessionLost("AO-SES-1501", ended.Cause?.Message ?? "its actor has stopped");
            EndIncarnation();
        }
    }

    private void CountRestart(OrchestratorEvent happened)
    {
        if (happened is OrchestratorEvent.TreeRestarted restarted)
        {
            SlotOf(restarted.Reactor).Restarts++;
        }
    }

    private TreeSlot SlotOf(string reactor) =>
        _slots.First(slot => slot.Name.Equals(reactor, StringComparison.Ordinal));
}
