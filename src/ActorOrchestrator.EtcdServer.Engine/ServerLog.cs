using Microsoft.Extensions.Logging;

namespace ActorOrchestrator.EtcdServer;

/// <summary>What the server tells whoever runs it.</summary>
internal static partial class ServerLog
{
    [LoggerMessage(7000, LogLevel.Information, "{Name} is ready to serve client requests on {Endpoints}.")]
    public static partial void Serving(ILogger log, string name, string endpoints);

    [LoggerMessage(7005, LogLevel.Information, "The data folder was repaired after its last use: {Repair}")]
    public static partial void Repaired(ILogger log, string repair);

    [LoggerMessage(7004, LogLevel.Error, "{Code} The server had to stop.")]
    public static partial void Failed(ILogger log, string code, Exception why);

    [LoggerMessage(7006, LogLevel.Warning, "{Code} No snapshot could be written; the log grows until the next try.")]
    public static partial void NoSnapshot(ILogger log, string code, Exception why);

    [LoggerMessage(7009, LogLevel.Warning, "{Code} The transfer of a snapshot with member {MemberId:x} failed.")]
    public static partial void SnapshotLost(ILogger log, string code, ulong memberId, Exception why);

    [LoggerMessage(7010, LogLevel.Warning, "{Code} The disk hangs; handing leadership to member {MemberId:x}.")]
    public static partial void DiskHangs(ILogger log, string code, ulong memberId);

    [LoggerMessage(7013, LogLevel.Error, "{Code} Member {MemberId:x} has another history, and is ignored: {Evidence}.")]
    public static partial void OtherHistory(ILogger log, string code, ulong memberId, string evidence);

    [LoggerMessage(7014, LogLevel.Error, "{Code} CORRUPT alarm: at entry {Index}, the data differs at {Members}.")]
    public static partial void Corrupt(ILogger log, string code, long index, string members);

    [LoggerMessage(
        7015, LogLevel.Error,
        "{Code} NOSPACE alarm: writes are refused. The store has {Bytes} bytes, of which {HistoryBytes} are history, "
            + "and its quota is {QuotaBytes}.")]
    public static partial void Full(ILogger log, string code, long bytes, long historyBytes, long quotaBytes);

    [LoggerMessage(
        7016, LogLevel.Warning,
        "{Code} The quota of {QuotaBytes} bytes is more than half of the {MemoryBytes} that this process may use.")]
    public static partial void QuotaExceedsMemory(ILogger log, string code, long quotaBytes, long memoryBytes);

    [LoggerMessage(7020, LogLevel.Information, "Member {MemberId:x} leads in term {Term}.")]
    public static partial void NewLeader(ILogger log, ulong memberId, long term);

    [LoggerMessage(7021, LogLevel.Information, "There is no leader in term {Term}.")]
    public static partial void NoLeader(ILogger log, long term);

    [LoggerMessage(7022, LogLevel.Information, "Sending a snapshot to member {MemberId:x}.")]
    public static partial void SendingSnapshot(ILogger log, ulong memberId);

    [LoggerMessage(7023, LogLevel.Information, "Installed the leader's snapshot: entry {Index}, revision {Revision}.")]
    public static partial void InstalledSnapshot(ILogger log, long index, long revision);

    [LoggerMessage(7024, LogLevel.Information, "The quota is {Quota}. History is compacted {When}.")]
    public static partial void Space(ILogger log, string quota, string when);

    [LoggerMessage(7025, LogLevel.Debug, "History is compacted up to revision {Revision}, because of its size.")]
    public static partial void CompactedBySize(ILogger log, long revision);

    [LoggerMessage(7026, LogLevel.Information, "The NOSPACE alarm is cleared: the store has {Bytes} bytes.")]
    public static partial void RoomAgain(ILogger log, long bytes);

    [LoggerMessage(
        7027, LogLevel.Information,
        "This embedded etcd is private to this process, so another replica of this program would run the same jobs "
        + "again. Replicas must share an etcd.")]
    public static partial void Private(ILogger log);

    [LoggerMessage(7028, LogLevel.Information, "This process starts no embedded etcd: {Reason}.")]
    public static partial void NoServer(ILogger log, string reason);

    [LoggerMessage(
        7029, LogLevel.Information,
        "The folder {Folder} has an earlier store. Until it is renamed or deleted, each start compares it with the "
        + "configured store, and waits for that store to answer.")]
    public static partial void FormerStore(ILogger log, string folder);

    [LoggerMessage(
        7030, LogLevel.Warning,
        "A connection string for etcd is set, but this process starts a private store, and UseEmbeddedEtcd does not "
        + "read that setting. To follow it, call AddConfiguredEtcd and UseConfiguredEtcd instead.")]
    public static partial void ConnectionStringUnused(ILogger log);

    [LoggerMessage(7035, LogLevel.Information, "The folder {Folder} cannot be marked as moved: {Reason}")]
    public static partial void FormerStoreNotMarked(ILogger log, string folder, string reason);
}
