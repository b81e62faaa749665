using System.ComponentModel;
using ActorOrchestrator.Commits;
using ActorOrchestrator.Etcd.Channels.Network;

namespace ActorOrchestrator.Monitoring;

/// <summary>The members of etcd, and what the endpoints of the client say.</summary>
internal sealed record StoreInfo(ImmutableArray<StoreMember> Members, ImmutableArray<StoreEndpoint> Endpoints)
{
    [Description("When it will be full at its present growth; null if it does not grow, or that is not known.")]
    public DateTimeOffset? FullAt { get; init; }

    /// <summary>Whether it was seen to grow without being compacted.</summary>
    internal bool IsUncompacted { get; init; }

    /// <summary>What fills it, and what helps; null unless it is nearly full and that was counted.</summary>
    internal string? Contents { get; init; }

    /// <summary>Of the member that is closest to its quota; null if none has answered.</summary>
    internal StoreUsage? Usage => Endpoints.Select(one => one.Space?.Usage).MaxBy(usage => usage?.Share);
}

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
    [Description("The error, if it does not answer.")] string? Failure)
{
    /// <summary>Whether it answers, but tells its status only to root, as some releases of 3.5 and 3.6 do.</summary>
    internal bool IsDenied { get; init; }

    /// <summary>Its sizes and alarms, which may be known although its status is denied.</summary>
    internal StoreStatus? Space { get => field ?? Status; init; }

    /// <summary>Those that the last probe has seen.</summary>
    internal ImmutableArray<CertificateValidity> Certificates { get; init; } = [];
}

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
    [Description("Alarms and other errors.")] ImmutableArray<string> Errors)
{
    [Description("Null if it has none, or does not tell it, as etcd before 3.6.")]
    public long? QuotaBytes => Usage is { IsAssumed: false, QuotaBytes: > 0 } ? Usage.QuotaBytes : null;

    internal StoreUsage? Usage { get; init; }
}
