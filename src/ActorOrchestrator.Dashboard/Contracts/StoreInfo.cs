using System.ComponentModel;

namespace ActorOrchestrator.Dashboard.Contracts;

/// <summary>The members of etcd, and what the endpoints of the client say.</summary>
internal sealed record StoreInfo(ImmutableArray<StoreMember> Members, ImmutableArray<StoreEndpoint> Endpoints);

/// <summary>A member of etcd.</summary>
internal sealed record StoreMember(
    [Description("In hex.")] string Id, string Name, StoreRole Role, ImmutableArray<string> ClientUrls);

/// <summary>What a member of etcd does.</summary>
internal enum StoreRole
{
    Leader,
    Follower,
    Learner,
}

/// <summary>An endpoint of etcd.</summary>
internal sealed record StoreEndpoint(
    string Endpoint,
    [Description("Null if it does not answer.")] StoreStatus? Status,
    [Description("The error, if it does not answer.")] string? Failure);

/// <summary>What an endpoint of etcd says.</summary>
internal sealed record StoreStatus(
    [Description("The id of its member.")] string Member,
    [Description("The id of the leader; null if it knows none.")] string? Leader,
    string Version,
    long Revision,
    long Term,
    [Description("Committed entries of the Raft log.")] long Index,
    long AppliedIndex,
    long SizeBytes,
    long SizeInUseBytes,
    [Description("The response time.")] TimeSpan Took,
    [Description("Alarms and other errors.")] ImmutableArray<string> Errors);

/// <summary>What is directly below a prefix. In keys, a backslash is doubled and other bytes than text are \xNN.
/// </summary>
internal sealed record KeyList(
    string Prefix,
    long Revision,
    ImmutableArray<KeyFolder> Folders,
    ImmutableArray<KeyEntry> Keys,
    [Description("Pass this as the from parameter to get the next page; null on the last page.")] string? Next);

/// <summary>Keys that agree up to a slash.</summary>
internal sealed record KeyFolder(string Prefix, long Keys);

/// <summary>A key, without its value.</summary>
internal sealed record KeyEntry(
    string Key, long ModRevision, long Version, [Description("In hex; null for none.")] string? Lease);

/// <summary>A key and its earlier values.</summary>
internal sealed record KeyHistory(
    string Key,
    long CreateRevision,
    [Description("In hex; null for none.")] string? Lease,
    TimeSpan? LeaseRemaining,
    [Description("Whether it is one of an orchestrator's own keys.")] bool IsReserved,
    [Description("The newest first.")] ImmutableArray<KeyRevision> Revisions,
    [Description("Pass this as the revision parameter to get older values; null if there are none.")] long? Older,
    [Description("Whether older values are gone because etcd has compacted them.")] bool IsCompacted);

/// <summary>A value of a key.</summary>
internal sealed record KeyRevision(
    long Revision,
    long Version,
    int SizeBytes,
    [Description("Text, or hex if it is binary.")] string Value,
    bool IsBinary,
    [Description("Whether it is truncated to its first 64 KiB.")] bool IsCut,
    [Description("Whether secrets in it are replaced by asterisks.")] bool IsMasked);

/// <summary>A changefeed.</summary>
internal sealed record ChangefeedInfo(
    string Feed,
    ChangeCapture.FeedState State,
    DateTimeOffset? Since,
    string? Code,
    [Description("Why its state is not normal.")] string? Reason,
    DateTimeOffset? NextTry,
    [Description("The member that runs it.")] string? Capture,
    [Description("The age of the oldest change that may be waiting.")] TimeSpan Delay,
    long Changes,
    long ChangesPerSecond,
    [Description("The position that it resumes from after a crash.")] string? Position,
    [Description("Changes up to this timestamp are durable in the sink.")] string CheckpointTs,
    [Description("Changes up to this timestamp have been read.")] string ResolvedTs,
    [Description("The snapshot in progress.")] ChangeCapture.SnapshotProgress? Snapshot,
    ImmutableArray<string> Notes,
    [Description("The database server that it reads or has read last.")] string? Host)
{
    public DataMigration.Keys.HealthState Health { get; init; }
}
