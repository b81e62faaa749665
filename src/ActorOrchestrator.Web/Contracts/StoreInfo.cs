using System.ComponentModel;

namespace ActorOrchestrator.Dashboard.Contracts;

/// <summary>What is directly below a prefix. In keys, a backslash is doubled and other bytes than text are \xNN.
/// </summary>
internal sealed record KeyList(
    string Prefix,
    long Revision,
    ImmutableArray<KeyFolder> Folders,
    ImmutableArray<KeyEntry> Keys,
    [Description("Pass this as the from parameter to get the next page; null on the last page.")] string? Next);

/// <summary>Keys that agree up to a slash.</summary>
internal sealed record KeyFolder(
    string Prefix, [Description("A count above 1,000 can be 30 seconds old.")] long Keys);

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
