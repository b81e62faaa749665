using ActorOrchestrator.EtcdServer.Leases;

namespace ActorOrchestrator.EtcdServer.Mvcc;

/// <summary>All keys with their history (M3, M7). It does what the log's entries say, one at a time.</summary>
/// <remarks>
/// <para>One thread at a time, but for <see cref="View"/>. A pure function of the calls so far: no clock, no options.
/// </para>
/// <para>A refusal leaves no trace (T5). Requests were checked by <see cref="RequestCheck"/>. Answers have no header;
/// the ones inside of a transaction's have theirs (T2).</para>
/// </remarks>
internal sealed class MvccStore
{
    private readonly ILeaseBook _leases;
    private readonly StoreWriter _writer;
    private readonly TxnEvaluator _txn;
    private readonly Compaction _compaction;
    private StoreView _view;

    /// <summary>An empty store, at revision 1.</summary>
    public MvccStore(ILeaseBook leases)
        : this(leases, new StoreWriter(leases, revision: 1), compactRevision: -1)
    {
    }

    /// <summary>A store with something in it.</summary>
    internal MvccStore(ILeaseBook leases, StoreWriter writer, long compactRevision)
    {
        (_leases, _writer) = (leases, writer);
        _txn = new TxnEvaluator(writer, leases);
        _compaction = new Compaction(writer, compactRevision);
        _view = Publish();
    }

    /// <summary>The newest published state; any thread may take it.</summary>
    public StoreView View => Volatile.Read(ref _view);

    /// <summary>The current revision, also if it is not published yet.</summary>
    public long Revision => _writer.Revision;

    /// <summary>The last revision that a compaction was scheduled to; −1 before the first.</summary>
    public long CompactRevision => _compaction.Horizon.Revision;

    /// <summary>What the last writing call changed, in order, all of one revision; empty if it was nothing.</summary>
    /// <remarks><para>Valid until the next writing call.</para></remarks>
    public ReadOnlySpan<Record> Changed => _writer.Changed;

    /// <summary>Whether a compaction was scheduled that is not done (M7: what <c>physical</c> waits for).</summary>
    public bool IsCompacting => _compaction.IsPending;

    /// <summary>Stores a pair.</summary>
    /// <exception cref="RefusedException">No such lease, or nothing to keep a value or lease of.</exception>
    public PutResponse Put(PutRequest request)
    {
        _writer.Begin();
        if (request.Lease != 0 && !_leases.Exists(request.Lease))
        {
            throw new RefusedException(EtcdErrorTexts.LeaseNotFound);
        }

        if ((request.IgnoreValue || request.IgnoreLease) && Find(request.Key.Memory) is null)
        {
            throw new RefusedException(EtcdErrorTexts.KeyNotFound);
        }

        return _writer.Put(request);
    }

    /// <summary>Deletes a range of keys.</summary>
    public DeleteRangeResponse DeleteRange(DeleteRangeRequest request)
    {
        _writer.Begin();
        return _writer.Delete(request);
    }

    /// <summary>Compares, then does one of two lists of operations.</summary>
    /// <exception cref="RefusedException">One of the operations cannot be done.</exception>
    public TxnResponse Txn(TxnRequest request)
    {
        _writer.Begin();
        return _txn.Run(request, _compaction.Horizon);
    }

    /// <summary>Deletes the keys of a lease, all in one revision.</summary>
    /// <param name="keys">In byte order; absent ones are passed over. Must not change while they are detached.</param>
    public void DeleteKeys(IEnumerable<ReadOnlyMemory<byte>> keys)
    {
        _writer.Begin();
        foreach (ReadOnlyMemory<byte> key in keys)
        {
            if (Find(key) is { } old)
            {
                _writer.Delete(old);
            }
        }
    }

    /// <summary>Refuses reads below a revision from the next view on. <see cref="CompactSome"/> frees memory.</summary>
    /// <exception cref="RefusedException">It is compacted already, or in the future.</exception>
    public void ScheduleCompaction(long revision) => _compaction.Schedule(revision);

    /// <summary>Does a slice of the scheduled compaction.</summary>
    /// <param name="changesMax">How many changes are looked at; 10,000 take some milliseconds.</param>
    /// <returns>False if there was nothing to do, or nothing can be done before somebody has finished reading: ask
    /// <see cref="IsCompacting"/>, and try again later.</returns>
    public bool CompactSome(int changesMax) => _compaction.DoSome(changesMax);

    /// <summary>Shows everything done so far to readers. Once per batch: the next writes copy what they
    /// change. </summary>
    public StoreView Publish()
    {
        var view = new StoreView(
            _writer.Keys.Freeze(), _writer.Log.View, _compaction.Horizon, _writer.Revision, _writer.SizeBytes)
        {
            HistoryBytes = _writer.SizeBytes - _writer.LiveBytes,
        };
        Volatile.Write(ref _view, view);
        return view;
    }

    private Record? Find(ReadOnlyMemory<byte> key) =>
        _writer.Keys.Tree.Find(key.Span) is { IsTombstone: false } record ? record : null;
}
