using Microsoft.Extensions.Logging;

namespace ActorOrchestrator.MySql;

/// <summary>What the client logs.</summary>
internal static partial class BinlogClientLog
{
    [LoggerMessage(4501, LogLevel.Warning, "{Code} Reconnecting to {Host}:{Port}, attempt {Attempt}: {Reason}")]
    public static partial void Reconnecting(
        this ILogger logger, string code, string host, int port, int attempt, string reason);

    [LoggerMessage(4502, LogLevel.Warning, "Could not close stalled binlog connections on {Host}:{Port}: {Reason}")]
    public static partial void StalledDumpsRemain(this ILogger logger, string host, int port, string reason);
}
