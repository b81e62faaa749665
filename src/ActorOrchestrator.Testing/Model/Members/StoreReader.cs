using Google.Protobuf;

namespace ActorOrchestrator.Testing.Model.Members;

/// <summary>What is committed, for faults and tests: read at once, at whichever member is furthest.</summary>
internal sealed class StoreReader(ModelCluster cluster)
{
    public long Revision => cluster.Front.View.Revision;

    /// <summary>−1 before the first compaction.</summary>
    public long CompactRevision => cluster.Front.View.CompactRevision;

    /// <summary>The ids of all leases, ascending.</summary>
    public long[] Leases => [.. cluster.Front.Leases.ToItems().Select(lease => lease.Id).Order()];

    /// <returns>The response without a header.</returns>
    public RangeResponse Range(RangeRequest request) => cluster.Front.View.Range(request);

    public bool HasLease(long id) => cluster.Front.Leases.Exists(id);

    /// <summary>In no order; none for an unknown lease.</summary>
    public IEnumerable<ByteString> KeysOf(long lease) =>
        cluster.Front.Leases.KeysOf(lease).Select(key => UnsafeByteOperations.UnsafeWrap(key));

    /// <summary>The seconds that a lease was granted, and those left of it: all of them while no leader counts.
    /// </summary>
    public (long Granted, long Left) TtlOf(long lease)
    {
        long granted = cluster.Front.Leases.ToItems().Single(item => item.Id == lease).Ttl;
        LeaseTimeToLiveResponse? counted = cluster.Faces.Where(face => face.Leads)
            .MaxBy(face => face.Process?.Core.Progress.Term)?.Process?.Core.Leases.TimeToLive(new() { ID = lease });
        return (granted, Math.Max(0, counted?.TTL ?? granted));
    }
}
