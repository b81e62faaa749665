using System.Buffers;
using ActorOrchestrator.EtcdServer.Auth;
using ActorOrchestrator.EtcdServer.Leases;
using ActorOrchestrator.EtcdServer.Mvcc;
using ActorOrchestrator.EtcdServer.Snapshots;
using ActorOrchestrator.EtcdServer.Storage;
using Google.Protobuf;

namespace ActorOrchestrator.EtcdServer.Bolt;

/// <summary>Turns a snapshot of etcd into one of this server. It reads the file twice: to check, then to copy.
/// </summary>
internal sealed class EtcdImport
{
    private const int BlockBytes = 64 << 10;

    private readonly EtcdDatabase _source;
    private readonly CancellationToken _stop;
    private readonly ImmutableArray<LeaseItem> _leases;
    private readonly AuthImage _auth;

    // The keys that an unfinished compaction still had to look at, each with its last revision up to there.
    private readonly Dictionary<ByteString, (long Main, int Sub)> _compacting = [];

    /// <summary>Reads and checks the whole file.</summary>
    /// <param name="file">Not disposed here.</param>
    /// <param name="path">For messages.</param>
    /// <param name="stop">Gives up, here or in <see cref="WriteTo"/>.</param>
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

    /// <summary>Writes all sections. Alarms are left out: they belong to members of the old cluster.</summary>
    /// <param name="writer">Has no item yet.</param>
    /// <param name="members">Of the new cluster.</param>
    public void WriteTo(SnapshotWriter writer, IEnumerable<Member> members)
    {
        Span<byte> header = stackalloc byte[2 * sizeof(long)];
        var numbers = new ByteWriter(header);
        numbers.Int64(Revision);
        numbers.Int64(_source.CompactRevision);
        writer.Add(SnapshotSection.Header, header);
        Add(writer, SnapshotSection.Members, members);
        Add(writer, SnapshotSection.Leases, _leases.Select(lease =>
            new LeaseTimeToLiveResponse { ID = lease.Id, GrantedTTL = lease.Ttl, TTL = lease.Remaining }));
        Add(writer, SnapshotSection.Leases, MissingLeases.Select(id =>
            new LeaseTimeToLiveResponse { ID = id, GrantedTTL = EtcdDatabase.LongestTtl }));

        var block = new ArrayBufferWriter<byte>();
        foreach (Record record in _source.Changes(_stop).Where(OutlivesCompaction))
        {
            record.WriteTo(block);
            if (block.WrittenCount >= BlockBytes)
            {
                writer.Add(SnapshotSection.Records, block.WrittenSpan);
                block.ResetWrittenCount();
            }
        }

        writer.Add(SnapshotSection.Records, block.WrittenSpan);
        var status = new AuthStatusResponse { Enabled = _auth.IsEnabled, AuthRevision = (ulong)_auth.Revision };
        Add(writer, SnapshotSection.Auth, [status]);
        Add(writer, SnapshotSection.Users, _auth.Users);
        Add(writer, SnapshotSection.Roles, _auth.Roles);
    }

    // Below the compact revision, the store expects nothing but the values that are current at that revision.
    private bool OutlivesCompaction(Record record) => record.Main >= _source.CompactRevision
        || (!record.IsTombstone
            && (!_compacting.TryGetValue(KeyOf(record), out (long, int) last) || last == (record.Main, record.Sub)));

    private static ByteString KeyOf(Record record) => UnsafeByteOperations.UnsafeWrap(record.Key);

    private static void Add(SnapshotWriter writer, SnapshotSection section, IEnumerable<IMessage> messages)
    {
        foreach (IMessage message in messages)
        {
            writer.Add(section, message.ToByteArray());
        }
    }
}
