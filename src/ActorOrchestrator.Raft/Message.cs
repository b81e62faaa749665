namespace ActorOrchestrator.Raft;

/// <summary>What members of a group say to each other. May be lost, repeated, late and out of order.</summary>
/// <remarks>
/// Everything in it stays valid and unchanged for ever, so that a transport may keep it beyond
/// <see cref="RaftNode.Advance(Raft.Ready)"/>. The caller must have made sure that it is from the member it
/// names.
/// </remarks>
/// <param name="Kind">What it asks or answers; decides which of the other properties mean something.</param>
/// <param name="From">The member that sent it.</param>
/// <param name="To">The member that it is for.</param>
/// <param name="Term">The sender's; 0 for what is passed on to whoever leads.</param>
public readonly record struct Message(MessageKind Kind, ulong From, ulong To, long Term)
{
    /// <summary>The term of the entry at <see cref="Index"/>; in a refused append, that at the hint. In an accepted
    /// append it is 0, unless the index is the sender's commit index.</summary>
    public long LogTerm { get; init; }

    /// <summary>A place in the log; which one, the kind says.</summary>
    public long Index { get; init; }

    /// <summary>Entries to append, or proposals, which have neither term nor index yet.</summary>
    public ReadOnlyMemory<Entry> Entries { get; init; }

    /// <summary>Up to where the sender knows the log to be committed.</summary>
    public long Commit { get; init; }

    /// <summary>Whether an answer is a refusal.</summary>
    public bool Reject { get; init; }

    /// <summary>In a refused append: the last place at which the logs may agree.</summary>
    public long RejectHint { get; init; }

    /// <summary>Comes back in the answer, or is an argument; the kind says which.</summary>
    public long Context { get; init; }

    /// <summary>What stands for the beginning of the log. The state itself travels beside the message.</summary>
    public SnapshotMeta? Snapshot { get; init; }
}
