namespace ActorOrchestrator.Raft;

/// <summary>
/// A Raft invariant was violated: a disk was lost, a log was changed by hand, or two groups share ids.
/// </summary>
/// <remarks>The node must not be used any more; going on would spread the damage.</remarks>
/// <param name="message">What was found, with ids, indexes and terms.</param>
public sealed class RaftViolationException(string message) : Exception(message);
