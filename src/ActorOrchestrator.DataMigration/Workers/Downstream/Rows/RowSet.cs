using System.Collections;

namespace ActorOrchestrator.DataMigration.Workers.Downstream.Rows;

/// <summary>The rows of a table in key order. Immutable.</summary>
/// <remarks>A log-structured merge tree: recent changes are in memory, older ones in sorted runs on disk, and the
/// newest word on a key counts. Each run is at least twice as large as the next newer one, so there are few.</remarks>
internal sealed class RowSet : IEnumerable<KeyValuePair<string, DownstreamRow>>
{
    private readonly ImmutableSortedDictionary<string, ReadOnlyMemory<byte>> _recent;

    /// <summary>The newest first.</summary>
    private readonly ImmutableArray<SortedRun> _runs;

    private RowSet(ImmutableSortedDictionary<string, ReadOnlyMemory<byte>> recent, ImmutableArray<SortedRun> runs) =>
        (_recent, _runs) = (recent, runs);

    public static RowSet Empty { get; } =
        new(ImmutableSortedDictionary.Create<string, ReadOnlyMemory<byte>>(StringComparer.Ordinal), []);

    public long Count { get; private init; }

    /// <summary>At most this much is held by recent changes; a row counts each time it changes.</summary>
    public long MemoryBytes { get; private init; }

    public IEnumerable<DownstreamRow> Values => this.Select(row => row.Value);

    /// <summary>Takes rows in key order, in one pass.</summary>
    /// <param name="rows">Each key once.</param>
    /// <param name="scratch">Null keeps all rows in memory.</param>
    /// <param name="tables">How many tables share the memory.</param>
    public static RowSet Of(IEnumerable<PackedRow> rows, ScratchSpace? scratch, int tables = 1)
    {
        var recent = Empty._recent.ToBuilder();
        long bytes = 0, count = 0;
        using IEnumerator<PackedRow> next = rows.GetEnumerator();
        for (; (scratch is null || bytes < scratch.MemoryBytes / 2 / tables) && next.MoveNext(); count++)
        {
            recent.Add(next.Current.Key, next.Current.Bytes);
            bytes += next.Current.MemoryBytes;
        }

        SortedRun? run = scratch is null ? null : new SortedRun(Rest(), scratch);
        return new RowSet(recent.ToImmutable(), run?.Weight > 0 ? [run] : []) { Count = count, MemoryBytes = bytes };

        IEnumerable<PackedRow> Rest()
        {
            for (; next.MoveNext(); count++)
            {
                yield return next.Current;
            }
        }
    }

    /// <summary>The rows whose keys are greater; all for the empty key.</summary>
    public IEnumerable<KeyValuePair<string, DownstreamRow>> After(string key) =>
        Merged(key, _runs.Length).Select(row => KeyValuePair.Create(row.Key, row.Unpack()));

    /// <summary>The same rows, none of them in memory.</summary>
    public RowSet Spill(ScratchSpace scratch)
    {
        int merged = 0;
        long weight = _recent.Sum(row => new PackedRow(row.Key, row.Value).MemoryBytes);
        for (; merged < _runs.Length && _runs[merged].Weight <= 2 * weight; merged++)
        {
            weight += _runs[merged].Weight;
        }

        var run = new SortedRun(Merged("", merged), scratch);
        return new RowSet(Empty._recent, [run, .. _runs[merged..]]) { Count = Count };
    }

    public IEnumerator<KeyValuePair<string, DownstreamRow>> GetEnumerator() => After("").GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

    private IEnumerable<PackedRow> Merged(string after, int runs)
    {
        IEnumerable<PackedRow> recent = _recent.SkipWhile(row => string.CompareOrdinal(row.Key, after) <= 0)
            .Select(row => new PackedRow(row.Key, row.Value));
        IEnumerable<PackedRow> rows =
            _runs.Take(runs).Aggregate(recent, (newer, run) => Merge(newer, run.After(after)));

        // A deletion is kept for as long as an older run may have the row.
        return runs < _runs.Length ? rows : rows.Where(row => !row.Bytes.IsEmpty);
    }

    private static IEnumerable<PackedRow> Merge(IEnumerable<PackedRow> newer, IEnumerable<PackedRow> older)
    {
        using IEnumerator<PackedRow> first = newer.GetEnumerator(), second = older.GetEnumerator();
        (bool hasFirst, bool hasSecond) = (first.MoveNext(), second.MoveNext());
        while (hasFirst || hasSecond)
        {
            int order = !hasFirst ? 1 : !hasSecond ? -1 : string.CompareOrdinal(first.Current.Key, second.Current.Key);
            yield return order <= 0 ? first.Current : second.Current;
            hasFirst = order <= 0 ? first.MoveNext() : hasFirst;
            hasSecond = order >= 0 ? second.MoveNext() : hasSecond;
        }
    }

    /// <summary>Makes a changed copy of a set.</summary>
    /// <param name="before">It stays as it is.</param>
    /// <param name="scratch">Null keeps all rows in memory.</param>
    internal sealed class Builder(RowSet before, ScratchSpace? scratch)
    {
        private readonly ImmutableSortedDictionary<string, ReadOnlyMemory<byte>>.Builder _recent =
            before._recent.ToBuilder();

        private ImmutableArray<SortedRun> _runs = before._runs;
        private long _memoryBytes = before.MemoryBytes;

        public long Count { get; private set; } = before.Count;

        public DownstreamRow? Find(string key)
        {
            PackedRow? found = _recent.TryGetValue(key, out ReadOnlyMemory<byte> bytes) ? new(key, bytes) : null;
            for (int i = 0; found is null && i < _runs.Length; i++)
            {
                found = _runs[i].Find(key);
            }

            return found is { Bytes.IsEmpty: false } row ? row.Unpack() : null;
        }

        /// <summary>Adds, changes or deletes a row.</summary>
        /// <param name="key">Its key.</param>
        /// <param name="old">What <see cref="Find"/> returned, which saves a second look at the disk.</param>
        /// <param name="row">Null deletes it.</param>
        public void Replace(string key, DownstreamRow? old, DownstreamRow? row)
        {
            Count += (row is null ? 0 : 1) - (old is null ? 0 : 1);
            if (row is null && _runs.IsEmpty)
            {
                _recent.Remove(key);
                return;
            }

            PackedRow packed = row is null ? new PackedRow(key, default) : PackedRow.Of(key, row);
            _recent[key] = packed.Bytes;
            _memoryBytes += packed.MemoryBytes;
            if (scratch is not null && _memoryBytes > scratch.MemoryBytes)
            {
                (_runs, _memoryBytes) = (ToImmutable().Spill(scratch)._runs, 0);
                _recent.Clear();
            }
        }

        public RowSet ToImmutable() => new(_recent.ToImmutable(), _runs) { Count = Count, MemoryBytes = _memoryBytes };
    }
}
