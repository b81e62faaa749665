using ActorOrchestrator.Commits;

namespace ActorOrchestrator.Monitoring;

/// <summary>How fast etcd has grown since a revision that it may still keep. Pure.</summary>
/// <param name="Revision">Of the store when the observation began.</param>
/// <param name="UsedBytes">At that time.</param>
/// <param name="At">That time, on the monotonic clock.</param>
internal sealed record HistoryGrowth(long Revision, long UsedBytes, TimeSpan At)
{
    private const long FirstRevision = 1;

    /// <summary>The revision that calls for an alert if etcd still has it; null if the growth is harmless.</summary>
    /// <remarks>etcd does not report its flags. A store that was compacted once may have a long retention, so it gets
    /// more time than one that never was. A new store with the advised flag compacts within ten minutes.</remarks>
    public long? SuspectRevision(StoreUsage usage, TimeSpan now, bool wasCompacted)
    {
        double minutes = (now - At).TotalMinutes;
        if (minutes < 1 || usage.UsedBytes <= UsedBytes || usage.QuotaBytes <= 0)
        {
            return null;
        }

        double minutesLeft = minutes * (usage.QuotaBytes - usage.UsedBytes) / (usage.UsedBytes - UsedBytes);
        double daysLeft = minutesLeft / TimeSpan.MinutesPerDay;
        if (minutesLeft < 2 * minutes)
        {
            return Revision;
        }

        bool fillsSoon = (minutes >= 2 && daysLeft < 1) || (minutes >= 15 && daysLeft < 30);
        return fillsSoon && !wasCompacted ? FirstRevision : null;
    }
}
