using System.Buffers.Binary;
using System.Runtime.InteropServices;
using ActorOrchestrator.DataMigration.Connectors;

namespace ActorOrchestrator.DataMigration.MySql.Target.Rows;

/// <summary>Splits a batch into lanes that do not depend on each other, and each lane into few groups of like changes.
/// </summary>
/// <remarks>Changes that share a value of a unique key stay in one lane and keep their order. A server takes the rows
/// of a statement in order, so a change may join the group of one that it depends on, but no group before that. All
/// others are sorted by table and key: statements get longer, and lanes work on different pages.</remarks>
internal sealed class BatchPlanner
{
    private const int MaxGroupRows = 4096;

    private readonly Dictionary<TargetTable, ConflictKeys> _tables = new(ReferenceEqualityComparer.Instance);
    private readonly Dictionary<long, int> _lastUser = [];
    private readonly List<long> _numbers = [];
    private readonly Compaction _compaction = new();
    private readonly Lock _gate = new();

    /// <summary>The changes that others have to follow. Those of one begin at its <see cref="_firstEdges"/>.</summary>
    private readonly List<int> _edges = [];

    private readonly List<int> _firstEdges = [];
    private readonly List<Rank> _ranks = [];
    private readonly List<ShapedRow> _rows = [];
    private readonly List<int> _groups = [];

    /// <summary>A forest in which changes that depend on each other have one root, the first of them.</summary>
    private readonly List<int> _parents = [];

    /// <summary>The changes in their order, each in a group of its own.</summary>
    public static BatchPlan OneByOne(ShapedRun[] runs) => new(
    [
        [
            .. from run in runs
               from at in Enumerable.Range(0, run.Change.Run.Count)
               let row = new BatchRow(run.Change, at)
               select new RowGroup(run.Shape, run.Shape.VerbOf(row, isAlone: true), [row]),
        ],
    ]);

    /// <param name="runs">In the order of the log.</param>
    /// <param name="maxLanes">At least 1.</param>
    public BatchPlan Plan(ShapedRun[] runs, int maxLanes)
    {
        // The planner keeps its buffers.
        lock (_gate)
        {
            foreach ((RowShape shape, RowChange change) in runs)
            {
                for (int at = 0; at < change.Run.Count; at++)
                {
                    _rows.Add(new ShapedRow(shape, new BatchRow(change, at)));
                }
            }

            try
            {
                Link(CollectionsMarshal.AsSpan(_rows));
                Sort();
                return Group(CollectionsMarshal.AsSpan(_rows), maxLanes);
            }
            finally
            {
                _rows.Clear();
            }
        }
    }

    /// <summary>Sorts about as the first column of the table's key does. Only speed depends on it.</summary>
    private static long OrderOf(RowShape shape, BatchRow row)
    {
        if (shape.KeySlots is not [[{ } slot, ..], ..] || slot is { Old: < 0, New: < 0 })
        {
            return 0;
        }

        Cell cell = slot.Old >= 0 ? row.Old[slot.Old] : row.New[slot.New];
        if (cell.Kind is CellKind.Integer)
        {
            return cell.Number;
        }

        Span<byte> start = stackalloc byte[sizeof(long)];
        cell.Span[..Math.Min(cell.Length, start.Length)].CopyTo(start);
        return BinaryPrimitives.ReadInt64BigEndian(start) ^ long.MinValue;
    }

    /// <summary>Fills one lane after the other.</summary>
    private BatchPlan Group(ReadOnlySpan<ShapedRow> rows, int maxLanes)
    {
        int share = (_ranks.Count + maxLanes - 1) / maxLanes;
        CollectionsMarshal.SetCount(_groups, _ranks.Count);
        Span<int> groupOf = CollectionsMarshal.AsSpan(_groups);
        List<List<RowGroup>> lanes = [[]];
        Dictionary<(RowShape, RowVerb), List<int>> places = [];
        (RowShape? Shape, RowVerb Verb, List<int> Groups) like = (null, default, []);
        int filled = 0;
        foreach ((_, _, int root, int at) in _ranks)
        {
            if (filled++ >= share && root == at)
            {
                lanes.Add([]);
                places.Clear();
                (filled, like.Shape) = (1, null);
            }

            int first = 0;
            for (int edge = _firstEdges[at]; edge < _firstEdges[at + 1]; edge++)
            {
                first = Math.Max(first, groupOf[_edges[edge]]);
            }

            (RowShape shape, BatchRow row) = rows[at];
            RowVerb verb = shape.VerbOf(row, isAlone: false);
            if (like.Shape != shape || like.Verb != verb)
            {
                like = (shape, verb, CollectionsMarshal.GetValueRefOrAddDefault(places, (shape, verb), out _) ??= []);
            }

            List<RowGroup> lane = lanes[^1];
            int found = first is 0 ? 0 : like.Groups.BinarySearch(first);
            found = found < 0 ? ~found : found;
            // A long list would go to the large object heap.
            while (found < like.Groups.Count && lane[like.Groups[found]].Rows.Count == MaxGroupRows)
            {
                found++;
            }

            if (found == like.Groups.Count)
            {
                like.Groups.Add(lane.Count);
                lane.Add(new RowGroup(shape, verb, []));
            }

            groupOf[at] = like.Groups[found];
            lane[groupOf[at]].Rows.Add(row);
        }

        return new BatchPlan(
            lanes.ConvertAll(lane => lane.SelectMany(KeyRanges.Split).Select(ChangedColumns.Narrow).ToList()));
    }

