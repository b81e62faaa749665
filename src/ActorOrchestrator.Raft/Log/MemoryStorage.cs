namespace ActorOrchestrator.Raft;

/// <summary>The log in memory, above a snapshot. Its owner writes what a <see cref="Ready"/> says.</summary>
/// <remarks>Entries lie in blocks that are never moved and whose slots are written once, so that messages can share
/// them, and no array is so large that the garbage collector treats it as a large object.</remarks>
public sealed class MemoryStorage : IRaftStorage
{
    private const int BlockLength = 512;

    private readonly List<Entry[]> _blocks = [];

    // The index that the first slot of the first block has, or will have.
    private long _origin = 1;
    private long _termBefore;

    /// <summary>The storage of a node that joins a group, or of one whose disk is about to be read.</summary>
    public MemoryStorage()
    {
    }

    /// <summary>The storage of a member of a new group.</summary>
    /// <param name="members">The first members; the same at each of them.</param>
    /// <remarks>A group begins with a snapshot at index 1 and term 1 that names its members: whoever joins later
    /// cannot find them in the log, and gets them with a snapshot.</remarks>
    public MemoryStorage(ConfState members)
    {
        ApplySnapshot(new SnapshotMeta(1, 1, members));
        HardState = new HardState(1, 0, 1);
    }

    /// <inheritdoc/>
    public HardState HardState { get; private set; }

    /// <inheritdoc/>
    public SnapshotMeta Snapshot { get; private set; } = SnapshotMeta.None;

    /// <inheritdoc/>
    public long FirstIndex { get; private set; } = 1;

    /// <inheritdoc/>
    public long LastIndex { get; private set; }

    /// <inheritdoc/>
    public long TermAt(long index)
    {
        if (index < FirstIndex || index > LastIndex)
        {
            return index == FirstIndex - 1 ? _termBefore : -1;
        }

        (int block, int slot) = Place(index);
        return _blocks[block][slot].Term;
    }

    /// <inheritdoc/>
    public ReadOnlyMemory<Entry> Entries(long from, long to, long bytesMax)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(from, FirstIndex);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(to, LastIndex);
        (int block, int slot) = Place(from);
        int count = (int)Math.Min(to - from + 1, BlockLength - slot);
        ReadOnlyMemory<Entry> entries = _blocks[block].AsMemory(slot, count);
        return entries[..EntryBytes.Fit(entries.Span, bytesMax, out _)];
    }

    /// <summary>Takes over <see cref="Ready.HardState"/>.</summary>
    /// <param name="state">What was saved.</param>
    public void SetHardState(HardState state) => HardState = state;

    /// <summary>Takes over <see cref="Ready.Entries"/>.</summary>
    /// <param name="entries">Without gaps, beginning at most one above the last; what was there from the first one's
    /// index on is replaced.</param>
    public void Append(ReadOnlySpan<Entry> entries)
    {
        if (entries.IsEmpty)
        {
            return;
        }

        ArgumentOutOfRangeException.ThrowIfLessThan(entries[0].Index, FirstIndex, nameof(entries));
        ArgumentOutOfRangeException.ThrowIfGreaterThan(entries[0].Index, LastIndex + 1, nameof(entries));
        if (entries[0].Index <= LastIndex)
        {
            Truncate(entries[0].Index);
        }

        while (!entries.IsEmpty)
        {
            (int block, int slot) = Place(LastIndex + 1);
            if (block == _blocks.Count)
            {
                _blocks.Add(new Entry[BlockLength]);
            }

            int count = Math.Min(entries.Length, BlockLength - slot);
            entries[..count].CopyTo(_blocks[block].AsSpan(slot));
            entries = entries[count..];
            LastIndex += count;
        }
    }

    /// <summary>Takes over <see cref="Ready.Snapshot"/>, in place of the whole log.</summary>
    /// <param name="snapshot">What was saved.</param>
    public void ApplySnapshot(SnapshotMeta snapshot)
    {
        _blocks.Clear();
        Snapshot = snapshot;
        LastIndex = snapshot.Index;
        FirstIndex = _origin = snapshot.Index + 1;
        _termBefore = snapshot.Term;
    }

    /// <summary>Notes that the own state up to an index is saved as a snapshot. The log stays.</summary>
    /// <param name="index">An applied entry, not below the last snapshot.</param>
    /// <param name="conf">The members after that entry.</param>
    /// <returns>What the snapshot stands for.</returns>
    public SnapshotMeta CreateSnapshot(long index, ConfState conf)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(index, Snapshot.Index);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(index, LastIndex);
        return Snapshot = new SnapshotMeta(index, TermAt(index), conf);
    }

    /// <summary>Forgets entries up to an index. A peer that still needs them gets the snapshot.</summary>
    /// <param name="index">The last to go; not above the snapshot's. Lower than the first one does nothing.</param>
    public void Compact(long index)
    {
        ArgumentOutOfRangeException.ThrowIfGreaterThan(index, Snapshot.Index);
        if (index < FirstIndex)
        {
            return;
        }

        _termBefore = TermAt(index);
        FirstIndex = index + 1;
        (int block, int slot) = Place(FirstIndex);
        _blocks.RemoveRange(0, block);
        _origin += (long)block * BlockLength;

        // Large entries would hold hundreds of megabytes in one block. A message may still use its slots.
        if (slot > 0)
        {
            var kept = new Entry[BlockLength];
            _blocks[0].AsSpan(slot).CopyTo(kept.AsSpan(slot));
            _blocks[0] = kept;
        }
    }

    // A message may still hold the slots that are about to be written again: they are left to it.
    private void Truncate(long index)
    {
        (int block, int slot) = Place(index);
        var kept = new Entry[BlockLength];
        _blocks[block].AsSpan(0, slot).CopyTo(kept);
        _blocks.RemoveRange(block, _blocks.Count - block);
        _blocks.Add(kept);
        LastIndex = index - 1;
    }

    private (int Block, int Slot) Place(long index) =>
        ((int)((index - _origin) / BlockLength), (int)((index - _origin) % BlockLength));
}
