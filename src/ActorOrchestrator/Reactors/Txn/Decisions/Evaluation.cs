using ActorOrchestrator.Keys.Patches;

namespace ActorOrchestrator.Reactors.Txn;

/// <summary>What running a group's patches once has come to.</summary>
internal abstract record Evaluation
{
    private Evaluation()
    {
    }

    /// <summary>Something is to be written.</summary>
    public sealed record Ready(PatchScope Scope) : Evaluation;

    /// <summary>Nothing is to be written (P2).</summary>
    public sealed record Unchanged : Evaluation;

    /// <summary>It waits for something else.</summary>
    public sealed record Later(string Reason) : Evaluation;

    /// <summary>It is over without a request.</summary>
    /// <param name="Outcome">Aborted or rejected.</param>
    /// <param name="IsFault">Whether a patch threw, so that the group's name goes into quarantine.</param>
    public sealed record Over(GroupOutcome Outcome, bool IsFault) : Evaluation;
}
