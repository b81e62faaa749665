using ActorOrchestrator.ChangeCapture.Changes;
using ActorOrchestrator.ChangeCapture.Keys;
using ActorOrchestrator.ChangeCapture.Mapping;

namespace ActorOrchestrator.ChangeCapture.Handlers;

/// <summary>Compares what the routes of one rule read now with what they have read before. Pure.</summary>
/// <remarks>Invariant: a name is in <see cref="RoutedTables.Read"/> only if the route has got its column's values for
/// all rows, or a snapshot is queued that sends them.</remarks>
internal sealed class ColumnReview
{
    private readonly FormerNames _former;
    private readonly ChangeTable[] _tables;
    private readonly ILookup<QualifiedName, string> _reused;

    /// <param name="rule">Of the routes.</param>
    /// <param name="formerTables">The names that its table has had in the backlog.</param>
    /// <param name="history">It lacks a rule that is new, whose tables get their first snapshot anyway.</param>
    /// <param name="statements">Those that it does not include yet.</param>
    /// <param name="present">The tables of the feed, after those statements.</param>
    /// <param name="routes">Each with the names that the other versions of it read.</param>
    public ColumnReview(
        TableRule rule, QualifiedName[] formerTables, ColumnHistory history, ColumnEdits[] statements,
        IEnumerable<ChangeTable> present, (Route Route, string[][] Others)[] routes)
    {
        RoutedTables? known =
            history.Tables.FirstOrDefault(one => one.Rule.Equals($"{rule}", StringComparison.OrdinalIgnoreCase));

        // A table that is renamed keeps the former names of its columns.
        RoutedTables? renamed =
            history.Tables.FirstOrDefault(one => Array.Exists(formerTables, TableRule.Parse(one.Rule).Matches));
        _former = new FormerNames((known ?? renamed)?.Former ?? []);
        ImmutableArray<AddedColumn> added = (known ?? renamed)?.Added ?? [];
        List<(QualifiedName Table, string Name)> reused = [];
        foreach ((ColumnEdits edits, QualifiedName table) in
            from edits in statements
            from table in edits.Tables.Where(name => rule.Matches(name) || formerTables.Contains(name)).TakeLast(1)
            select (edits, table))
        {
            List<string> names = _former.Follow(edits, rule.IsOneTable);
            reused.AddRange(names.Select(name => (table, name)));

            // A stored change knows its columns only by their names.
            added = names is [] ? AddedColumns.After(added, edits) : [];
        }

        _reused = reused.ToLookup(one => one.Table, one => one.Name);
        FormerName[] former = [.. _former.All];
        _tables =
        [
            .. present.Where(table => rule.Matches(table.Id))
                .Select(table => new RowUpgrade(table, position: null, [], former, [], []).Table),
        ];

        ImmutableSortedDictionary<string, ImmutableArray<string>>? read = known?.Read;
        if (_tables is not [])
        {
            read = routes.GroupBy(one => one.Route.Receiver, StringComparer.Ordinal).ToImmutableSortedDictionary(
                same => same.Key,
                same => Compare([.. same], known?.Read?.GetValueOrDefault(same.Key, [])),
                StringComparer.Ordinal);
        }

        // One of several tables may get a column that the others have long had, as when a new tenant is migrated.
        bool keepsAdded = rule.IsOneTable && routes.Any(one => one.Route is ActorRoute);
        Result = new RoutedTables($"{rule}") { Former = _former.All, Added = keepsAdded ? added : [], Read = read };
    }

    public RoutedTables Result { get; }

    /// <summary>The tables of which a route lacks values, each with the names.</summary>
    public List<(QualifiedName Table, string Name)> Lacking { get; } = [];

    /// <summary>The tables of which a route has the values of another column than the one that has the name now.
    /// </summary>
    public IEnumerable<QualifiedName> Stale =>
        Lacking.Where(one => _reused[one.Table].Contains(Names.Normalize(one.Name), StringComparer.Ordinal))
            .Select(one => one.Table);

    /// <summary>See <see cref="MappingGaps"/>.</summary>
    public List<string> Gaps { get; } = [];

    /// <summary>The tables in which a name that actors read belongs to another column now. It may choose the actor.
    /// </summary>
    public List<QualifiedName> Rerouted { get; } = [];

    /// <param name="routes">Those of one receiver.</param>
    /// <param name="before">Null if nothing is known, as after an upgrade. The route is then taken as complete.</param>
    private ImmutableArray<string> Compare((Route Route, string[][] Others)[] routes, ImmutableArray<string>? before)
    {
        SortedSet<string> read = new(StringComparer.Ordinal);
        HashSet<string> incomplete = new(StringComparer.Ordinal);
        foreach ((Route route, string[][] others) in routes)
        {
            foreach (ChangeTable table in _tables)
            {
                Gaps.AddRange(MappingGaps.Of(route.Row, table));
                foreach (MemberBinding binding in MappingPlan.Inspect(route.Row, table, out _)?.Bindings ?? [])
                {
                    string name = Names.Normalize(binding.Name);
                    if (route is ActorRoute && binding.IsFilled
                        && before?.Contains(name, StringComparer.Ordinal) is true
                        && _reused[table.Id].Contains(name, StringComparer.Ordinal))
                    {
                        Rerouted.Add(table.Id);
                    }

                    if (IsRead(table, binding, route, others, before))
                    {
                        read.Add(name);
                    }
                    else
                    {
                        incomplete.Add(name);
                    }
                }
            }
        }

        // A name that some tables still lack is compared again when they all have it.
        read.ExceptWith(incomplete);
        foreach (ChangeTable table in before is null ? [] : _tables)
        {
            HashSet<int> sent = [.. before!.Value.Select(table.Resolve)];
            Lacking.AddRange(
                from name in read
                let column = table.Resolve(name)
                let isReused = _reused[table.Id].Contains(name, StringComparer.Ordinal)
                where column >= 0 && (isReused || !sent.Contains(column))
                select (table.Id, table.Columns[column].Name));
        }

        return [.. read];
    }

    private bool IsRead(
        ChangeTable table, MemberBinding binding, Route route, string[][] others, ImmutableArray<string>? before)
    {
        if (binding.IsFilled)
        {
            // Labels have no members of owned types.
            return binding.Type.Type != route.Row
                || Array.TrueForAll(others, names => names.Select(table.Resolve).Contains(binding.Column));
        }

        // The feed waits at the rows that lack it, so the route misses nothing.
        string name = Names.Normalize(binding.Name);
        bool isLost = before?.Contains(name, StringComparer.Ordinal) is true;
        if (isLost)
        {
            _former.Lose(name);
        }

        return isLost;
    }
}