    /// <summary>Finds what each change depends on, and moves those that are not merged into an earlier one to the
    /// front.</summary>
    private void Link(Span<ShapedRow> rows)
    {
        _tables.Clear();
        _lastUser.Clear();
        _edges.Clear();
        _firstEdges.Clear();
        _parents.Clear();
        _ranks.Clear();
        HashSet<string?> cascading = new(StringComparer.Ordinal);
        ConflictKeys? keys = null;
        foreach ((RowShape shape, BatchRow row) in rows)
        {
            keys = KeysOf(shape.Table, keys);
            keys.Survey(shape, row);
            if (shape.Kind.Cascades)
            {
                cascading.Add(shape.Kind.KeyGroup);
            }
        }

        bool hasSideEffects = _tables.Keys.Any(table => table.HasSideEffects);
        foreach (ShapedRow next in rows)
        {
            keys = KeysOf(next.Shape.Table, keys);
            _numbers.Clear();
            keys.Collect(next.Shape, next.Row, _numbers);
            if (hasSideEffects)
            {
                _numbers.Add(0);
            }
            else if (cascading.Count > 0 && next.Shape.Kind.KeyGroup is { } group && cascading.Contains(group))
            {
                // Tables that foreign keys connect keep the order of the log, in a batch in which one of the keys acts.
                _numbers.Add(group.GetHashCode(StringComparison.Ordinal));
            }
            else if (_numbers is [var only] && _lastUser.TryGetValue(only, out int last)
                && _compaction.Merge(rows[last], next) is { } merged)
            {
                // It depends on nothing else, so it can take effect that early.
                rows[last] = merged;
                continue;
            }

            rows[_ranks.Count] = next;
            Add(next, keys);
        }

        _firstEdges.Add(_edges.Count);
    }

    private ConflictKeys KeysOf(TargetTable table, ConflictKeys? last) => ReferenceEquals(last?.Table, table)
        ? last
        : CollectionsMarshal.GetValueRefOrAddDefault(_tables, table, out _) ??= new ConflictKeys(table, _tables.Count);

    private void Add(ShapedRow row, ConflictKeys keys)
    {
        int at = _ranks.Count;
        _ranks.Add(new Rank(keys.Number, OrderOf(row.Shape, row.Row), at, at));
        _parents.Add(at);
        _firstEdges.Add(_edges.Count);
        foreach (long number in _numbers)
        {
            ref int last = ref CollectionsMarshal.GetValueRefOrAddDefault(_lastUser, number, out bool isUsed);
            if (isUsed && last != at)
            {
                _edges.Add(last);
                Join(at, last);
            }

            last = at;
        }

        if (keys.IsPinned)
        {
            Join(at, keys.LastPinned < 0 ? at : keys.LastPinned);
            keys.LastPinned = at;
        }
    }

    /// <summary>Changes that depend on each other come where the first of them does.</summary>
    private void Sort()
    {
        Span<Rank> ranks = CollectionsMarshal.AsSpan(_ranks);
        bool isSorted = true;
        for (int at = 1; at < ranks.Length; at++)
        {
            ranks[at] = ranks[Root(at)] with { Row = at };
            isSorted &= ranks[at - 1] < ranks[at];
        }

        if (!isSorted)
        {
            ranks.Sort();
        }
    }

    private void Join(int one, int other)
    {
        (one, other) = (Root(one), Root(other));
        _parents[Math.Max(one, other)] = Math.Min(one, other);
    }

    private int Root(int at)
    {
        while (_parents[at] != at)
        {
            _parents[at] = _parents[_parents[at]];
            at = _parents[at];
        }

        return at;
    }

    private readonly record struct Rank(int Table, long Key, int Root, int Row) : IComparable<Rank>
    {
        public static bool operator <(Rank left, Rank right) => left.CompareTo(right) < 0;

        public static bool operator <=(Rank left, Rank right) => left.CompareTo(right) <= 0;

        public static bool operator >(Rank left, Rank right) => left.CompareTo(right) > 0;

        public static bool operator >=(Rank left, Rank right) => left.CompareTo(right) >= 0;

        public int CompareTo(Rank other) => other switch
        {
            _ when Table != other.Table => Table - other.Table,
            _ when Key != other.Key => Key.CompareTo(other.Key),
            _ => Root != other.Root ? Root - other.Root : Row - other.Row,
        };
    }
}

/// <summary>The changes of a batch, in at least one lane.</summary>
internal sealed record BatchPlan(List<List<RowGroup>> Lanes)
{
    public TargetTable[] Tables => TablesOf(Lanes.SelectMany(lane => lane));

    public static TargetTable[] TablesOf(IEnumerable<RowGroup> groups) =>
        [.. groups.Select(group => group.Shape.Table).Distinct<TargetTable>(ReferenceEqualityComparer.Instance)];
}

/// <summary>Changes that are written in the same way, in their order.</summary>
internal sealed record RowGroup(RowShape Shape, RowVerb Verb, List<BatchRow> Rows);
