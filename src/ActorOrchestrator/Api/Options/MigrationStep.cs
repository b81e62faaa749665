namespace ActorOrchestrator;

/// <summary>One step that brings stored keys towards a newer version.</summary>
/// <param name="To">The version that is reached when all steps of this number are done.</param>
/// <param name="Migrate">
/// What is to be changed, given all keys below the root. Committed as one transaction together with the progress, so
/// that each step happens exactly once, whoever leads and whenever he crashes. It must fit into a transaction: split
/// what is larger into several steps.
/// </param>
public sealed record MigrationStep(int To, Func<Snapshot, ImmutableArray<PatchGroup>> Migrate);
