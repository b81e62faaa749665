using ActorOrchestrator.Commits;
using ActorOrchestrator.Etcd;

namespace ActorOrchestrator.Inboxes;

/// <summary>Tells a sender how full etcd is. Thread-safe.</summary>
/// <param name="assumedQuotaBytes">For an etcd that does not report its quota.</param>
internal sealed class StoreSpace(ICommitStore store, InboxKeys keys, TimeProvider time, long assumedQuotaBytes)
{
    private readonly Lock _lock = new();
    private readonly SpaceEstimate _estimate = new();
    private readonly StoreContents _contents = new(store, keys.Root, time);

    /// <summary>Of the quota, as of the last <see cref="CheckAsync"/>.</summary>
    public double Share => _estimate.Share;

    public bool IsNearlyFull => _estimate.IsNearlyFull;

    /// <summary>Why a command is refused while the store is nearly full.</summary>
    public string Refusal { get; private set; } = "";

    /// <summary>Asks etcd, if that is due.</summary>
    public async ValueTask CheckAsync()
    {
        lock (_lock)
        {
            if (!_estimate.NeedsCheck(time.GetElapsedTime(0)))
            {
                return;
            }
        }

        await ReadAsync().ConfigureAwait(false);
    }

    /// <summary>Asks etcd.</summary>
    /// <returns>Null if it has not told its size.</returns>
    public async Task<StoreUsage?> ReadAsync()
    {
        StoreUsage? usage = await ReadUsageAsync().ConfigureAwait(false);
        if (usage is { IsNearlyFull: true })
        {
            string contents = await _contents.DescribeAsync(usage).ConfigureAwait(false);
            string ifAssumed = usage.IsAssumed ? " If its quota is another, set AssumedQuotaBytes." : "";
            Refusal = $"{usage.Describe()}, and the rest is kept for work that was accepted. {contents}{ifAssumed}";
        }

        lock (_lock)
        {
            _estimate.OnChecked(usage, time.GetElapsedTime(0));
        }

        return usage;
    }

    /// <inheritdoc cref="SpaceEstimate.Spend"/>
    public void Spend(int weight, bool mayWriteState)
    {
        lock (_lock)
        {
            _estimate.Spend(weight, mayWriteState);
        }
    }

    private async Task<StoreUsage?> ReadUsageAsync()
    {
        try
        {
            var quota = new StoreQuota(store, keys.Quota, assumedQuotaBytes);
            return await quota.UsageOfAsync(await store.StatusAsync().ConfigureAwait(false)).ConfigureAwait(false);
        }
        catch (EtcdException)
        {
            // Some releases tell their status only to root, and an outage shows in the write. The limits still hold.
            return null;
        }
    }
}
