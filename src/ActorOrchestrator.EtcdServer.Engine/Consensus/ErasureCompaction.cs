using ActorOrchestrator.EtcdServer.Mvcc;

namespace ActorOrchestrator.EtcdServer.Consensus;

/// <summary>Decides when to compact the history that has the states of erased entities. Pure.</summary>
/// <remarks>A quiet store may not need a compaction for months. Compacting it regularly would make every slow reader
/// fail, so only an erasure causes it. The marks of erasures are part of the history, and so a member that has
/// restarted, or has become the leader, finds those that are still due.</remarks>
internal sealed class ErasureCompaction
{
    // A minute of history stays, for watchers that reconnect and for the checkpoints of projections.
    private const int LooksKept = 2;

    // The caller of an erasure clears the entity's replies after the mark, possibly after the next look.
    private const int LooksPerErasure = 2;

    // The search holds up the member, and after a start the whole history is new to it.
    private const int MaxChangesPerSearch = 20_000;

    private static readonly TimeSpan LookInterval = TimeSpan.FromSeconds(30);

    // The revision at each of the last looks; 0 if no erasure had preceded it.
    private readonly Queue<long> _looks = new();
    private TimeSpan _nextLook;
    private int _wantedLooks;
    private long _searched;
    private long _target;

    /// <param name="sinceStart">Monotonic time.</param>
    /// <param name="store">As it is now.</param>
    /// <returns>The revision to compact to now; null for none.</returns>
    public long? Look(TimeSpan sinceStart, IHistory store)
    {
        if (SearchForMark(store))
        {
            _wantedLooks = LooksPerErasure;
        }

        if (sinceStart < _nextLook)
        {
            return null;
        }

        _nextLook = sinceStart + LookInterval;
        _looks.Enqueue(_wantedLooks > 0 ? store.Revision : 0);
        _wantedLooks = Math.Max(0, _wantedLooks - 1);
        if (_looks.Count > LooksKept)
        {
            _target = Math.Max(_target, _looks.Dequeue());
        }

        return _target > Math.Max(store.CompactRevision, 0) ? _target : null;
    }

    /// <returns>Whether the next part of the history has the mark of an erasure.</returns>
    private bool SearchForMark(IHistory store)
    {
        _searched = Math.Max(_searched, store.CompactRevision);
        long position = store.PositionOf(_searched + 1);
        long limit = position + MaxChangesPerSearch;
        bool hasFound = false;
        while (store.ReadAt(position) is { IsEmpty: false } changes)
        {
            foreach (Record? change in changes)
            {
                position++;
                if (change is null)
                {
                    continue;
                }

                // The next search begins with a new revision, so this one must not end within a revision.
                if (position > limit && change.Main > _searched)
                {
                    return hasFound;
                }

                _searched = change.Main;
                hasFound |= OrchestratorKeys.IsErasureMark(change.KeySpan);
            }
        }

        return hasFound;
    }
}
