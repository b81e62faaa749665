using ActorOrchestrator.Api.Commands;
using ActorOrchestrator.Running.Loops;
using static ActorOrchestrator.OrchestratorProtocol;

namespace ActorOrchestrator.Running.State;

/// <summary>Admits groups that do not come from the reactor, in such a way that they cannot starve its ticks.</summary>
internal sealed class Submissions(ICarrier carrier, Feed feed, OpenGroups groups, Ticker ticker)
{
    private readonly Queue<(Submit Submit, IPeer Asker)> _held = new();
    private int _heldGroups;

    public void Add(Submit submit, IPeer asker)
    {
        if (AnswerAtOnce(submit.Groups) is { } answer)
        {
            carrier.Send(asker, answer);
        }
        else if (ticker.Current is not null || (groups.Count > 0 && ticker.Reasons is not TickReasons.None))
        {
            // A tick that is due waits for what was submitted before it, not for what comes later.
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
        if (_held.Count > 0
            && ticker.Decide().Reason is WaitReason.Paused or WaitReason.FaultBackoff or WaitReason.NotDue)
        {
            Release();
        }
    }

    public void Refuse() => Empty((_, asker) => carrier.Send(asker, Refusals.NotOwner));

    private ISubmitReply? AnswerAtOnce(ImmutableArray<PatchGroup> asked) =>
        ticker.Schedule.IsOver || ticker.Schedule.IsDraining ? Refusals.Draining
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
