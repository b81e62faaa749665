using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Runtime;

namespace ActorOrchestrator.Reactors.Watcher;

/// <summary>The conversation between the watcher of a tree and its state.</summary>
internal static class WatcherProtocol
{
    /// <summary>Read all keys, then watch them. Told once, when the state knows the others of its tree.</summary>
    public sealed record Start : IInnerMessage;

    /// <summary>All keys follow in pages; until <see cref="ListCompleted"/> nothing else does.</summary>
    /// <param name="Reason">Why they are read anew; null the first time.</param>
    public sealed record ListBegan(ResyncReason? Reason) : IInnerMessage;

    /// <summary>Some keys, in their order.</summary>
    public sealed record ListPage(ImmutableArray<KeyState> States) : IInnerMessage;

    /// <summary>The pages since <see cref="ListBegan"/> are all keys at this revision.</summary>
    public sealed record ListCompleted(long Revision) : IInnerMessage;

    /// <summary>Whole revisions, in their order (L1).</summary>
    /// <param name="Revision">The last one.</param>
    /// <param name="Changes">At least one.</param>
    public sealed record Changed(long Revision, ImmutableArray<FeedChange> Changes) : IInnerMessage
    {
        /// <summary>Whether <see cref="Applied"/> is to be answered.</summary>
        public bool WantsReceipt { get; init; }
    }

    /// <summary>The stream lives, and the store is at this revision.</summary>
    /// <param name="Revision">The revision.</param>
    /// <param name="IsSure">Whether everything up to it was delivered. Some servers say so before it is true.</param>
    public sealed record Advanced(long Revision, bool IsSure) : IInnerMessage;

    /// <summary>The feed cannot read, and goes on trying.</summary>
    public sealed record FeedDegraded(StoreFailure Why) : IInnerMessage;

    /// <summary>The feed reads again.</summary>
    public sealed record FeedRecovered : IInnerMessage;

    /// <summary>All batches up to one that wanted a receipt were taken: more may come (W13).</summary>
    public sealed record Applied : IInnerMessage;

    /// <summary>Read everything anew.</summary>
    public sealed record Resync(ResyncReason Reason) : IInnerMessage;

    /// <summary>A revision is waited for, and the watch may have lost it (W10).</summary>
    /// <param name="Reconnect">Whether asking was not enough.</param>
    public sealed record Probe(bool Reconnect) : IInnerMessage;

    /// <summary>etcd's answer to a page.</summary>
    public sealed record PageRead(long Number, RangeResponse? Page, StoreFailure? Failure) : IInnerMessage
    {
        /// <summary>The revision that the store must have reached; 0 for the page of a list.</summary>
        public long AskedAt { get; init; }
    }

    /// <summary>What a watch delivers, or why it has ended.</summary>
    public sealed record BatchRead(long Number, WatchBatch? Batch, StoreFailure? Failure) : IInnerMessage;
}
