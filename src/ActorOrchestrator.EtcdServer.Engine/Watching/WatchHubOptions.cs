namespace ActorOrchestrator.EtcdServer.Watching;

/// <summary>How watches are served, and what bounds them.</summary>
internal sealed record WatchHubOptions
{
    /// <summary>H9: how often a watch that asks for it is told that nothing happened. Each stream has its own interval,
    /// up to a tenth longer or shorter, so that not all are told at once.</summary>
    public TimeSpan ProgressInterval { get; init; } = TimeSpan.FromMinutes(10);

    /// <summary>H8: responses of this size are cut if the client wants it: the largest request and 512 KiB.</summary>
    public int FragmentBytes { get; init; } = 1_572_864 + 524_288;

    /// <summary>Whether who publishes a revision also sends it, before the call returns: for simulations with one
    /// thread. Else streams are served by the thread pool.</summary>
    public bool SingleThreaded { get; init; }

    /// <summary>H5: revisions that wait for a stream. What is more, it looks up in the history.</summary>
    public int QueuedRevisions { get; init; } = 1_024;

    /// <summary>H5: bytes that they may keep in memory.</summary>
    public long QueuedBytes { get; init; } = 8 << 20;

    /// <summary>H6: watches of a stream that read the history together.</summary>
    public int WatchersPerPass { get; init; } = 512;

    /// <summary>H6: revisions in a response to a watch that catches up.</summary>
    public int RevisionsPerResponse { get; init; } = 1_000;

    /// <summary>Bytes of them after which a response ends, so that a client that does not read keeps no more in
    /// memory.</summary>
    public int BytesPerResponse { get; init; } = 16 << 20;

    /// <summary>Changes that are looked at in one go, and events that are found: enough for all that may be told at
    /// once, and some milliseconds in which the other watches of the stream wait.</summary>
    public int WorkPerPass { get; init; } = 524_288;

    /// <summary>Watches of a stream; more are refused (etcd.md 24).</summary>
    public int WatchersPerStream { get; init; } = 100_000;

    /// <summary>Watches of the member; more are refused (etcd.md 24).</summary>
    public int WatchersMax { get; init; } = 1_000_000;
}
