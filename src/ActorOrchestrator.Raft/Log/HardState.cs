namespace ActorOrchestrator.Raft;

/// <summary>What a node must have on its disk before it sends a message that shows it.</summary>
/// <param name="Term">The newest term that the node has seen.</param>
/// <param name="Vote">The member that it voted for in that term; 0 for none.</param>
/// <param name="Commit">The newest entry that it knows to be committed. May lag behind on the disk.</param>
public readonly record struct HardState(long Term, ulong Vote, long Commit);
