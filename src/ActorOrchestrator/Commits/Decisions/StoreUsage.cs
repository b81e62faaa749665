using ActorOrchestrator.Etcd.Protocol;

namespace ActorOrchestrator.Commits;

/// <summary>How much of its quota a member of etcd uses.</summary>
/// <param name="UsedBytes">Without free pages, which etcd reuses.</param>
/// <param name="QuotaBytes">Negative for none.</param>
/// <param name="IsAssumed">Whether the server does not tell its quota, as etcd before 3.6.</param>
internal sealed record StoreUsage(long UsedBytes, long QuotaBytes, bool IsAssumed)
{
    public const double NearlyFullShare = 0.8;

    // etcd's default, and for a store above that the largest quota that it advises.
    public const long DefaultQuota = 2L << 30;
    private const long LargestQuota = 8L << 30;

    public double Share => QuotaBytes > 0 ? (double)UsedBytes / QuotaBytes : 0;

    /// <summary>The embedded etcd lets history fill three quarters, so less is no sign of trouble.</summary>
    public bool IsNearlyFull => Share >= NearlyFullShare;

    /// <summary>The beginning of a sentence.</summary>
    public string Describe()
    {
        double quota = QuotaBytes / (double)(1 << 20);
        string whose = IsAssumed ? "an assumed" : "its";
        return FormattableString.Invariant($"etcd uses {(int)(Share * 100)}% of {whose} quota of {quota:0.#} MiB");
    }

    /// <param name="assumedBytes">The quota of an etcd that does not report it.</param>
    public static StoreUsage Of(StatusResponse status, long assumedBytes = DefaultQuota)
    {
        long used = status.DbSizeInUse > 0 ? status.DbSizeInUse : status.DbSize;
        // If nobody has stated a quota, a file that has outgrown the default shows that the real one is larger.
        long assumed = assumedBytes == DefaultQuota && status.DbSize > DefaultQuota ? LargestQuota : assumedBytes;
        bool isAssumed = status.DbSizeQuota == 0;
        return new StoreUsage(used, isAssumed ? assumed : status.DbSizeQuota, isAssumed);
    }
}

/// <summary>Extrapolates the growth of a store over the last hour. Pure.</summary>
internal sealed class StoreGrowth
{
    private static readonly TimeSpan Step = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan Window = TimeSpan.FromHours(1);
    private static readonly TimeSpan MaxForecast = TimeSpan.FromDays(365);

    private readonly Queue<(TimeSpan At, long Bytes)> _samples = new();
    private TimeSpan? _sampledAt;

    /// <param name="usage">As it is now.</param>
    /// <param name="now">On the monotonic clock.</param>
    /// <returns>The time until the store is full; null if it does not grow, or was not observed for long enough.
    /// </returns>
    public TimeSpan? Forecast(StoreUsage usage, TimeSpan now)
    {
        if (_sampledAt is not { } last || now - last >= Step)
        {
            _samples.Enqueue((now, usage.UsedBytes));
            _sampledAt = now;
        }

        while (now - _samples.Peek().At > Window)
        {
            _samples.Dequeue();
        }

        (TimeSpan since, long bytes) = _samples.Peek();
        if (now - since < Step || usage.UsedBytes <= bytes || usage.QuotaBytes <= 0)
        {
            return null;
        }

        double bytesPerSecond = (usage.UsedBytes - bytes) / (now - since).TotalSeconds;
        double seconds = Math.Max(0, usage.QuotaBytes - usage.UsedBytes) / bytesPerSecond;
        return seconds < MaxForecast.TotalSeconds ? TimeSpan.FromSeconds(seconds) : null;
    }
}
