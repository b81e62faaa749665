namespace ActorOrchestrator.Raft;

/// <summary>The whole log: what is saved, then what is not; and how far it is committed and applied.</summary>
internal sealed class RaftLog
{
    private readonly IRaftStorage _storage;
    private readonly UnstableLog _unstable;

    public RaftLog(IRaftStorage storage)
    {
        _storage = storage;
        _unstable = new UnstableLog(storage.LastIndex + 1);
        Applied = storage.Snapshot.Index;
        Committed = Applied;
        CommitTo(storage.HardState.Commit);
    }

    public long FirstIndex => _unstable.Snapshot is { } snapshot ? snapshot.Index + 1 : _storage.FirstIndex;

    public long LastIndex => _unstable.LastIndex;

    /// <summary>Up to where the log is saved.</summary>
    public long StableIndex => _unstable.FirstIndex - 1;

    public long Committed { get; private set; }

    public long Applied { get; private set; }

    /// <summary>What has to be saved.</summary>
    public ReadOnlyMemory<Entry> Unstable => _unstable.Entries;

    /// <summary>A snapshot that has to be saved and applied before anything else.</summary>
    public SnapshotMeta? Snapshot => _unstable.Snapshot;

    /// <summary>The newest snapshot that can be sent.</summary>
    public SnapshotMeta SavedSnapshot => _storage.Snapshot;

    /// <summary>Whether entries can be applied: only what is saved, so that nothing is answered that a power cut could
    /// undo.</summary>
    public bool HasCommitted => Snapshot is null && Applied < Math.Min(Committed, StableIndex);

    /// <summary>The term of an entry, or −1 where there is none; it is known up to the one before the first.</summary>
    public long TermAt(long index) => (index >= _unstable.FirstIndex, _unstable.Snapshot) switch
    {
        (true, _) => index <= LastIndex ? _unstable.Entries.Span[(int)(index - _unstable.FirstIndex)].Term : -1,
        (_, { } snapshot) => index == snapshot.Index ? snapshot.Term : -1,
        _ => _storage.TermAt(index),
    };

    /// <summary>Whether a log that ends there has everything that this one may have committed.</summary>
    public bool IsCoveredBy(long lastIndex, long lastTerm)
    {
        long own = TermAt(LastIndex);
        return lastTerm > own || (lastTerm == own && lastIndex >= LastIndex);
    }

    /// <summary>Entries from one that is there on; at least that one, perhaps not all that would fit.</summary>
    public ReadOnlyMemory<Entry> Entries(long from, long bytesMax)
    {
        if (from < _unstable.FirstIndex)
        {
            return _storage.Entries(from, StableIndex, bytesMax);
        }

        ReadOnlyMemory<Entry> entries = _unstable.Entries[(int)(from - _unstable.FirstIndex)..];
        return entries[..EntryBytes.Fit(entries.Span, bytesMax, out _)];
    }

    public ReadOnlyMemory<Entry> NextCommitted(long bytesMax) =>
        HasCommitted ? _storage.Entries(Applied + 1, Math.Min(Committed, StableIndex), bytesMax) : default;

    /// <summary>Whether a change of the members is committed and not applied.</summary>
    public bool HasUnappliedChange()
    {
        for (long index = Applied + 1; index <= Committed;)
        {
            ReadOnlyMemory<Entry> entries = Entries(index, long.MaxValue);
            foreach (ref readonly Entry entry in entries.Span)
            {
                if (entry.Kind == EntryKind.ConfChange && entry.Index <= Committed)
                {
                    return true;
                }
            }

            index += entries.Length;
        }

        return false;
    }

    /// <summary>Appends one entry of the own term.</summary>
    public void Append(long term, EntryKind kind, ReadOnlyMemory<byte> data)
    {
        var entry = new Entry(term, LastIndex + 1, kind, data);
        _unstable.Append(new ReadOnlySpan<Entry>(in entry));
    }

    /// <summary>Takes over entries that follow a place at which the logs agree. Known ones stay: a late message must
    /// not cut off what came after it.</summary>
    /// <exception cref="RaftViolationException">A committed entry would change.</exception>
    public void Merge(ReadOnlySpan<Entry> entries)
    {
        int known = 0;
        while (known < entries.Length && TermAt(entries[known].Index) == entries[known].Term)
        {
            known++;
        }

        if (known == entries.Length)
        {
            return;
        }

        (long term, long index, _, _) = entries[known];
        if (index <= Committed)
        {
            throw new RaftViolationException(
                $"Entry {index} is committed with term {TermAt(index)}, but a leader overwrites it with term {term}.");
        }

        _unstable.Append(entries[known..]);
    }

    /// <summary>Where logs may agree: the last entry up to <paramref name="index"/> whose term is not above
    /// <paramref name="term"/>. One step passes a whole term.</summary>
    /// <returns>The term is 0 if the entry is not there any more.</returns>
    public (long Index, long Term) LastUpTo(long index, long term)
    {
        while (TermAt(index) > term)
        {
            index--;
        }

        return (index, Math.Max(TermAt(index), 0));
    }

    /// <summary>Entries up to an index are committed; a lower one is old news.</summary>
    /// <exception cref="RaftViolationException">They are not there.</exception>
    public void CommitTo(long index)
    {
        if (index > LastIndex)
        {
            throw new RaftViolationException(
                $"Entry {index} is committed, but the log ends at {LastIndex}. Was a part of the disk lost?");
        }

        Committed = Math.Max(Committed, index);
    }

    /// <summary>Somebody knows an entry to be committed; if this log holds it, so it is here.</summary>
    public void Learn(long index, long term)
    {
        if (index > Committed && TermAt(index) == term)
        {
            Committed = index;
        }
    }

    /// <summary>Begins anew above a snapshot.</summary>
    public void Restore(SnapshotMeta snapshot)
    {
        _unstable.Restore(snapshot);
        Committed = snapshot.Index;
    }

    /// <summary>What was given is saved and applied.</summary>
    public void OnDone(Ready ready)
    {
        if (ready.Snapshot is { } snapshot)
        {
            _unstable.OnSaved(snapshot);
            Applied = snapshot.Index;
        }

        if (!ready.Entries.IsEmpty)
        {
            _unstable.OnSaved(in ready.Entries.Span[^1]);
        }

        if (!ready.CommittedEntries.IsEmpty)
        {
            Applied = ready.CommittedEntries.Span[^1].Index;
        }
    }
}
