
namespace ActorOrchestrator.Etcd;

/// <summary>Watches. All watches of a client share one stream and connection.</summary>
public interface IEtcdWatch
{
    /// <summary>
    /// Opens a watch. Returns at once; <see cref="IEtcdWatcher.Created"/> completes when the server has confirmed it.
    /// </summary>
    /// <exception cref="ArgumentException">The spec is invalid.</exception>
    IEtcdWatcher Open(WatchSpec spec);

    /// <summary>
    /// Requests a progress notification for the stream. Allow 10 seconds before treating the response as missing.
    /// </summary>
    void RequestProgress();
}

/// <summary>
/// A watch. It survives lost connections, and ends only on disposal, compaction, or refusal by the server.
/// </summary>
public interface IEtcdWatcher : IAsyncDisposable
{
    /// <summary>Completes when the server has first confirmed the watch, with the header of that answer; fails like
    /// <see cref="ReadAllAsync"/> does. While no server is reached it waits: <see cref="Trouble"/> says why.</summary>
    Task<ResponseHeader> Created { get; }

    /// <summary>The revision at which the watch would be resumed: all below has been delivered or was not asked for.
    /// 0 until it is known.</summary>
    long NextRevision { get; }

    /// <summary>The current state of the watch.</summary>
    WatchPhase Phase { get; }

    /// <summary>Why no events can come at present: no server was reached, the server was lost, or it ended the
    /// watch.</summary>
    /// <value>
    /// Null while the watch is live, and until a first try has failed, which takes
    /// <see cref="EtcdClientOptions.ConnectTimeout"/> at most. Unless <see cref="Phase"/> is
    /// <see cref="WatchPhase.Failed"/>, the client goes on trying, and the watch resumes without loss.
    /// </value>
    EtcdException? Trouble { get; }

    /// <summary>Reads the events in revision order. May be called once, by a single reader.</summary>
    /// <remarks>Ends without an exception when the watcher is disposed.</remarks>
    /// <exception cref="EtcdException">
    /// AO-ETC-0520, with <see cref="EtcdException.CompactRevision"/>: the history was compacted, so list the keys
    /// again. Others: the server refuses the watch.
    /// </exception>
    IAsyncEnumerable<WatchBatch> ReadAllAsync(CancellationToken cancellationToken = default);
}

/// <summary>What to watch.</summary>
/// <param name="Range">The keys.</param>
public sealed record WatchSpec(KeyRange Range)
{
    /// <summary>The first revision to deliver; 0 means from now on, see <see cref="IEtcdWatcher.Created"/>.</summary>
    public long StartRevision { get; init; }

    /// <summary>Whether events include the previous key-value pair.</summary>
    public bool PrevKv { get; init; }

    /// <summary>Leaves puts out.</summary>
    public bool NoPut { get; init; }

    /// <summary>Leaves deletes out.</summary>
    public bool NoDelete { get; init; }

    /// <summary>Whether progress is delivered as batches without events.</summary>
    public bool ProgressNotify { get; init; }

    /// <summary>Whether a revision that is too large to reassemble may be delivered in parts.</summary>
    /// <value>The default is false: such a watch fails with AO-ETC-0542.</value>
    public bool AllowPartial { get; init; }

    /// <summary>The maximum number of events buffered for the reader.</summary>
    /// <value>
    /// The default is 10,000; at least 1. Beyond that, the watch is cancelled on the server and resumed later.
    /// </value>
    public int MaxBufferedEvents { get; init; } = 10_000;

    /// <summary>The maximum size, in bytes, of the events buffered for the reader.</summary>
    /// <value>The default is 32 MiB; 1 at least.</value>
    public long MaxBufferedBytes { get; init; } = 32L * 1024 * 1024;

    /// <summary>Call options. Deadline and Endpoint are ignored; Token and RequireLeader apply.</summary>
    public CallOptions Call { get; init; }
}

/// <summary>The state of a watch.</summary>
public enum WatchPhase
{
    /// <summary>Requested, but not yet confirmed.</summary>
    Creating,

    /// <summary>Events flow.</summary>
    Live,

    /// <summary>The stream was lost; the watch will be re-created.</summary>
    Waiting,

    /// <summary>The reader is too slow; the watch will be re-created when half of the buffer has been read.</summary>
    Detached,

    /// <summary>The server refused it, or its history is gone.</summary>
    Failed,

    /// <summary>Disposed.</summary>
    Closed,
}

/// <summary>The events of whole revisions, or a progress notification if there are no events.</summary>
/// <param name="Events">In revision order; within a revision, in the order of operations.</param>
/// <param name="Header">
/// The header of the batch's last response. Its revision is the store's, not that of the events.
/// </param>
/// <param name="IsPartial">More of the last revision follows.</param>
public sealed record WatchBatch(IReadOnlyList<Event> Events, ResponseHeader Header, bool IsPartial)
{
    /// <summary>Whether the batch is only a progress notification.</summary>
    public bool IsProgress => Events.Count == 0;

    /// <summary>The last event's revision; 0 for progress.</summary>
    public long LastRevision => Events.Count == 0 ? 0 : Events[^1].Kv.ModRevision;

    /// <summary>The revision up to which everything has been delivered.</summary>
    /// <value>
    /// 0 for the progress of a member that sends it out of order (etcd before 3.4.25 and 3.5.8): such progress only
    /// shows that the stream is alive.
    /// </value>
    public long CompleteTo { get; init; }

    /// <summary>Events of the responses behind it that had been delivered before.</summary>
    internal int Dropped { get; init; }
}
