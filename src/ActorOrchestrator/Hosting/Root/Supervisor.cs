using ActorOrchestrator.Context;
using ActorOrchestrator.Reactors.Tree;
using ActorOrchestrator.Reactors.Txn;
using ActorOrchestrator.Runtime;
using static ActorOrchestrator.Reactors.Tree.TreeProtocol;

namespace ActorOrchestrator.Hosting.Root;

/// <summary>Decides what follows when a tree ends, fails, hangs or is fenced: a new tree, another leader, or a new
/// session.</summary>
internal sealed class Supervisor(
    ICarrier carrier, OrchestratorSetting setting, RootState state, Sessions sessions, Trees trees, Candidacy candidacy,
    Shutdown shutdown, Listeners listeners)
{
    /// <returns>False if the message is not a tree's, and no child has ended.</returns>
    public bool Handle(object message, IPeer sender)
    {
        switch (message)
        {
            case Happened happened:
                OnHappened(happened.Events);
                return true;
            case TreeReady ready when trees.Find(ready.Reactor) is { } slot:
                (slot.IsReady, slot.Failure) = (true, null);
                listeners.Publish(new OrchestratorEvent.TreeReady(ready.Reactor, ready.Revision));
                return true;
            case TreeFinished finished when trees.Find(sender) is { } slot:
                OnTreeFinished(slot, finished);
                return true;
            case TreeFailed failed when trees.Find(sender) is { } slot:
                OnTreeFailed(slot, failed);
                return true;
            case TreeHung hung:
                OnHung(trees.Find(hung.Reactor)!, hung.Reason);
                return true;
            case HangOver over:
                OnHangOver(trees.Find(over.Reactor)!);
                return true;
            case Fenced when trees.Find(sender) is { Scope: ReactorScope.Unfenced } slot:
                // Its lease says nothing about the member's. A tree that is ending has had its lease replaced.
                if (!slot.IsEnding)
                {
                    sessions.OnStandaloneFailed();
                    trees.Plan();
                }

                return true;
            case Fenced { Loss: FenceLoss.KeyGone }:
                // The watch of the lost key tells the same in a moment. If not, the session is of no use.
                carrier.Remind<GraceOver>(Limits.FencedGrace);
                return true;
            case Fenced:
            case GraceOver when state is { Tenure.Gate.IsOpen: false } or { Session.Gate.IsOpen: false }:
                EndIncarnation();
                return true;
            case ChildEnded ended when !listeners.OnEnded(ended.Child):
                OnCrashed(ended.Child, ended.Cause?.Message ?? "its actor has stopped");
                return true;
            default:
                return message is TreeFinished or TreeFailed or GraceOver or ChildEnded;
        }
    }

    /// <summary>Ends all that depends on the session, and opens another one.</summary>
    public void EndIncarnation()
    {
        candidacy.StopCampaign();
        sessions.DropMember();
        candidacy.OnSessionOver();
        trees.Plan();
        state.Phase = state.IsLeaving ? state.Phase : OrchestratorPhase.Restarting;
        shutdown.Continue();
        sessions.OpenMember();
    }

    private void OnHappened(ImmutableArray<OrchestratorEvent> events)
    {
        foreach (OrchestratorEvent one in events)
        {
            if (one is OrchestratorEvent.TreeRestarted restarted)
            {
                TreeSlot slot = trees.Find(restarted.Reactor)!;
                slot.Restarts++;
                slot.IsReady = false;
            }

            listeners.Forward(one);
        }
    }

    private void OnTreeFinished(TreeSlot slot, TreeFinished finished)
    {
        trees.OnFinished(slot, finished);
        listeners.Publish(new OrchestratorEvent.TreeFinished(slot.Name, finished.Report));
        if (finished.ByReactor)
        {
            slot.OffBecause =
                slot.Reactor.Options.Advanced.OnFinished is OnFinished.Stop ? "the reactor has finished" : null;
            slot.NotBefore = setting.Now + Limits.RebuildFirst;
            if (slot.Scope is ReactorScope.Owner && state.Tenure is not null)
            {
                candidacy.BeginResign();
            }
        }

        candidacy.ContinueResign();
        shutdown.Continue();
        trees.Plan();
    }

    private void OnTreeFailed(TreeSlot slot, TreeFailed failed)
    {
        // A reactor that throws is no reason to keep work away from the rest of the process.
        NoteFailure(slot, failed.Code, failed.Reason, isFatal: failed.What is not TreeEnd.Resign);
        switch (failed.What, slot.Scope)
        {
            case (TreeEnd.StayOff, _):
                slot.OffBecause = $"{failed.Code}: {failed.Reason}";
                trees.Plan();
                break;
            case (TreeEnd.Resign or TreeEnd.Denied, ReactorScope.Owner):
                candidacy.StepBack();
                break;
            case (TreeEnd.Restart, ReactorScope.Owner):
                trees.Drop(slot);
                candidacy.StepBack();
                shutdown.Continue();
                break;
            case (_, ReactorScope.Unfenced):
                trees.Drop(slot);
                slot.NotBefore = setting.Now + Limits.RebuildLast;
                shutdown.Continue();
                trees.Plan();
                break;
            default:
                trees.Drop(slot);
                EndIncarnation();
                break;
        }
    }

    /// <summary>Gives the work to others without waiting for the tree. That is safe since its gate is closed: whatever
    /// the code does when it returns, nothing of it is committed.</summary>
    private void OnHung(TreeSlot slot, string reason)
    {
        state.Hung[slot] = (reason, setting.Now);
        slot.Failure = (new Trouble("AO-REA-2503", reason, IsFatal: true, TimeSpan.Zero), setting.Now);
        if (slot.Tree is not null)
        {
            trees.Drop(slot);
        }

        switch (slot.Scope)
        {
            case ReactorScope.Owner:
                candidacy.Withdraw();
                shutdown.Continue();
                break;
            case ReactorScope.Member:
                EndIncarnation();
                break;
            default:
                sessions.OnStandaloneFailed();
                trees.Plan();
                shutdown.Continue();
                break;
        }

        if (!slot.Watchdog!.IsBusy(() => carrier.Send(carrier.Self, new HangOver(slot.Name))))
        {
            OnHangOver(slot);
        }
    }

    private void OnHangOver(TreeSlot slot)
    {
        state.Hung.Remove(slot);
        slot.Failure = null;
        sessions.OpenMember();
        if (slot.Scope is ReactorScope.Owner)
        {
            candidacy.Join();
        }

        trees.Plan();
    }

    private void OnCrashed(IPeer child, string reason)
    {
        if (trees.Find(child) is { } slot)
        {
            (slot.Tree, slot.NotBefore) = (null, setting.Now + Limits.RebuildLast);
            NoteFailure(slot, "AO-TRE-2702", reason, isFatal: true);
            if (slot.Scope is ReactorScope.Owner)
            {
                candidacy.ContinueResign();
            }

            shutdown.Continue();
            trees.Plan();
        }
        else if (sessions.IsStandalone(child))
        {
            setting.Telemetry.SessionLost("AO-SES-1501", reason);
            sessions.OnStandaloneFailed();
            trees.Plan();
        }
        else if (sessions.IsMember(child) || candidacy.IsCampaign(child))
        {
            setting.Telemetry.SessionLost("AO-SES-1501", reason);
            EndIncarnation();
        }
    }

    private void NoteFailure(TreeSlot slot, string code, string reason, bool isFatal)
    {
        slot.Failure = (new Trouble(code, reason, isFatal, TimeSpan.Zero), setting.Now);
        setting.Telemetry.TreeGivenUp(slot.Name, code, reason);
    }

    private sealed record HangOver(string Reactor) : IInnerMessage;

    private sealed record GraceOver : IInnerMessage;
}
