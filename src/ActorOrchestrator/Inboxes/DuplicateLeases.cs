using ActorOrchestrator.Commits;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;

namespace ActorOrchestrator.Inboxes;

/// <summary>The leases under which the ids of commands are remembered. Nobody keeps them alive, so etcd forgets the ids
/// by itself, also after their sender has ended. Not thread-safe.</summary>
internal sealed class DuplicateLeases(ICommitStore store, TimeProvider time)
{
    // etcd deletes the keys of a lease in one step, which holds up all other writes.
    private const int MaxKeys = 5_000;

    // Covers a request that is on its way while its lease is replaced.
    private static readonly TimeSpan Slack = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan MinUse = TimeSpan.FromMinutes(1);

    private readonly Dictionary<TimeSpan, Lease> _leases = [];

    /// <summary>A lease for one more key, which lasts at least for the window.</summary>
    /// <exception cref="EtcdException">None could be granted.</exception>
    public async ValueTask<long> TakeAsync(TimeSpan window)
    {
        TimeSpan now = time.GetElapsedTime(0);
        if (!_leases.TryGetValue(window, out Lease? lease) || now >= lease.UsableUntil || lease.Keys >= MaxKeys)
        {
            TimeSpan use = window / 10 > MinUse ? window / 10 : MinUse;
            var request = new LeaseGrantRequest { TTL = (long)Math.Ceiling((window + use + Slack).TotalSeconds) };
            LeaseGrantResponse granted = await store.GrantLeaseAsync(request).ConfigureAwait(false);
            _leases[window] = lease = new Lease(granted.ID, now + use);
        }

        lease.Keys++;
        return lease.Id;
    }

    /// <summary>One of them is gone: it was revoked, or etcd was restored.</summary>
    public void Forget() => _leases.Clear();

    private sealed record Lease(long Id, TimeSpan UsableUntil)
    {
        public int Keys { get; set; }
    }
}
