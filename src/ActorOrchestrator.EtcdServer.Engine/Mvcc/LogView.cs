namespace ActorOrchestrator.EtcdServer.Mvcc;

/// <summary>The changes since the last compaction, as they were once. Immutable.</summary>
/// <param name="blocks">Each is full but the last.</param>
/// <param name="first">The position of the first change.</param>
/// <param name="end">The position behind the last one.</param>
/// <param name="firstRevision">The revision of the first change, and of every one that is compacted.</param>
internal readonly struct LogView(Record?[][] blocks, long first, long end, long firstRevision)
{
    /// <summary>How many changes a block has.</summary>
    public const int BlockLength = 4096;

    /// <summary>The position of the first change.</summary>
    public long First => first;

    /// <summary>The position behind the last one.</summary>
    public long End => end;

    /// <summary>A change; null if it is compacted.</summary>
    public Record? this[long position] => BlockOf(position)[position % BlockLength];

    /// <summary>Where the changes since a revision begin.</summary>
    public long PositionOf(long revision)
    {
        long low = first;
        long high = end;
        while (low < high)
        {
            long middle = (low + high) / 2;
            long main = this[middle]?.Main ?? firstRevision;
            (low, high) = main < revision ? (middle + 1, high) : (low, middle);
        }

        return low;
    }

    /// <summary>The changes from a position on, up to the end of its block.</summary>
    public ReadOnlySpan<Record?> From(long position)
    {
        int start = (int)(position % BlockLength);
        return position >= end
            ? []
            : BlockOf(position).AsSpan(start, (int)Math.Min(end - position, BlockLength - start));
    }

    private Record?[] BlockOf(long position) => blocks[(position / BlockLength) - (first / BlockLength)];
}
