using System.Runtime.InteropServices;
using ActorOrchestrator.DataMigration.Connectors;

namespace ActorOrchestrator.DataMigration.MySql.Target.Rows;

/// <summary>Splits a batch into lanes that do not depend on each other, and each lane into few groups of like changes.
/// </summary>
/// <remarks>Changes that share a value of a unique key stay in one lane and keep their order. A server takes the rows
/// of a statement in order, so a change may join the group of one that it depends on, but no group before that.
/// </remarks>
internal sealed class BatchPlanner
{
    private readonly Dictionary<TargetTable, ConflictKeys> _tables = new(ReferenceEqualityComparer.Instance);
    private readonly Dictionary<long, int> _lastUser = [];
    private readonly List<long> _numbers = [];

    /// <summary>Which change has to follow which, in the order of the followers.</summary>
    private readonly List<(int Row, int After)> _edges = [];

    /// <summary>A forest in which changes that depend on each other have one root, the first of them.</summary>
    private readonly List<int> _parents = [];

    /// <summary>The changes in their order, each in a group of its own.</summary>
    public static IEnumerable<RowGroup> OneByOne(IEnumerable<ShapedRow> rows) =>
        rows.Select(each => new RowGroup(each.Shape, each.Shape.VerbOf(each.Row, isAlone: true), [each.Row]));

    /// <summary>Plans a batch. One call at a time: the planner keeps its buffers.</summary>
    /// <returns>At least one lane, and at most <paramref name="lanesMost"/>.</returns>
    public List<List<RowGroup>> Plan(IReadOnlyList<ShapedRow> rows, int lanesMost)
    {
        Link(rows);
        int[] laneOf = Distribute(rows.Count, lanesMost);
        int[] groupOf = new int[rows.Count];
        List<List<RowGroup>> lanes = [[]];
        Dictionary<(int, RowShape, RowVerb), List<int>> places = [];
        for (int at = 0, edge = 0; at < rows.Count; at++)
        {
            int first = 0;
            for (; edge < _edges.Count && _edges[edge].Row == at; edge++)
            {
                first = Math.Max(first, groupOf[_edges[edge].After]);
            }

            if (laneOf[at] == lanes.Count)
            {
                lanes.Add([]);
            }

            (RowShape shape, RowChange row) = rows[at];
            RowVerb verb = shape.VerbOf(row, isAlone: false);
            List<RowGroup> lane = lanes[laneOf[at]];
            List<int> like =
                CollectionsMarshal.GetValueRefOrAddDefault(places, (laneOf[at], shape, verb), out _) ??= [];
            int found = like.BinarySearch(first);
            found = found < 0 ? ~found : found;
            if (found == like.Count)
            {
                like.Add(lane.Count);
                lane.Add(new RowGroup(shape, verb, []));
            }

            groupOf[at] = like[found];
            lane[like[found]].Rows.Add(row);
        }

        return lanes;
    }

    private void Link(IReadOnlyList<ShapedRow> rows)
    {
        _tables.Clear();
        _lastUser.Clear();
        _edges.Clear();
        _parents.Clear();
        foreach ((RowShape shape, RowChange row) in rows)
        {
            (CollectionsMarshal.GetValueRefOrAddDefault(_tables, shape.Table, out _)
                ??= new ConflictKeys(shape.Table, _tables.Count)).Survey(shape, row);
        }

        bool isOrdered = _tables.Keys.Any(table => table.HasSideEffects);
        HashSet<string?> cascading = new(
            rows.Select(row => row.Shape.Kind).Where(kind => kind.Cascades).Select(kind => kind.KeyGroup),
            StringComparer.Ordinal);
        for (int at = 0; at < rows.Count; at++)
        {
            ConflictKeys keys = _tables[rows[at].Shape.Table];
            _parents.Add(at);
            _numbers.Clear();
            keys.Collect(rows[at].Shape, rows[at].Row, _numbers);
            if (isOrdered)
            {
                _numbers.Add(0);
            }

            // Tables that foreign keys connect keep the order of the log, in a batch in which one of the keys acts.
            if (cascading.Count > 0 && rows[at].Shape.Kind.KeyGroup is { } group && cascading.Contains(group))
            {
                _numbers.Add(group.GetHashCode(StringComparison.Ordinal));
            }

            foreach (long number in _numbers)
            {
                ref int last = ref CollectionsMarshal.GetValueRefOrAddDefault(_lastUser, number, out bool isUsed);
                if (isUsed && last != at)
                {
                    _edges.Add((at, last));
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
    }

    /// <summary>Fills one lane after the other: neighbors in the batch tend to be neighbors in the table.</summary>
    private int[] Distribute(int count, int lanesMost)
    {
        int[] sizes = new int[count];
        int[] laneOf = new int[count];
        for (int at = 0; at < count; at++)
        {
            sizes[Root(at)]++;
        }

        int share = (count + lanesMost - 1) / lanesMost;
        for (int at = 0, lane = 0, filled = 0; at < count; at++)
        {
            if (sizes[at] > 0 && filled >= share)
            {
                (lane, filled) = (lane + 1, 0);
            }

            laneOf[at] = sizes[at] > 0 ? lane : laneOf[Root(at)];
            filled += sizes[at];
        }

        return laneOf;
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
}

/// <summary>Changes that are written in the same way, in their order.</summary>
internal sealed record RowGroup(RowShape Shape, RowVerb Verb, List<RowChange> Rows);
