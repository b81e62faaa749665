using ActorOrchestrator.Campaign;
using ActorOrchestrator.Context;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Reactors.Tree;
using ActorOrchestrator.Runtime;
using static ActorOrchestrator.OrchestratorProtocol;

namespace ActorOrchestrator.Hosting.Root;

/// <summary>E16: ends the work of a member for good. First the leadership, the trees and the jobs, then the
/// session.</summary>
internal sealed class Shutdown(
    ICarrier carrier, OrchestratorSetting setting, RootState state, Sessions sessions, Trees trees, Candidacy candidacy,
    Listeners listeners)
{
    private readonly List<IPeer> _askers = [];

    // The trees that hand over, each with whether it was given any time for that.
    private readonly Dictionary<TreeSlot, bool> _handing = [];
    private bool _isCutOff;

    /// <summary>How long the drain may take, once it has begun.</summary>
    public TimeSpan Timeout { get; private set; }

    private bool IsDraining => state.Phase is OrchestratorPhase.Draining;

    private IDrainReply Outcome => _isCutOff ? new DrainTimedOut(trees.Report) : new Drained(trees.Report);

    /// <returns>False if the message is not about draining.</returns>
    public bool Handle(object message, IPeer sender)
    {
        switch (message)
        {
            case Drain when state.Phase is OrchestratorPhase.Stopped:
                carrier.Send(sender, Outcome);
                return true;
            case Drain drain:
                _askers.Add(sender);
                OnDrain(drain);
                return true;
            case TreesLate when IsDraining:
                GiveUp();
                return true;
            case CampaignProtocol.SessionClosed when IsDraining && sessions.IsMember(sender):
            case SessionLate when IsDraining:
                Complete();
                return true;
            default:
                return message is TreesLate or SessionLate or CampaignProtocol.SessionClosed;
        }
    }

    /// <summary>Called whenever something has ended that a drain waits for.</summary>
    public void Continue()
    {
        if (!IsDraining)
        {
            return;
        }

        NoteEndedTrees();
        int left = trees.Live.Count() + (state is { HasJobs: true, IsOutOfTime: false } ? 1 : 0);
        listeners.Publish(new OrchestratorEvent.DrainProgressed(left));
        if (left > 0 || state is { IsResigning: true, IsOutOfTime: false })
        {
            return;
        }

        candidacy.StopCampaign();
        if (sessions.Close())
        {
            carrier.Remind<SessionLate>(Limits.StopTimeout);
        }
        else
        {
            Complete();
        }
    }

    public void OnJobsEnded(bool isOrderly)
    {
        _isCutOff |= !isOrderly;
        if (!state.IsOutOfTime)
        {
            Continue();
        }
    }

    public void End() => carrier.AnswerAll(_askers, new DrainTimedOut(trees.Report));

    private void OnDrain(Drain drain)
    {
        if (!IsDraining)
        {
            TimeSpan timeout = drain.Timeout ?? setting.Options.DrainTimeout;
            TimeSpan resign = setting.Options.Advanced.ResignDrain;
            Timeout = timeout;
            state.Phase = OrchestratorPhase.Draining;
            candidacy.BeginResign();
            foreach (TreeSlot slot in trees.Live)
            {
                // A member's reactor hands over by itself, tick by tick.
                trees.End(slot, new TreeProtocol.Finish(timeout, TicksOn: true));
                _handing[slot] = (slot.Scope is ReactorScope.Owner ? resign : timeout) > TimeSpan.Zero;
            }

            TimeSpan longest = drain.Timeout is null && resign > timeout ? resign : timeout;
            carrier.Remind<TreesLate>(longest + Limits.StopTimeout);
        }

        if (drain.Force)
        {
            GiveUp();
        }
        else
        {
            Continue();
        }
    }

    // Only the tree knows whether its time ran out: its timer may fire a little before the clock shows the deadline.
    private void NoteEndedTrees()
    {
        foreach ((TreeSlot slot, bool hadTime) in _handing.Where(one => one.Key.Tree is null).ToList())
        {
            _isCutOff |= (hadTime && !slot.HasHandedOver)
                || (state.Session is null && slot.Scope is not ReactorScope.Unfenced);
            _handing.Remove(slot);
        }
    }

    private void GiveUp()
    {
        state.IsOutOfTime = true;
        foreach (TreeSlot slot in trees.Live)
        {
            trees.Drop(slot);
        }

        candidacy.ContinueResign();
        Continue();
    }

    private void Complete()
    {
        state.Phase = OrchestratorPhase.Stopped;
        _isCutOff |= state.IsOutOfTime || state.Hung.Count > 0 || setting.Board.IsBusy(static () => { });
        if (!_isCutOff)
        {
            setting.Telemetry.Drained(trees.Report);
        }

        sessions.DropMember();
        candidacy.EndResign(TenureEnd.SessionLost);
        carrier.AnswerAll(_askers, Outcome);
    }

    private sealed record TreesLate : IInnerMessage;

    private sealed record SessionLate : IInnerMessage;
}
