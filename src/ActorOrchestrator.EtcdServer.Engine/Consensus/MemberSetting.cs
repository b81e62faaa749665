using ActorOrchestrator.EtcdServer.Auth;
using ActorOrchestrator.EtcdServer.Members;
using ActorOrchestrator.EtcdServer.Metrics;
using ActorOrchestrator.EtcdServer.Mvcc;
using ActorOrchestrator.EtcdServer.Peers;
using ActorOrchestrator.EtcdServer.Storage;
using ActorOrchestrator.EtcdServer.Watching;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace ActorOrchestrator.EtcdServer.Consensus;

/// <summary>What a member is started with.</summary>
internal sealed record MemberSetting
{
    /// <summary>Who it is.</summary>
    public required MemberIdentity Identity { get; init; }

    /// <summary>The members of a new cluster, this one among them; none if it joins one. Counts only for a new folder.
    /// </summary>
    public required ImmutableArray<Member> Founders { get; init; }

    /// <summary>This member, for a folder that it began alone and that has no snapshot yet.</summary>
    /// <value>The default is its line of <see cref="Founders"/>.</value>
    public Member? Self { get; init; }

    /// <summary>Reaches the other members; null reaches none.</summary>
    public IPeerNetwork? Network { get; init; }

    /// <summary>What bounds changes of the members.</summary>
    public Reconfiguration Reconfiguration { get; init; } = new();

    /// <summary>The shortest time to live of a lease, in seconds; null is 1.5 election timeouts.</summary>
    public long? MinLeaseTtl { get; init; }

    /// <summary>For how long a majority's confirmation of the leader serves further keep-alives. Every new leader adds
    /// as much to the time of each lease, so it must be the same on all members, and is no option of the server.
    /// </summary>
    public TimeSpan ConfirmationLife { get; init; } = TimeSpan.FromMilliseconds(50);

    /// <summary>Runs work that waits for the disk, soon, beside the section.</summary>
    /// <value>The default is the thread pool, or the calling thread if <see cref="IsSingleThreaded"/>.</value>
    public Action<Action> Beside
    {
        get => field ?? (IsSingleThreaded
            ? static work => work()
            : static work => ThreadPool.UnsafeQueueUserWorkItem(static work => work(), work, preferLocal: false));
        init;
    }

    /// <summary>Where its data is; null keeps none.</summary>
    public IDisk? Disk { get; init; }

    /// <summary>The folder on that disk.</summary>
    public string Folder { get; init; } = "";

    /// <summary>How much is kept in that folder.</summary>
    public MemberDiskOptions DiskOptions { get; init; } = new();

    /// <summary>Whether answers wait for the disk.</summary>
    public bool IsDurable { get; init; } = true;

    /// <summary>The clock and the timers.</summary>
    public required TimeProvider Time { get; init; }

    /// <summary>Random numbers that nobody has to guess: ids of leases, spread of expiries.</summary>
    public required Random Random { get; init; }

    /// <summary>For simulations: everything runs on one thread.</summary>
    public bool IsSingleThreaded { get; init; }

    /// <summary>How passwords and tokens are made.</summary>
    public required AuthOptions Auth { get; init; }

    /// <summary>How watches are served.</summary>
    public WatchHubOptions Watches { get; init; } = new();

    /// <summary>How often time is looked at.</summary>
    public TimeSpan HeartbeatInterval { get; init; } = TimeSpan.FromMilliseconds(100);

    /// <summary>How long a leader may be silent.</summary>
    public TimeSpan ElectionTimeout { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>How many heartbeats make an election timeout.</summary>
    public int ElectionTicks => Math.Max(2, (int)(ElectionTimeout / HeartbeatInterval));

    /// <summary>The largest entry, in bytes.</summary>
    public int MaxRequestBytes { get; init; } = 1_572_864;

    /// <summary>Entries between two snapshots, at least.</summary>
    public int SnapshotCount { get; init; } = 10_000;

    /// <summary>Bytes of log between two snapshots, at least.</summary>
    public long SnapshotLogBytes { get; init; } = Limits.LogBytesBetweenSnapshots;

    /// <summary>The most log that memory has room for. It overrides the other limits on the log, also
    /// <see cref="SnapshotCount"/>, because a start reads all entries after the last snapshot.</summary>
    public long MaxLogBytes { get; init; } = long.MaxValue;

    /// <summary>What compacts by itself; null for nothing.</summary>
    public AutoCompaction? Compaction { get; init; }

    /// <summary>What compacts after an entity was erased; null for nothing.</summary>
    public ErasureCompaction? ErasureCompaction { get; init; }

    /// <summary>When the members compare their state.</summary>
    public CorruptionChecks Checks { get; init; } = new(AtStart: true, TimeSpan.FromMinutes(1), Every: null);

    /// <summary>Told of each request that was applied and not refused, with its index and the store right after it.
    /// Called in the section, also for entries that a start applies again.</summary>
    public Action<long, InternalRaftRequest, MvccStore>? OnApplied { get; init; }

    /// <summary>Where figures go.</summary>
    public ServerMetrics Metrics { get; init; } = new();

    /// <summary>Where the member says what it does.</summary>
    public ILogger Log { get; init; } = NullLogger.Instance;
}
