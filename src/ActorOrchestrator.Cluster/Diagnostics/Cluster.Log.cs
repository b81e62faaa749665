using Microsoft.Extensions.Logging;

namespace ActorOrchestrator.Cluster.Diagnostics;

/// <summary>The log events of this package.</summary>
internal static partial class ClusterLog
{
    [LoggerMessage(201, LogLevel.Warning, "AO-CLU-0201 {Part} is waiting for etcd: {Reason}")]
    public static partial void EtcdSilent(this ILogger log, string part, string reason);

    [LoggerMessage(210, LogLevel.Warning, "AO-CLU-0210 Lost the lease {Lease}: {End}.")]
    public static partial void LeaseLost(this ILogger log, string lease, TenureEnd end);

    [LoggerMessage(211, LogLevel.Error, "AO-CLU-0211 Giving up the lease {Lease} has failed.")]
    public static partial void LeaseNotGivenUp(this ILogger log, string lease, Exception failure);

    [LoggerMessage(213, LogLevel.Warning, "AO-CLU-0213 Another side has won the split, as {Key} shows.")]
    public static partial void SplitLost(this ILogger log, string key);

    [LoggerMessage(214, LogLevel.Information, "Acquired the lease {Lease} with the token {Token}.")]
    public static partial void LeaseAcquired(this ILogger log, string lease, long token);

    [LoggerMessage(216, LogLevel.Information, "Downing {Node}: it is on the losing side of a split.")]
    public static partial void Downing(this ILogger log, NodeId node);

    [LoggerMessage(217, LogLevel.Error, "AO-CLU-0217 etcd has not decided the split; downing this side.")]
    public static partial void SplitUndecided(this ILogger log, Exception failure);

    [LoggerMessage(220, LogLevel.Warning, "AO-CLU-0220 Waiting to join the cluster {Cluster}: {Reason}")]
    public static partial void WaitingToJoin(this ILogger log, string cluster, string reason);

    [LoggerMessage(221, LogLevel.Error, "AO-CLU-0221 Not a member of {Cluster} after {Timeout}; terminating.")]
    public static partial void JoinTimedOut(this ILogger log, string cluster, TimeSpan timeout);

    [LoggerMessage(222, LogLevel.Error, "AO-CLU-0222 Downing this node of the cluster {Cluster}: {Reason}.")]
    public static partial void Superseded(this ILogger log, string cluster, string reason);

    [LoggerMessage(223, LogLevel.Warning, "AO-CLU-0223 The key {Key} stays after the shutdown: {Reason}")]
    public static partial void StaysListed(this ILogger log, string key, string reason);

    [LoggerMessage(224, LogLevel.Error, "AO-CLU-0224 Formation has failed; terminating.")]
    public static partial void FormationFailed(this ILogger log, Exception failure);

    [LoggerMessage(225, LogLevel.Information, "Founding the cluster {Cluster}: etcd lists no member.")]
    public static partial void Founding(this ILogger log, string cluster);

    [LoggerMessage(226, LogLevel.Debug, "Asking {Address} to take this node into {Cluster}.")]
    public static partial void Joining(this ILogger log, string address, string cluster);

    [LoggerMessage(227, LogLevel.Information, "Joined the cluster {Cluster} as {Address}.")]
    public static partial void Joined(this ILogger log, string cluster, string address);

    [LoggerMessage(
        233, LogLevel.Warning, "AO-CLU-0233 A command for {Orchestrator} that has no sender has failed: {Reply}")]
    public static partial void CommandLost(this ILogger log, string orchestrator, string reply);

    [LoggerMessage(240, LogLevel.Warning, "AO-CLU-0240 Ignoring {Key}: it does not name a host and a port.")]
    public static partial void ForeignKey(this ILogger log, string key);

    [LoggerMessage(
        241, LogLevel.Warning,
        "AO-CLU-0241 Cannot open {Address} again after a change of the cluster secret; retrying. Calls are stored.")]
    public static partial void CallPortClosed(this ILogger log, string address, Exception failure);
}
