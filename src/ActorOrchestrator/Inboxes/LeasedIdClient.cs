using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using Google.Protobuf;

namespace ActorOrchestrator.Inboxes;

/// <summary>Removes the ids of release 0.4.0, which lie under leases that nobody renews. Such a lease may never expire,
/// because each restart or election of etcd gives it its whole TTL again. Calls must not overlap.</summary>
internal sealed class LeasedIdClient(IEtcdClient etcd, InboxKeys keys)
{
    // A shorter search costs so little that it is repeated, and so finds what older processes have added since.
    private const int LongSearchKeys = 10_000;

    private static readonly TimeSpan SearchInterval = TimeSpan.FromDays(1);
    private static readonly TimeSpan PauseAfterFailure = TimeSpan.FromMinutes(5);

    private readonly PriorityQueue<long, DateTimeOffset> _leases = new();
    private DateTimeOffset _nextSearch;

    /// <exception cref="EtcdException">A request has failed. The next call continues the work.</exception>
    public async Task ExpireAsync(DateTimeOffset now, CancellationToken stop)
    {
        if (now >= _nextSearch)
        {
            _nextSearch = now + PauseAfterFailure;
            await SearchAsync(stop).ConfigureAwait(false);
            _nextSearch = now + SearchInterval;
        }

        while (_leases.TryPeek(out long lease, out DateTimeOffset end) && end <= now)
        {
            try
            {
                await etcd.Lease.RevokeAsync(lease, default, stop).ConfigureAwait(false);
            }
            catch (EtcdException gone) when (gone.Is(EtcdErrorTexts.LeaseNotFound))
            {
                // It has expired by itself.
            }

            _leases.Dequeue();
        }
    }

    private async Task SearchAsync(CancellationToken stop)
    {
        var mark = new RangeRequest { Key = ByteString.CopyFromUtf8(keys.NoLeasedIds) };
        if ((await etcd.Kv.RangeAsync(mark, default, stop).ConfigureAwait(false)).Count > 0)
        {
            return;
        }

        // Each id of a lease was stamped when the lease was granted or later, so any of them gives a safe end.
        Dictionary<long, DateTimeOffset> stampedAt = [];
        long searched = 0;
        await foreach (RangePage page in etcd.Kv.RangePagesAsync(keys.AllSeen, null, stop).ConfigureAwait(false))
        {
            foreach (KeyValue id in page.Kvs)
            {
                searched++;
                if (id.Lease != 0)
                {
                    stampedAt.TryAdd(id.Lease, InboxKeys.StampedAt(id.Value.ToStringUtf8()));
                }
            }
        }

        _leases.Clear();
        foreach ((long lease, DateTimeOffset time) in stampedAt)
        {
            LeaseTimeToLiveResponse found =
                await etcd.Lease.TimeToLiveAsync(lease, keys: false, default, stop).ConfigureAwait(false);
            _leases.Enqueue(lease, time.AddSeconds(found.GrantedTTL));
        }

        if (stampedAt.Count == 0 && searched >= LongSearchKeys)
        {
            await etcd.Kv.PutAsync(new PutRequest { Key = mark.Key }, default, stop).ConfigureAwait(false);
        }
    }
}
