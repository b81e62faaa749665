namespace ActorOrchestrator.EtcdServer.Mvcc;

/// <summary>Forgets what was replaced or deleted up to a revision, in slices (M7).</summary>
/// <remarks>
/// <para>It goes over the changes since the last compaction, not over the keys: what was not changed has nothing to
/// forget. Of each key the newest record up to the revision stays, unless it is a deletion below it.</para>
/// </remarks>
internal sealed class Compaction
{
    private readonly StoreWriter _store;

    // The positions of what was replaced in the very revision that stays for watchers.
    private readonly List<long> _replaced = [];

    private Horizon _open;
    private long _done = -1;
    private long _target = -1;
    private long _position;
    private long _end;

    /// <summary>Compacts a store.</summary>
    /// <param name="store">What is compacted.</param>
    /// <param name="revision">What it is compacted to already. That is done again: it may be half done.</param>
    public Compaction(StoreWriter store, long revision)
    {
        _store = store;
        Horizon = _open = new Horizon(revision);
    }

    /// <summary>The last one that was asked for.</summary>
    public Horizon Horizon { get; private set; }

    /// <summary>Whether there is something left to do.</summary>
    public bool IsPending => _done < Horizon.Revision;

    /// <summary>Asks for one.</summary>
    /// <exception cref="RefusedException">The revision is compacted already, or in the future.</exception>
    public void Schedule(long next)
    {
        if (next <= Horizon.Revision)
        {
            throw new RefusedException(EtcdErrorTexts.Compacted);
        }

        if (next > _store.Revision)
        {
            throw new RefusedException(EtcdErrorTexts.FutureRevision);
        }

        Horizon = Horizon.MoveTo(next);
    }

    /// <summary>Looks at some changes.</summary>
    /// <returns>False if there is nothing to do, or it cannot begin because somebody reads what would go.</returns>
    public bool DoSome(int changesMax)
    {
        if (!IsPending || (_target == _done && !TryBegin()))
        {
            return false;
        }

        LogView log = _store.Log.View;
        long end = Math.Min(_end, _position + changesMax);
        for (; _position < end; _position++)
        {
            if (log[_position] is { } record)
            {
                Visit(record);
            }
        }

        if (_position == _end)
        {
            _store.Log.Forget(_target, _replaced);
            _replaced.Clear();
            _done = _target;
        }

        return true;
    }

    private bool TryBegin()
    {
        for (; _open != Horizon; _open = _open.Next ?? Horizon)
        {
            if (!_open.TryClose())
            {
                return false;
            }
        }

        LogView log = _store.Log.View;
        _target = Horizon.Revision;
        (_position, _end) = (log.First, log.PositionOf(_target + 1));
        return true;
    }

    private void Visit(Record record)
    {
        if (record.Previous is { } replaced)
        {
            _store.Free(replaced);
            record.Previous = null;
            if (replaced.Main == _target)
            {
                _replaced.Add(_position - (record.Sub - replaced.Sub));
            }
        }

        // One exactly at the revision stays for those who watch from there, until the next compaction. One that was
        // replaced later hangs on to its successor for as long.
        if (record.IsTombstone && record.Main < _target && _store.Keys.Tree.Find(record.KeySpan) == record)
        {
            _store.Keys.Remove(record.KeySpan);
            _store.Free(record);
        }
    }
}
