using ActorOrchestrator.Reactors.Commands;
using ActorOrchestrator.Reactors.Reactor;
using ActorOrchestrator.Runtime;
using static ActorOrchestrator.OrchestratorProtocol;

namespace ActorOrchestrator.Reactors.State;

/// <summary>Admits groups that do not come from the reactor, in such a way that they cannot starve its ticks.</summary>
/// <remarks>A tick starts only when no group is open. So while a tick waits for nothing but the tree's own commits, new
/// groups are held back until it has run. A tick that has to wait anyway, as for its rate limit, holds nothing back.
/// </remarks>
internal sealed class Submissions(ICarrier carrier, StateSpec spec, Feed feed, OpenGroups groups, Ticker ticker)
{
    private readonly Queue<(Submit Submit, IPeer Asker)> _held = new();
    private int _heldGroups;

    private TickSchedule Schedule => ticker.Schedule;

    private bool TickGoesFirst => ticker.Current is not null || CouldTick(spec.Tree.Now);

    public void Add(Submit submit, IPeer asker)
    {
        if (AnswerAtOnce(submit.Groups) is { } answer)
        {
            carrier.Send(asker, answer);
        }
        else if (_held.Count > 0 || TickGoesFirst)
        {
            _held.Enqueue((submit, asker));
            _heldGroups += submit.Groups.Length;
        }
        else
        {
            Take(submit, asker);
        }
    }

    /// <summary>Lets in what was held back for a tick.</summary>
    public void Release() => Empty(Take);

    /// <summary>The same, if that tick is not coming soon.</summary>
    public void ReleaseIfNoTickComes()
    {
        if (_held.Count > 0 && !TickGoesFirst)
        {
            Release();
        }
    }

    /// <summary>The reactor has finished. In a drain, what came during its last tick may be the position that a job
    /// saves, and no other member could write it: it is released as after any tick.</summary>
    public void OnFinished()
    {
        if (!Schedule.IsDraining)
        {
            Refuse();
        }
    }

    public void Refuse() => Empty((_, asker) => carrier.Send(asker, Refusals.NotOwner));

    private bool CouldTick(TimeSpan now) =>
        !Schedule.IsPaused && !(Schedule.FaultUntil > now)
        && (Schedule.IsRequested || Schedule.HasBacklog
            || (Schedule.RateAt <= now && ticker.Reasons is not TickReasons.None))
        && spec.Permit.Gate.IsOpen;

    private ISubmitReply? AnswerAtOnce(ImmutableArray<PatchGroup> asked) =>
        Schedule.IsOver ? Refusals.Draining
        : !feed.IsLoaded ? Refusals.NotReady
        : asked.IsDefaultOrEmpty ? new Submitted([])
        : asked.Length > Limits.GroupsPerSubmission || groups.Count + _heldGroups + asked.Length > Limits.PendingGroups
            ? Refusals.QueueFull
        : null;

    private void Take(Submit submit, IPeer asker) => groups.Take(new Origin(asker, []), submit.Groups, submit.Trace);

    private void Empty(Action<Submit, IPeer> each)
    {
        _heldGroups = 0;
        while (_held.TryDequeue(out (Submit Submit, IPeer Asker) held))
        {
            each(held.Submit, held.Asker);
        }
    }
}
