namespace ActorOrchestrator.Cluster;

/// <summary>Bounds on everything that can grow, repeat or wait, each with its reason.</summary>
internal static class Limits
{
    /// <summary>Losers of splits that etcd remembers: 60 kB, and more than a cluster has nodes.</summary>
    public const int DownedNodes = 1_000;

    /// <summary>Nodes of one cluster or service that are read; Akka.Cluster itself ends far below.</summary>
    public const int Nodes = 10_000;

    /// <summary>Nodes that one message names.</summary>
    public const int NodesShown = 5;

    /// <summary>Attempts to join that fail without a warning: the founder may be a moment behind.</summary>
    public const int QuietRounds = 4;

    /// <summary>Of a frame of Akka.Remote, for addresses and paths.</summary>
    public const int FrameReserveBytes = 2_048;

    /// <summary>Between two attempts while etcd is silent. Each attempt has retries of its own.</summary>
    public static readonly TimeSpan RetryPause = TimeSpan.FromMilliseconds(500);

    /// <summary>A lasting trouble is logged once in this time.</summary>
    public static readonly TimeSpan LogInterval = TimeSpan.FromMinutes(1);

    /// <summary>For a request at shutdown or of a health check: below the 5 s of Akka's phases.</summary>
    public static readonly TimeSpan QuickCall = TimeSpan.FromSeconds(3);

    /// <summary>How often a singleton or shard asks for a taken lease. Akka's 5 s would delay each move.</summary>
    public static readonly TimeSpan LeaseRetry = TimeSpan.FromMilliseconds(500);

    /// <summary>Between the removal of a node and the takeover of its work: what the minority hears later.</summary>
    public static readonly TimeSpan RemovalMargin = TimeSpan.FromSeconds(2);

    /// <summary>How long a node waits for the answer of a listed member.</summary>
    public static readonly TimeSpan Probe = TimeSpan.FromSeconds(1);

    /// <summary>Until a request to join is repeated. The first one of a restarted node only downs its past self.
    /// </summary>
    public static readonly TimeSpan JoinRetry = TimeSpan.FromSeconds(3);

    /// <summary>How often a member compares etcd's list with the cluster.</summary>
    public static readonly TimeSpan RosterCheck = TimeSpan.FromSeconds(5);

    /// <summary>How often an owner proxy with waiting commands looks at their deadlines, and tries again.</summary>
    public static readonly TimeSpan OwnerTick = TimeSpan.FromMilliseconds(100);

    /// <summary>How long a former leader may take to answer what it was sent.</summary>
    public static readonly TimeSpan FormerLeader = TimeSpan.FromSeconds(2);
}
