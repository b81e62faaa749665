using ActorOrchestrator.EtcdServer.Mvcc;
using ActorOrchestrator.EtcdServer.Services;
using ActorOrchestrator.EtcdServer.Storage;

namespace ActorOrchestrator.EtcdServer.Hosting;

/// <summary>Chooses the <see cref="SpaceRules"/> of a server from its options, its memory and its folder.</summary>
internal static class StoreSpace
{
    // Orchestrators need history only to resume their watches, and list their keys again when it is gone.
    private const long SmallHistoryBytes = 64 << 20;

    /// <summary>Whether the operator has left it to the server how much history stays.</summary>
    public static bool ChoosesRetention(EtcdServerOptions options) =>
        options is { AutoCompactionRetention: EtcdServerOptions.RetentionBySize, ActsAsEtcd: false };

    /// <param name="options">Checked.</param>
    /// <param name="store">After its start.</param>
    /// <param name="isNew">Whether this start has created the store.</param>
    public static SpaceRules Of(EtcdServerOptions options, StoreView store, bool isNew)
    {
        MemoryBudget memory = options.Memory;
        bool compactsBySize = ChoosesRetention(options);

        // History that may be compacted is no reason to take memory that the garbage collector needs.
        long keptBytes = store.SizeBytes - (compactsBySize ? store.HistoryBytes : 0);
        long quota = options.QuotaBackendBytes switch
        {
            0 => memory.DefaultQuota(keptBytes),
            < 0 => 0,
            var bytes => bytes,
        };
        if (quota > memory.MaxQuota)
        {
            ServerLog.QuotaExceedsMemory(options.Log, "AO-SRV-7016", quota, memory.AvailableBytes);
        }

        bool isSmall = options.IsForOrchestrator && HasSmallHistory(options.DataDir, isNew) && compactsBySize;
        long maxHistory = Math.Min(
            isSmall ? SmallHistoryBytes : long.MaxValue, (long)(memory.MaxQuota * SpaceRules.UsualShare));
        string history = (compactsBySize, options.AutoCompactionRetention) switch
        {
            (true, _) => isSmall && quota is 0 or > SmallHistoryBytes ? "beyond 64 MiB" : "before it fills the quota",
            (_, > 0) => "by its retention",
            _ => "only on request",
        };
        ServerLog.Space(options.Log, quota == 0 ? "unlimited" : $"{quota / 1048576.0:0.##} MiB", history);
        return new SpaceRules(quota)
        {
            CompactsBySize = compactsBySize,
            MaxHistoryBytes = maxHistory,
            ClearsAlarm = !options.ActsAsEtcd,
        };
    }

    // A folder that has kept all its history may have readers that rely on it.
    private static bool HasSmallHistory(string? dataDir, bool isNew)
    {
        if (dataDir is null)
        {
            return true;
        }

        var folder = new DataFolder(dataDir);
        if (isNew)
        {
            folder.MarkSmallHistory(new FileDisk());
        }

        return File.Exists(folder.SmallHistory);
    }
}
