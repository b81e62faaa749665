namespace ActorOrchestrator.EtcdServer.Mvcc;

/// <summary>What a snapshot holds of a store, besides the view's revision and compact revision.</summary>
/// <remarks>
/// <para>Any thread may read it, one at a time. Compaction waits until it is disposed, writes do not: so write it to a
/// file, not to a client.</para>
/// </remarks>
internal sealed class StoreImage : IDisposable
{
    private readonly KeyTree _keys;
    private readonly LogView _log;
    private readonly long _compactRevision;
    private Horizon? _entered;

    /// <summary>Keeps compaction away.</summary>
    public StoreImage(KeyTree keys, LogView log, Horizon horizon)
    {
        (_keys, _log, _compactRevision) = (keys, log, horizon.Revision);
        _entered = horizon.Enter(horizon.Revision);
    }

    /// <summary>Everything that <see cref="StoreLoader"/> needs, in the order in which it needs it.</summary>
    /// <remarks><para>First what the compaction has left, by keys; then the changes since then, by revisions.</para>
    /// </remarks>
    public IEnumerable<Record> Records() => RecordsLeftBy(_compactRevision);

    /// <summary>The records that a compaction to this revision would leave, in the same order.</summary>
    /// <param name="compactRevision">From the view's compact revision to its revision.</param>
    public IEnumerable<Record> RecordsLeftBy(long compactRevision)
    {
        if (compactRevision > 1)
        {
            foreach (Record newest in _keys.In(KeyRange.Everything))
            {
                if (newest.At(compactRevision) is { IsTombstone: false } kept && kept.Main < compactRevision)
                {
                    yield return kept;
                }
            }
        }

        for (long position = _log.PositionOf(compactRevision); position < _log.End; position++)
        {
            if (_log[position] is { } record)
            {
                yield return record;
            }
        }
    }

    /// <summary>Lets compaction go on.</summary>
    public void Dispose()
    {
        _entered?.Leave();
        _entered = null;
    }
}
