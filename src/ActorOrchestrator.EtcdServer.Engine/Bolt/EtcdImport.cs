using ActorOrchestrator.EtcdServer.Auth;
using ActorOrchestrator.EtcdServer.Leases;
using ActorOrchestrator.EtcdServer.Mvcc;
using ActorOrchestrator.EtcdServer.Snapshots;
using ActorOrchestrator.EtcdServer.Storage;
using Google.Protobuf;

namespace ActorOrchestrator.EtcdServer.Bolt;

/// <summary>Reads a snapshot in the format of etcd: once to check it, and again whenever its records are needed.
/// </summary>
internal sealed class EtcdImport
{
    private readonly EtcdDatabase _source;
    private readonly CancellationToken _stop;
    private readonly ImmutableArray<LeaseItem> _leases;
    private readonly AuthImage _auth;

    // The keys that an unfinished compaction still had to look at, each with its last revision up to there.
    private readonly Dictionary<ByteString, (long Main, int Sub)> _compacting = [];

    /// <summary>Reads and checks the whole file.</summary>
    /// <param name="file">Not disposed here.</param>
    /// <param name="path">For messages.</param>
    /// <param name="stop">Gives up, here or while the records are read.</param>
    /// <exception cref="ServerException">It is damaged, or not a snapshot of etcd.</exception>
    public EtcdImport(IDiskFile file, string path, CancellationToken stop)
    {
        _source = new EtcdDatabase(new BoltReader(file, path));
        _stop = stop;
        _leases = [.. _source.Leases()];
        _auth = _source.ReadAuth();

        // Before etcd 3.5.16, a compaction at a delete may have removed the last revision.
        Revision = Math.Max(1, _source.CompactRevision);
        HashSet<long> granted = [0, .. _leases.Select(lease => lease.Id)];
        Dictionary<ByteString, long> withoutLease = [];
        foreach (Record record in _source.Changes(stop))
        {
            Changes++;
            Revision = Math.Max(Revision, record.Main);
            if (record.Main > _source.FinishedCompaction && record.Main <= _source.CompactRevision)
            {
                _compacting[ByteString.CopyFrom(record.KeySpan)] = (record.Main, record.Sub);
            }

            if (!granted.Contains(record.Lease))
            {
                withoutLease[ByteString.CopyFrom(record.KeySpan)] = record.Lease;
            }
            else if (withoutLease.Count > 0)
            {
                withoutLease.Remove(KeyOf(record));
            }
        }

        MissingLeases = [.. withoutLease.Values.Distinct().Order()];
    }

    /// <summary>The revision of the store.</summary>
    public long Revision { get; }

    /// <summary>How many changes of keys the file has.</summary>
    public long Changes { get; }

    /// <summary>Leases that etcd has lost although keys are attached to them. It keeps such keys for ever, so they are
    /// granted again with the longest time to live.</summary>
    public ImmutableArray<long> MissingLeases { get; }

    /// <summary>What it holds. The records are read from the file, which must still be open then.</summary>
    public StoreContent Content => new(
        Revision,
        _source.CompactRevision,
        [.. _leases, .. MissingLeases.Select(id => new LeaseItem(id, EtcdDatabase.LongestTtl, 0))],
        _auth,
        _source.Changes(_stop).Where(OutlivesCompaction));

    // Below the compact revision, the store expects nothing but the values that are current at that revision.
    private bool OutlivesCompaction(Record record) => record.Main >= _source.CompactRevision
        || (!record.IsTombstone
            && (!_compacting.TryGetValue(KeyOf(record), out (long, int) last) || last == (record.Main, record.Sub)));

    private static ByteString KeyOf(Record record) => UnsafeByteOperations.UnsafeWrap(record.Key);
}
