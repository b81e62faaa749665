using System.ComponentModel;

namespace ActorOrchestrator.Dashboard.Contracts;

/// <summary>A cluster at one moment.</summary>
internal sealed record ClusterInfo(
    [Description("The cluster's key prefix.")] string Root,
    [Description("The member that answers; null if the dashboard runs outside the cluster.")] string? ServedBy,
    [Description("The current time on the responding process.")] DateTimeOffset Now,
    [Description("When etcd last answered; null if it never has.")] DateTimeOffset? ReadAt,
    [Description("Why the last request to etcd failed; null if it succeeded.")] string? Failure,
    [Description("The interval between polls of the cluster.")] TimeSpan Interval,
    long Revision,
    bool AllowsCommands,
    [Description("The current tenure; null if there is no leader.")] Tenure? Leader,
    [Description("Those of this root first; then those that run its tasks or feeds below another.")]
    ImmutableArray<ClusterMember> Members,
    [Description("Current problems, most severe first.")] ImmutableArray<Alert> Concerns,
    [Description("Null if no migration cluster is shown.")] MigrationCounts? Migration,
    [Description("The number of changefeeds; null if none are shown.")] int? Changefeeds,
    [Description("The number of jobs.")] int Jobs,
    [Description("Members whose session has ended without a drain.")] ImmutableArray<LostMember> Lost)
{
    [Description("How many of the jobs are schedules.")]
    public int Schedules { get; init; }

    [Description("How many kinds of entities there are.")]
    public int EntityKinds { get; init; }
}

/// <summary>A member that went without a drain.</summary>
internal sealed record LostMember(
    string Member,
    [Description("The key prefix of its cluster.")] string Root,
    string Address,
    [Description("When its session began.")] DateTimeOffset StartedAt);

/// <summary>How much a migration cluster has.</summary>
internal sealed record MigrationCounts(int Sources, int Workers, int Tasks, int Locks);

/// <summary>A member, by its keys and by what it says.</summary>
internal sealed record ClusterMember(
    string Member,
    [Description("The member's address; empty if it publishes none.")] string Address,
    string Version,
    [Description("When its session began.")] DateTimeOffset StartedAt,
    [Description("0 for the leader, 1 for the next in line; null if it is not campaigning.")] int? Place,
    [Description("Its session's lease, in hex.")] string Lease)
{
    [Description("The key prefix of its cluster. A process that runs tasks and feeds is a member of two.")]
    public string Root { get; init; } = "";

    public HealthState Health => Views.Health.Of(this);

    [Description("Null if etcd did not report it.")]
    public TimeSpan? LeaseRemaining { get; init; }

    public TimeSpan? LeaseTtl { get; init; }

    [Description("The last status it reported; null if it has never answered.")]
    public NodeStatus? Status { get; init; }

    [Description("When it reported that status.")]
    public DateTimeOffset? StatusAt { get; init; }

    [Description("Why the last request to it failed; null if it succeeded.")]
    public string? Silence { get; init; }

    public ImmutableArray<NodeQuarantine> Quarantine { get; init; } = [];

    /// <summary>The id of its session, which calls to it name.</summary>
    internal string Incarnation { get; init; } = "";

    /// <summary>What it retries without success, as it has stored in etcd; null if nothing.</summary>
    internal string? FailingRetry { get; init; }
}

/// <summary>The time in which one member led.</summary>
internal sealed record Tenure(
    [Description("The revision at which it entered the election: larger for each leader.")] long Term,
    string Member,
    [Description("Null if it began before this process or any member could see it.")] DateTimeOffset? Since)
{
    [Description("Null until the tenure ends, or if its end was not observed.")]
    public DateTimeOffset? Until { get; init; }

    [Description("Null until the tenure ends.")]
    public TenureEnding? Ending { get; init; }
}

/// <summary>Why a tenure ended.</summary>
internal enum TenureEnding
{
    /// <summary>It ended before the election was watched.</summary>
    Unknown,

    /// <summary>The leader gave the leadership away.</summary>
    Resigned,

    /// <summary>Its lease expired or was revoked.</summary>
    SessionLost,

    /// <summary>Its key in the election was deleted while its session lived.</summary>
    KeyDeleted,
}

/// <summary>A point of the charts. A figure is null if it is not known.</summary>
internal sealed record Sample(
    DateTimeOffset At,
    [Description("Ticks per second, across all members.")] double? Ticks,
    [Description("Committed groups per second.")] double? Commits,
    [Description("How many revisions the slowest reactor is behind.")] long? Lag,
    [Description("etcd revisions per second.")] double? Writes,
    [Description("Migrated rows per second.")] double? Rows,
    [Description("The highest lag of any subtask.")] TimeSpan? TaskDelay,
    [Description("Changes per second that feeds send.")] double? Changes,
    [Description("The highest lag of any feed.")] TimeSpan? FeedDelay);

/// <summary>What a member can be told to do.</summary>
internal enum MemberOrder
{
    Resign,
    Evict,
    CancelEvict,
    Drain,
    Pause,
    Resume,
    Tick,
    Resync,
    Release,
}
