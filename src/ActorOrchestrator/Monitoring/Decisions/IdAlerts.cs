using ActorOrchestrator.Commits;
using ActorOrchestrator.Entities;
using ActorOrchestrator.Entities.Ids;

namespace ActorOrchestrator.Monitoring;

/// <summary>Warns hours before the ids of entities fill the store or the hosts. Pure.</summary>
/// <remarks>Kinds share both, so an alert adds up several kinds. Its subject is the kind with the most ids.</remarks>
internal static class IdAlerts
{
    public const string StoreCode = "AO-JOB-0352";
    public const string MemoryCode = "AO-JOB-0353";

    // If the ids take less of the quota than this, something else fills the store.
    private const double MinShareOfStore = 0.125;

    private static readonly string Within = $"within {ListText.CountOf((long)IdForecast.Horizon.TotalHours, "hour")}";

    /// <returns>Null also if the store is nearly full already, which has its own alert.</returns>
    public static Alert? OfStore(IReadOnlyList<PartitionIds> partitions, StoreUsage usage)
    {
        long now = partitions.Sum(one => one.Report.Outlook.Now.Stored);
        long later = partitions.Sum(one => one.Report.Outlook.Later.Stored);
        StoreUsage expected = usage with { UsedBytes = usage.UsedBytes + later - now };
        if (usage.IsNearlyFull || !expected.IsNearlyFull || later < usage.QuotaBytes * MinShareOfStore)
        {
            return null;
        }

        string kind = LargestKindOf(partitions);
        string text = $"At the recent rate, the ids of commands grow from {IdSize.Text(now)} to {IdSize.Text(later)} "
            + $"{Within}. etcd then uses over four fifths of its quota of {IdSize.Text(usage.QuotaBytes)}, and begins "
            + $"to refuse commands. Raise the quota, {SharedRemedies(kind)}";
        return new Alert(Severity.Warning, Area.Entity, kind, text) { Code = StoreCode };
    }

    /// <param name="isAlive">Whether a member runs. A partition that is stopped still names its last host.</param>
    public static IEnumerable<Alert> OfMemory(IReadOnlyList<PartitionIds> partitions, Func<string, bool> isAlive) =>
        PoolsOf(partitions).Select(pool => OfPool(pool, isAlive)).OfType<Alert>();

    private static Alert? OfPool(List<PartitionIds> pool, Func<string, bool> isAlive)
    {
        long[] limits =
        [
            .. pool.Select(one => one.Report).Where(report => isAlive(report.Host))
                .DistinctBy(report => report.Host, StringComparer.Ordinal).Select(report => report.HostLimit),
        ];
        if (limits is [])
        {
            return null;
        }

        long now = pool.Sum(one => one.Report.Outlook.Now.Memory);
        long peak = Math.Max(now, pool.Sum(one => one.Report.Outlook.Later.Memory));
        bool isAlone = limits.Length == 1;
        long room = isAlone ? limits[0] : limits.Sum() - limits.Max();
        if (peak <= room)
        {
            return null;
        }

        string kind = LargestKindOf(pool);
        string growth = peak > now ? $", and at the recent rate {IdSize.Text(peak)} {Within}" : "";
        string hosts = isAlone
            ? $"Their only host has {IdSize.Text(room)} for them"
            : $"Their hosts have {IdSize.Text(limits.Sum())} for them, and {IdSize.Text(room)} after the loss of one";
        string text = $"The ids of commands need {IdSize.Text(now)} of memory{growth}. {hosts}. A partition whose ids "
            + $"fit nowhere stops. Start another host, give the hosts more memory, {SharedRemedies(kind)}";
        return new Alert(Severity.Warning, Area.Entity, kind, text) { Code = MemoryCode };
    }

    // Different services can host different kinds, and cannot take over each other's partitions. So only hosts that
    // are connected by common kinds count together.
    private static List<List<PartitionIds>> PoolsOf(IReadOnlyList<PartitionIds> partitions)
    {
        List<List<PartitionIds>> pools = [];
        foreach (IGrouping<string, PartitionIds> kind in partitions.GroupBy(one => one.Kind, StringComparer.Ordinal))
        {
            var hosts = kind.Select(one => one.Report.Host).ToHashSet(StringComparer.Ordinal);
            List<List<PartitionIds>> connected =
                pools.FindAll(pool => pool.Exists(one => hosts.Contains(one.Report.Host)));
            pools.RemoveAll(connected.Contains);
            pools.Add([.. connected.SelectMany(pool => pool), .. kind]);
        }

        return pools;
    }

    private static string LargestKindOf(IEnumerable<PartitionIds> partitions) => partitions
        .GroupBy(one => one.Kind, StringComparer.Ordinal)
        .MaxBy(kind => kind.Sum(one => one.Report.Outlook.Later.Memory))!.Key;

    private static string SharedRemedies(string kind) =>
        $"set a short DuplicateWindow for new calls, or run `ao entity forget-ids {kind} --older-than DURATION`.";
}

/// <summary>What one partition of a kind has reported about its ids.</summary>
internal sealed record PartitionIds(string Kind, IdReport Report);
