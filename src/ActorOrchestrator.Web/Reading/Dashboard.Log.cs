using Microsoft.Extensions.Logging;

namespace ActorOrchestrator.Dashboard.Reading;

/// <summary>The log events of this package.</summary>
internal static partial class DashboardLog
{
    [LoggerMessage(9501, LogLevel.Information, "{Caller} sent {Method} {Path}; the answer is {Status}.")]
    public static partial void CommandAnswered(this ILogger log, string caller, string method, string path, int status);

    [LoggerMessage(9502, LogLevel.Warning, "{Code} The dashboard cannot watch the election: {Reason}")]
    public static partial void WatchFailed(this ILogger log, string code, string reason);

    [LoggerMessage(9503, LogLevel.Error, "{Code} The dashboard cannot read a part of the cluster.")]
    public static partial void ReadFailed(this ILogger log, string code, Exception failure);

    [LoggerMessage(9504, LogLevel.Warning, "{Code} The list of lost members may be wrong about this one: {Reason}")]
    public static partial void RosterFailed(this ILogger log, string code, string reason);
}
