using ActorOrchestrator.EtcdServer.Consensus;
using ActorOrchestrator.Raft;
using Google.Protobuf;

namespace ActorOrchestrator.EtcdServer.Peers;

/// <summary>What members say to each other. The sender does not change a frame that it has sent.</summary>
internal abstract record PeerFrame
{
    private PeerFrame()
    {
    }

    /// <summary>A message of Raft. Proposals carry the only term in which they may enter the log.</summary>
    public sealed record Consensus(Message Message) : PeerFrame
    {
        /// <summary>The newest span of the sender's timeline.</summary>
        public TermSpan Latest { get; init; }

        /// <summary>All its spans, unless it knows that the receiver has them.</summary>
        public ImmutableArray<TermSpan> Spans { get; init; } = [];
    }

    /// <summary>A request that only the leader can answer: about the time of a lease, or a change of members.</summary>
    /// <param name="Id">Comes back in the answer.</param>
    /// <param name="Request">Of etcd's API; the caller's permission was checked.</param>
    public sealed record Call(long Id, IMessage Request) : PeerFrame;

    /// <summary>The answer to a <see cref="Call"/>. With neither response nor refusal, the sender does not lead and
    /// has done nothing.</summary>
    public sealed record Answer(long Id, IMessage? Response, EtcdError? Refusal) : PeerFrame;

    /// <summary>Bytes of a snapshot.</summary>
    /// <param name="Transfer">Tells this snapshot from earlier ones.</param>
    /// <param name="Term">In which the sender leads.</param>
    /// <param name="Offset">Of the first byte.</param>
    /// <param name="Bytes">None in the last part.</param>
    public sealed record SnapshotPart(long Transfer, long Term, long Offset, ReadOnlyMemory<byte> Bytes) : PeerFrame;

    /// <summary>How far a snapshot has come.</summary>
    /// <param name="Transfer">Which one.</param>
    /// <param name="Offset">How many bytes the receiver has.</param>
    /// <param name="State">Whether it is over.</param>
    public sealed record SnapshotReceipt(long Transfer, long Offset, TransferState State) : PeerFrame;

    /// <summary>The receiver was removed from the cluster.</summary>
    public sealed record Removed : PeerFrame;

    /// <summary>The sender has dropped a message, because the receiver has another history.</summary>
    /// <param name="HasMajority">Whether a majority has confirmed the sender's history since it found that out.</param>
    public sealed record Diverged(bool HasMajority) : PeerFrame;

    /// <summary>The sender's part of a comparison.</summary>
    /// <param name="Index">Of the entry that has asked for it.</param>
    /// <param name="Value">The digest of the sender's state at that entry.</param>
    /// <param name="WantsAnswer">Whether the sender lacks the receiver's.</param>
    public sealed record Digest(long Index, uint Value, bool WantsAnswer) : PeerFrame;
}

/// <summary>How a snapshot fares at its receiver. The numbers go over the wire.</summary>
internal enum TransferState : byte
{
    /// <summary>It takes more bytes, or is loading them.</summary>
    Running = 0,

    /// <summary>The receiver's state is at least as new as the snapshot.</summary>
    Installed = 1,

    /// <summary>It must be sent again from its start.</summary>
    Failed = 2,
}
