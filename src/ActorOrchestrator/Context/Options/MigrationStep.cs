namespace ActorOrchestrator;

/// <summary>One step that brings stored keys towards a newer version.</summary>
/// <param name="To">The version that is reached when all steps of this number are done.</param>
/// <param name="Migrate">
/// Computes the changes from all keys below the root. They are committed in one transaction with the progress marker,
/// so each step runs exactly once, even across crashes and leader changes. The changes must fit in one transaction:
/// split larger ones into several steps.
/// </param>
internal sealed record MigrationStep(int To, Func<Snapshot, ImmutableArray<PatchGroup>> Migrate);
