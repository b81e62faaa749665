using Microsoft.Extensions.Logging;

namespace ActorOrchestrator.EtcdServer.Storage;

/// <summary>What the server says of backups, and of a forced new cluster.</summary>
internal static partial class RecoveryLog
{
    [LoggerMessage(7031, LogLevel.Warning, "{Code} A backup without a leader ends at revision {Revision}.")]
    public static partial void UnconfirmedBackup(ILogger log, string code, long revision);

    [LoggerMessage(
        7032, LogLevel.Warning, "This is the only member of the new cluster {ClusterId:x}, at revision {Revision}.")]
    public static partial void Forced(ILogger log, ulong clusterId, long revision);

    [LoggerMessage(7033, LogLevel.Warning, "{Code} --force-new-cluster is ignored: {Reason}")]
    public static partial void NotForced(ILogger log, string code, string reason);

    [LoggerMessage(7034, LogLevel.Warning, "{Code} The new cluster begins with data that had a CORRUPT alarm.")]
    public static partial void ForcedCorrupt(ILogger log, string code);
}
