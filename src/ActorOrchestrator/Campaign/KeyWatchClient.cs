using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;

namespace ActorOrchestrator.Campaign;

/// <summary>Follows one key that is not to be deleted.</summary>
internal static class KeyWatchClient
{
    /// <summary>Waits until a key is deleted, or deleted and created anew by somebody.</summary>
    /// <param name="etcd">The store.</param>
    /// <param name="token">The key.</param>
    /// <param name="stop">Stops waiting.</param>
    /// <param name="seenAt">A revision at which it still existed, so that etcd need not search its history.</param>
    /// <exception cref="OperationCanceledException">Nobody wants to know any more.</exception>
    /// <exception cref="EtcdException">etcd refuses to show the key.</exception>
    public static async Task UntilGoneAsync(
        IEtcdClient etcd, FenceToken token, CancellationToken stop, long seenAt = 0)
    {
        long from = Math.Max(token.CreateRevision, seenAt) + 1;
        var key = KeyRange.Single(token.Key.Bytes);
        while (!await IsDeletedAsync(etcd, key, from, stop).ConfigureAwait(false))
        {
            // The history is compacted, or the client has given the watch up: how is it now? The read has its own pace.
            RangeResponse now = await etcd.Kv.RangeAsync(
                new RangeRequest { Key = key.Key, KeysOnly = true },
                new CallOptions { Deadline = Timeout.InfiniteTimeSpan },
                stop).ConfigureAwait(false);
            if (now.Kvs is not [var found] || found.CreateRevision != token.CreateRevision)
            {
                return;
            }

            from = now.Header.Revision + 1;
        }
    }

    private static async Task<bool> IsDeletedAsync(
        IEtcdClient etcd, KeyRange key, long from, CancellationToken stop)
    {
        IEtcdWatcher watcher = etcd.Watch.Open(new WatchSpec(key) { StartRevision = from, NoPut = true });
        await using (watcher.ConfigureAwait(false))
        {
            try
            {
                await foreach (WatchBatch batch in watcher.ReadAllAsync(stop).ConfigureAwait(false))
                {
                    if (batch.Events.Count > 0)
                    {
                        return true;
                    }
                }
            }
            catch (EtcdException lost) when (lost.Class is not ErrorClass.Permanent)
            {
                // The caller reads how it is.
            }
        }

        return false;
    }
}
