using static ActorOrchestrator.OrchestratorProtocol;

namespace ActorOrchestrator.Reactors.Commands;

/// <summary>A write as a group, and its outcome as a result. Pure.</summary>
internal static class WriteGroup
{
    // With three bytes for each character, it fits into the name of a group.
    private const int KeyShown = 160;

    /// <summary>Begins a group. Its name is the same for the same key.</summary>
    public static PatchGroup Of(string verb, EtcdKey key)
    {
        string text = $"{key}";
        return PatchGroup.Named($"{verb} {(text.Length > KeyShown ? text[..KeyShown] : text)}") with { IsAsked = true };
    }

    /// <summary>What the orchestrator has answered.</summary>
    public static WriteResult ResultOf(ISubmitReply reply) => reply switch
    {
        Submitted { Groups: [{ Outcome: var outcome }] } => ResultOf(outcome),
        Refused refused => new WriteResult.Refused(refused.Code, refused.Message),
        _ => throw new InvalidOperationException($"One group was submitted, and the answer is {reply}."),
    };

    public static WriteResult ResultOf(GroupOutcome outcome) => outcome switch
    {
        GroupOutcome.Committed done => new WriteResult.Done(done.Revision, HasChanged: true),
        GroupOutcome.Unchanged same => new WriteResult.Done(same.Revision, HasChanged: false),
        GroupOutcome.Aborted no => new WriteResult.Refused(no.Code, no.Reason),
        GroupOutcome.Rejected no => new WriteResult.Refused(no.Code, no.Reason),
        GroupOutcome.Abandoned no => new WriteResult.Refused(no.Code, no.Reason),
        GroupOutcome.Undetermined open => new WriteResult.Unknown(open.Code, open.Reason),
        _ => throw new InvalidOperationException($"{outcome} is not an outcome."),
    };
}
