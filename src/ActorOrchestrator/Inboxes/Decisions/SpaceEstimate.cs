using ActorOrchestrator.Commits;

namespace ActorOrchestrator.Inboxes;

/// <summary>What a sender knows of etcd's free space, and when it must ask again. Pure.</summary>
internal sealed class SpaceEstimate
{
    private const int WeightBetweenChecks = 1_024;

    private static readonly TimeSpan FullStoreAge = TimeSpan.FromSeconds(1);

    private long _weightLeft;
    private long _entityCommandsLeft;
    private TimeSpan _checkedAt;

    /// <summary>Of the quota; 0 if it is not known.</summary>
    public double Share { get; private set; }

    public bool IsNearlyFull => Share >= StoreUsage.NearlyFullShare;

    public bool NeedsCheck(TimeSpan now) =>
        _weightLeft <= 0 || _entityCommandsLeft < 0 || (IsNearlyFull && now - _checkedAt >= FullStoreAge);

    /// <param name="usage">Null if etcd has not told it.</param>
    public void OnChecked(StoreUsage? usage, TimeSpan now)
    {
        Share = usage?.Share ?? 0;
        _checkedAt = now;
        _weightLeft = WeightBetweenChecks;

        // The smallest command can make an entity write the largest state.
        long freeBytes = usage is { QuotaBytes: > 0 } ? Math.Max(0, usage.QuotaBytes - usage.UsedBytes) : long.MaxValue;
        _entityCommandsLeft = freeBytes / 2 / Limits.InputBytes;
    }

    public void Spend(InboxDemand demand)
    {
        _weightLeft -= demand.Weight;
        if (demand.Path.IsEntities)
        {
            _entityCommandsLeft -= demand.Weight;
        }
    }
}
