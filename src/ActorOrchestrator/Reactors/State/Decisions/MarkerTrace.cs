namespace ActorOrchestrator.Reactors.State;

/// <summary>The last marker of a tree that the watch has delivered.</summary>
/// <param name="TxnId">The transaction that wrote it; empty for none.</param>
/// <param name="Revision">When.</param>
/// <param name="Since">From which revision on none can have been missed.</param>
internal sealed record MarkerTrace(string TxnId, long Revision, long Since);
