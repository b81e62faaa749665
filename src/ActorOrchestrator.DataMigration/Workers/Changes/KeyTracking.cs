using ActorOrchestrator.DataMigration.Workers.Sync;

namespace ActorOrchestrator.DataMigration.Workers.Changes;

/// <summary>Keeps tracked foreign keys pointing at their parents, as a server does. Each method returns the same
/// object if nothing changes.</summary>
internal static class KeyTracking
{
    /// <summary>Spells out what a statement leaves to the server: the parent's capitals, and its primary key.</summary>
    public static TableSchema Complete(SyncState state, TableName name, TableSchema schema) => schema.WithForeignKeys(
        from key in schema.ForeignKeys
        let parent = KnownTables.Find(state.Tables, key.In(name.Schema).Parent)
        let primary = (parent == name ? schema : state.Tables.GetValueOrDefault(parent)?.Schema)?.Key?.Columns ?? []
        select key with
        {
            Parent = parent,
            ParentColumns = key.ParentColumns.IsEmpty ? [.. primary.Select(part => part.Name)] : key.ParentColumns,
        });

    /// <summary>Before tables get other names.</summary>
    public static SyncState Rename(SyncState state, ImmutableArray<(TableName From, TableName To)> moves)
    {
        var names = moves.ToDictionary();
        return moves.IsEmpty ? state : Change(state, (table, key) =>
            key.Moved(table.Table, names.GetValueOrDefault(table, table).Table) with
            {
                Parent = names.GetValueOrDefault(key.Parent, key.Parent),
            });
    }

    /// <summary>After an ALTER TABLE of a table that may be a parent.</summary>
    public static SyncState RenameColumns(SyncState state, TableName parent, IEnumerable<DdlStatement> parts) =>
        parts.Aggregate(state, (before, part) => part switch
        {
            RenameColumn rename => RenameColumn(before, parent, rename.Column, rename.To),
            ModifyColumn change => RenameColumn(before, parent, change.Column, change.Definition.Column.Name),
            _ => before,
        });

    private static SyncState RenameColumn(SyncState state, TableName parent, string from, string to) => from.Is(to)
        ? state
        : Change(state, (_, key) => parent.Equals(key.Parent)
            ? key with { ParentColumns = [.. key.ParentColumns.Select(name => name.Is(from) ? to : name)] }
            : key);

    private static SyncState Change(SyncState state, Func<TableName, ForeignKey, ForeignKey> change)
    {
        KeyValuePair<TableName, SyncTable>[] changed =
        [
            .. from table in state.Tables
               let before = table.Value.Schema
               let after = before.WithForeignKeys(
                   before.ForeignKeys.Select(key => change(table.Key, key.In(table.Key.Schema))))
               where !ReferenceEquals(before, after)
               select KeyValuePair.Create(table.Key, table.Value with { Schema = after }),
        ];
        return changed is [] ? state : state with { Tables = state.Tables.SetItems(changed) };
    }
}
