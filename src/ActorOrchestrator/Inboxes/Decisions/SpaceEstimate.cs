using ActorOrchestrator.Commits;

namespace ActorOrchestrator.Inboxes;

/// <summary>What a sender knows of etcd's free space, and when it must ask again. Pure.</summary>
internal sealed class SpaceEstimate
{
    private const int WeightBetweenChecks = 1_024;

    private static readonly TimeSpan FullStoreAge = TimeSpan.FromSeconds(1);

    private long _weightLeft;
    private long _statesLeft;
    private TimeSpan _checkedAt;

    /// <summary>Of the quota; 0 if it is not known.</summary>
    public double Share { get; private set; }

    public bool IsNearlyFull => Share >= StoreUsage.NearlyFullShare;

    public bool NeedsCheck(TimeSpan now) =>
        _weightLeft <= 0 || _statesLeft < 0 || (IsNearlyFull && now - _checkedAt >= FullStoreAge);

    /// <param name="usage">Null if etcd has not told it.</param>
    public void OnChecked(StoreUsage? usage, TimeSpan now)
    {
        Share = usage?.Share ?? 0;
        _checkedAt = now;
        _weightLeft = WeightBetweenChecks;

        // The smallest command can make its receiver write the largest state.
        long freeBytes = usage is { QuotaBytes: > 0 } ? Math.Max(0, usage.QuotaBytes - usage.UsedBytes) : long.MaxValue;
        _statesLeft = freeBytes / 2 / Limits.InputBytes;
    }

    /// <param name="mayWriteState">Whether each command can make its receiver store a new state.</param>
    public void Spend(int weight, bool mayWriteState)
    {
        _weightLeft -= weight;
        if (mayWriteState)
        {
            _statesLeft -= weight;
        }
    }
}
