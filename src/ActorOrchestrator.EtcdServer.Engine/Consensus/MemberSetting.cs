using ActorOrchestrator.EtcdServer.Auth;
using ActorOrchestrator.EtcdServer.Metrics;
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

    /// <summary>The first member, for a new cluster.</summary>
    public required Member First { get; init; }

    /// <summary>Where its data is; null keeps none.</summary>
    public IDisk? Disk { get; init; }

    /// <summary>The folder on that disk.</summary>
    public string Folder { get; init; } = "";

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

    /// <summary>The largest entry, in bytes.</summary>
    public int MaxRequestBytes { get; init; } = 1_572_864;

    /// <summary>Entries between two snapshots, at least.</summary>
    public int SnapshotCount { get; init; } = 10_000;

    /// <summary>Bytes of log between two snapshots, at least.</summary>
    public long SnapshotLogBytes { get; init; } = Limits.LogBytesBetweenSnapshots;

    /// <summary>What compacts by itself; null for nothing.</summary>
    public AutoCompaction? Compaction { get; init; }

    /// <summary>Where figures go.</summary>
    public ServerMetrics Metrics { get; init; } = new();

    /// <summary>Where the member says what it does.</summary>
    public ILogger Log { get; init; } = NullLogger.Instance;
}
