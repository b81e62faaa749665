namespace ActorOrchestrator.Raft;

/// <summary>What there is to do: save, send, apply; then <see cref="RaftNode.Advance(Raft.Ready)"/>.</summary>
/// <remarks>
/// <para>In this order:</para>
/// <para>1. If <see cref="SendsFirst"/>, send <see cref="Messages"/> now, while the disk writes.</para>
/// <para>2. Save <see cref="Snapshot"/>, then <see cref="Entries"/>, which replace whatever was saved from the first
/// one's index on, then <see cref="HardState"/>; flush if <see cref="MustSync"/>. Tell the storage the same.</para>
/// <para>3. Put the snapshot's state in place of the old one; apply <see cref="CommittedEntries"/>, which are always
/// saved already, and call <see cref="RaftNode.ApplyConfChange"/> for changes of the members.</para>
/// <para>4. Send the messages if that is not done: they promise what is on the disk.</para>
/// <para>The node uses one object for all; it and its lists are valid until it is advanced. Entries and messages
/// themselves may be kept.</para>
/// </remarks>
public sealed class Ready
{
    /// <summary>Leader and role, if one of them changed. Not to be saved.</summary>
    public SoftState? SoftState { get; internal set; }

    /// <summary>Term, vote and commit index to save, if one of them changed.</summary>
    public HardState? HardState { get; internal set; }

    /// <summary>A snapshot that replaces the whole log and all state.</summary>
    /// <value>Null after a <see cref="MessageKind.Snapshot"/> message that brought nothing new.</value>
    public SnapshotMeta? Snapshot { get; internal set; }

    /// <summary>Entries to save.</summary>
    public ReadOnlyMemory<Entry> Entries { get; internal set; }

    /// <summary>Entries to apply, each of them given once, in order. All of them are on the own disk.</summary>
    public ReadOnlyMemory<Entry> CommittedEntries { get; internal set; }

    /// <summary>Messages to send. Those to one peer should stay in order, for speed, not for safety.</summary>
    public ReadOnlyMemory<Message> Messages { get; internal set; }

    /// <summary>Answers to <see cref="RaftNode.ReadIndex"/>.</summary>
    public ReadOnlyMemory<ReadState> ReadStates { get; internal set; }

    /// <summary>Whether what is saved must reach the disk before anything that depends on it.</summary>
    public bool MustSync { get; internal set; }

    /// <summary>Whether the messages promise nothing that is yet to be saved: an established leader's.</summary>
    public bool SendsFirst { get; internal set; }
}

/// <summary>Who leads, and what this node is. Forgotten at a restart.</summary>
/// <param name="Leader">The leader's id; 0 if none is known.</param>
/// <param name="Role">What this node does.</param>
public readonly record struct SoftState(ulong Leader, RaftRole Role);

/// <summary>A read may be answered from the own state as soon as that has applied an index.</summary>
/// <param name="Context">What was given to <see cref="RaftNode.ReadIndex"/>.</param>
/// <param name="Index">That index.</param>
public readonly record struct ReadState(long Context, long Index);
