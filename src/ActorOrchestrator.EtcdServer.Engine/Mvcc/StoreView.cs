using ActorOrchestrator.EtcdServer.Grpc;
using Google.Protobuf;

namespace ActorOrchestrator.EtcdServer.Mvcc;

/// <summary>The store at one revision. Immutable: any thread may read it, without a lock.</summary>
/// <param name="keys">The newest records.</param>
/// <param name="log">The changes since the last compaction.</param>
/// <param name="horizon">How far back it can be read.</param>
/// <param name="revision">The current revision.</param>
/// <param name="sizeBytes">The memory of all records.</param>
internal sealed class StoreView(KeyTree keys, LogView log, Horizon horizon, long revision, long sizeBytes) : IHistory
{
    // As a key the first one, as a range end none.
    private static readonly ByteString Zero = ByteString.CopyFrom(0);

    /// <inheritdoc/>
    public long Revision => revision;

    /// <inheritdoc/>
    public long CompactRevision => horizon.Revision;

    /// <summary>How many keys there are.</summary>
    public long KeyCount => keys.Count;

    /// <summary>An estimate of the memory that all keys and their history take, which the quota counts.</summary>
    public long SizeBytes => sizeBytes;

    /// <summary>The part of <see cref="SizeBytes"/> that replaced values and deletions take.</summary>
    public required long HistoryBytes { get; init; }

    private RangeReader Reader => new(keys, revision, horizon);

    /// <summary>The oldest revision whose compaction frees some bytes; the current one if none does.</summary>
    public long RevisionThatFrees(long bytes)
    {
        for (long position = log.First; position < log.End; position++)
        {
            if (log[position] is { } record && (bytes -= FreedWith(record)) <= 0)
            {
                // A deletion is kept at the compact revision itself.
                return Math.Min(revision, record.Main + (record.IsTombstone ? 1 : 0));
            }
        }

        return revision;

        static long FreedWith(Record record) => (record.IsTombstone ? record.SizeBytes : 0)
            + (record.Previous is { IsTombstone: false } replaced ? replaced.SizeBytes : 0);
    }

    /// <summary>Answers a range with what is stored, without taking it apart.</summary>
    /// <param name="request">Checked by <see cref="RequestCheck"/>.</param>
    /// <param name="header">The whole header of the answer; must not change any more.</param>
    /// <exception cref="RefusedException">The revision is compacted, or in the future.</exception>
    public Reply Range(RangeRequest request, ResponseHeader header) =>
        new(new EncodedRange(header, Reader.Read(request)));

    /// <summary>Answers a range with a message, without a header.</summary>
    /// <exception cref="RefusedException">The revision is compacted, or in the future.</exception>
    public RangeResponse Range(RangeRequest request) => Reader.Read(request).ToMessage(header: null);

    /// <inheritdoc cref="RangeReader.Scan"/>
    public IEnumerable<Record> Scan(KeyRange range, long at) => Reader.Scan(range, at);

    /// <summary>Answers a transaction that only reads (T6), without the outer header.</summary>
    /// <param name="request">One that <see cref="RequestCheck.IsReadOnly"/>.</param>
    /// <exception cref="RefusedException">The revision of a range is compacted, or in the future.</exception>
    public TxnResponse Txn(TxnRequest request)
    {
        var response = new TxnResponse { Succeeded = CompareRule.AllHold(request.Compare, keys) };
        foreach (RequestOp operation in response.Succeeded ? request.Success : request.Failure)
        {
            Reader.CheckPart(operation.RequestRange);
            response.Responses.Add(new ResponseOp { ResponseRange = Reader.ReadPart(operation.RequestRange) });
        }

        return response;
    }

    /// <summary>etcd's HashKV (M9): equal histories have equal numbers.</summary>
    /// <param name="at">The revision; 0 for the current one.</param>
    /// <exception cref="RefusedException">The revision is compacted, or in the future.</exception>
    public uint HashKv(long at)
    {
        var hash = new KvHash();
        if (at < 0)
        {
            return hash.Value;
        }

        at = Reader.RevisionOf(at);
        using StoreImage hold = OpenImage();
        foreach (Record record in Kept(at))
        {
            hash.Add(record);
        }

        AddChanges(ref hash, at);
        return hash.Value;
    }

    /// <summary>Adds all that a reader can see, whether or not the last compaction is finished. Unlike
    /// <see cref="HashKv"/> it needs no memory. The caller holds an image.</summary>
    public void AddTo(ref KvHash hash)
    {
        hash.Add(revision);
        hash.Add(CompactRevision);
        foreach (Record newest in keys.In(KeyRange.Everything))
        {
            if (!newest.IsTombstone)
            {
                hash.Add(newest.Main);
            }

            if (CompactRevision > 1 && newest.At(CompactRevision) is { IsTombstone: false } kept)
            {
                hash.Add(kept);
            }
        }

        AddChanges(ref hash, revision);
    }

    /// <summary>Begins to write a snapshot. Call it where the view was published, before the next compaction.</summary>
    public StoreImage OpenImage() => new(keys, log, horizon);

    /// <inheritdoc/>
    public long PositionOf(long revision) => log.PositionOf(revision);

    /// <inheritdoc/>
    public ReadOnlySpan<Record?> ReadAt(long position) => log.From(position);

    private void AddChanges(ref KvHash hash, long upTo)
    {
        long end = log.PositionOf(upTo + 1);
        for (long position = log.PositionOf(CompactRevision + 1); position < end; position++)
        {
            if (log[position] is { } record)
            {
                hash.Add(record);
            }
        }
    }

    // What counts of the compacted part: what is still there at a revision. If nothing is, everything that was there.
    private List<Record> Kept(long at)
    {
        if (CompactRevision <= 1)
        {
            return [];
        }

        List<Record> kept = AllAt(at);
        if (kept.Count == 0)
        {
            kept = AllAt(CompactRevision);
        }

        kept.RemoveAll(record => record.Main > CompactRevision);
        kept.Sort((one, other) => (one.Main, one.Sub).CompareTo((other.Main, other.Sub)));
        return kept;
    }

    private List<Record> AllAt(long at) =>
        Reader.Read(new RangeRequest { Key = Zero, RangeEnd = Zero, Revision = at }).Records;
}
