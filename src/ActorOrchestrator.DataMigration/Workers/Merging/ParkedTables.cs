using ActorOrchestrator.DataMigration.Schemas;
using ActorOrchestrator.DataMigration.Workers.Changes;
using ActorOrchestrator.DataMigration.Workers.Sync;

namespace ActorOrchestrator.DataMigration.Workers.Merging;

/// <summary>Holds back the tables that cannot pass one that waits for a DDL, and goes back for those that are freed.
/// Pure.</summary>
/// <remarks>A cascade has to find the children that it found in the source, so tables that cascades connect stay at one
/// position. A statement that connects two tables, or gives one the name of another, waits for both.</remarks>
/// <param name="route">The target of a table; null if it is not moved.</param>
internal sealed class ParkedTables(KeyRules keys, Func<TableName, TableName?> route)
{
    private static readonly SyncPark Held = new("waits with a table that it depends on") { IsHeld = true };

    /// <summary>Goes back to where the first of some tables was left behind (W7). All others remember how far they are.
    /// </summary>
    /// <param name="freed">As they are to continue. Held tables are freed too, unless they still have to wait.</param>
    public SyncState GoBack(SyncState state, IEnumerable<KeyValuePair<TableName, SyncTable>> freed)
    {
        LogPosition now = state.Cursor;
        LogPosition first = now;
        var tables = state.Tables.ToBuilder();
        foreach ((TableName name, SyncTable table) in state.Tables)
        {
            if (table.Park is null && table.Applied < now)
            {
                tables[name] = table with { Applied = now };
            }
        }

        IEnumerable<KeyValuePair<TableName, SyncTable>> held = state.Tables
            .Where(table => table.Value.Park is { IsHeld: true })
            .Select(table => KeyValuePair.Create(table.Key, table.Value with { Park = null }));
        foreach ((TableName name, SyncTable table) in held.Concat(freed))
        {
            tables[name] = table;
            first = table.Applied < first ? table.Applied : first;
        }

        state = state with { Tables = tables.ToImmutable(), Cursor = first };
        TableName[] waiting = [.. state.Tables.Where(table => table.Value.Park is not null).Select(one => one.Key)];
        return Hold(state, waiting, first);
    }

    /// <summary>Has some tables read the DDL that they wait at again.</summary>
    public SyncState Free(SyncState state, Func<SyncTable, bool> isFreed)
    {
        if (state.Wait is { Operation: 0 } wait && state.Tables.TryGetValue(wait.Table, out SyncTable? asker)
            && isFreed(asker))
        {
            state = state with { Wait = null };
        }

        KeyValuePair<TableName, SyncTable>[] freed =
        [
            .. from table in state.Tables
               where table.Value.Park is { IsHeld: false } && isFreed(table.Value)
               select KeyValuePair.Create(table.Key, table.Value with { Park = null }),
        ];
        return freed is [] ? state : GoBack(state, freed);
    }

    /// <summary>Holds the tables of a statement before it, if one of them is still behind.</summary>
    /// <returns>Null if the statement does not have to wait.</returns>
    public SyncState? TryHoldBefore(SyncState state, LogEvent.Ddl ddl, IEnumerable<DdlStatement> parts)
    {
        TableName[] linked = [.. LinkedBy(state, parts)];
        bool isBehind = linked.Any(name =>
            state.Tables.GetValueOrDefault(name) is { Park: not null } table && table.Applied < ddl.End);
        return isBehind ? Hold(state, linked, ddl.Begin) : null;
    }

    /// <summary>Holds what depends on a table that was just parked before some statements.</summary>
    public SyncState HoldWith(SyncState state, TableName name, DdlOrigin? origin, LogPosition at)
    {
        IEnumerable<DdlStatement> parts = origin?.Statements.SelectMany(statement => statement.Read()) ?? [];
        return Hold(state, [name, .. LinkedBy(state, parts)], at);
    }

    private IEnumerable<TableName> LinkedBy(SyncState state, IEnumerable<DdlStatement> parts)
    {
        IEnumerable<QualifiedName> WithParents(QualifiedName child, IEnumerable<ForeignKey> added) =>
            CascadeParents(child, added).SelectMany(parent => new QualifiedName[] { child, parent });

        IEnumerable<QualifiedName> names = parts.SelectMany(part => part switch
        {
            RenameTable rename => [rename.Table, rename.To],
            CreateTableLike like => [like.Table, like.Like],
            CreateTable create => WithParents(create.Table, create.Schema.ForeignKeys),
            AddForeignKey add => WithParents(add.Table, [add.Key]),
            _ => [],
        });
        return names.Select(name => KnownTables.Find(state.Tables, name)).Where(name => route(name) is not null);
    }

    private IEnumerable<TableName> CascadeParents(TableName child, IEnumerable<ForeignKey> all) =>
        all.Where(key => keys.WhyNot(child, key) is null).Select(key => (TableName)key.In(child.Schema).Parent);

    private SyncState Hold(SyncState state, TableName[] names, LogPosition at)
    {
        if (names is [])
        {
            return state;
        }

        ILookup<TableName, TableName> neighbours = (
            from table in state.Tables
            where !table.Value.IsDropped
            from parent in CascadeParents(table.Key, table.Value.Schema.ForeignKeys)
            from edge in new[] { (From: table.Key, To: parent), (From: parent, To: table.Key) }
            select edge).ToLookup(edge => edge.From, edge => edge.To);
        HashSet<TableName> connected = [.. names];
        for (var open = new Stack<TableName>(connected); open.TryPop(out TableName name);)
        {
            neighbours[name].Where(connected.Add).ToList().ForEach(open.Push);
        }

        // A name that has no table yet gets an entry, so that its rows are skipped until the statement is read again.
        SyncTable model = names.Select(state.Tables.GetValueOrDefault).OfType<SyncTable>().First();
        return state with
        {
            Tables = state.Tables.SetItems(
                from name in connected
                let table = state.Tables.GetValueOrDefault(name)
                    ?? new SyncTable(route(name)!.Value, model.Schema) { IsDropped = true }
                where table.Park is null
                select KeyValuePair.Create(
                    name, table with { Applied = table.Applied > at ? table.Applied : at, Park = Held })),
        };
    }
}
