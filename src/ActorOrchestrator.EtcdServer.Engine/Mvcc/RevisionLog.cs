using static ActorOrchestrator.EtcdServer.Mvcc.LogView;

namespace ActorOrchestrator.EtcdServer.Mvcc;

/// <summary>All changes since the last compaction, in the order of revisions.</summary>
/// <remarks><para>Blocks are filled once. What is compacted goes from copies, so that no view misses a change.</para>
/// </remarks>
internal sealed class RevisionLog
{
    private Record?[][] _blocks = [];
    private long _first;
    private long _end;
    private long _firstRevision;

    /// <summary>The log as it is, for ever.</summary>
    public LogView View => new(_blocks, _first, _end, _firstRevision);

    private long FirstBlock => _first / BlockLength;

    /// <summary>Adds the newest change.</summary>
    public void Append(Record record)
    {
        int block = (int)((_end / BlockLength) - FirstBlock);
        if (block == _blocks.Length)
        {
            Array.Resize(ref _blocks, (2 * block) + 4);
        }

        // Views know where they end: they do not look at what comes behind.
        (_blocks[block] ??= new Record?[BlockLength])[_end % BlockLength] = record;
        _end++;
    }

    /// <summary>Forgets changes.</summary>
    /// <param name="revision">All before it.</param>
    /// <param name="replaced">The positions of those of the revision itself that are to go, too.</param>
    public void Forget(long revision, IReadOnlyCollection<long> replaced)
    {
        long first = View.PositionOf(revision);
        _blocks = _blocks[(int)((first / BlockLength) - FirstBlock)..];
        (_first, _firstRevision) = (first, revision);
        if (first == _end)
        {
            return;
        }

        long last = replaced.Count == 0 ? first : replaced.Max();
        for (int block = 0; block <= (last / BlockLength) - FirstBlock; block++)
        {
            _blocks[block] = [.. _blocks[block]];
        }

        _blocks[0].AsSpan(0, (int)(first % BlockLength)).Clear();
        foreach (long position in replaced)
        {
            _blocks[(position / BlockLength) - FirstBlock][position % BlockLength] = null;
        }
    }
}
