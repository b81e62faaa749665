namespace ActorOrchestrator.Raft;

/// <summary>What a snapshot stands for: every entry up to its index, applied.</summary>
/// <param name="Index">The index of the last entry in the snapshot; 0 for none.</param>
/// <param name="Term">The term of that entry.</param>
/// <param name="Conf">The members after it.</param>
public sealed record SnapshotMeta(long Index, long Term, ConfState Conf)
{
    /// <summary>That of a node that has no snapshot.</summary>
    public static SnapshotMeta None { get; } = new(0, 0, ConfState.Empty);
}
