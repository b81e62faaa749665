using ActorOrchestrator.DataMigration.Workers.Copying;
using ActorOrchestrator.DataMigration.Workers.Sync;

namespace ActorOrchestrator.DataMigration.Workers.Changes;

/// <summary>Keeps tracked tables like those of the source. A server has executed a statement even if a filter or an
/// operator keeps it from the target, and the rows behind it can only be decoded by what it has made.</summary>
internal static class Tracking
{
    /// <summary>Whether an event is the next one of a table: it neither waits, nor has the event already.</summary>
    public static bool IsNext(SyncTable table, LogPosition end) => table.Park is null && end > table.Applied;

    /// <summary>Whether an event is not for a table now. One that is not tracked has nothing to wait for.</summary>
    public static bool IsPast(SyncState state, TableName name, LogPosition end) =>
        state.Tables.TryGetValue(name, out SyncTable? table) && !IsNext(table, end);

    /// <summary>Without a table, or without all of a database, as far as this is their next event.</summary>
    public static SyncState Drop(SyncState state, TableName name, LogPosition at)
    {
        ImmutableSortedDictionary<TableName, SyncTable> tables = state.Tables.SetItems(
            from table in state.Tables
            where (table.Key == name || table.Key with { Table = "" } == name) && IsNext(table.Value, at)
            select KeyValuePair.Create(table.Key, table.Value with { IsDropped = true, Applied = at }));

        // Only a table that is left behind can make the log be read again.
        bool mayGoBack = tables.Values.Any(table => table.Park is not null || table.Applied > at);
        return state with
        {
            Tables = mayGoBack ? tables : tables.RemoveRange(tables.Where(t => t.Value.IsDropped).Select(t => t.Key)),
            Uncopied = state.Uncopied.Except(
                state.Uncopied.Where(one => one == name || one with { Table = "" } == name)),
        };
    }

    /// <summary>After parts of a statement that are not executed. A table that is another one now is forgotten, and
    /// asked for when it has a row.</summary>
    public static SyncState Follow(
        SyncState state, LoggedDdl ddl, IReadOnlyCollection<DdlStatement> parts, bool isMirrored)
    {
        if (!ddl.IsFromServer)
        {
            return state;
        }

        QualifiedName? subject = parts.OfType<AlterTable>().FirstOrDefault()?.Table;
        if (isMirrored && ddl.Head is { Kind: DdlKind.AlterTable, Tables: [var named, ..] }
            && !ddl.ReadableParts().Any(part => part is AlterTable))
        {
            // A new engine has no part for the target, but decides whether later foreign keys count.
            subject = named;
        }

        SyncState altered =
            subject is { } table ? Follow(state, table, [ddl.Written], ddl.Position, isMirrored) : state;
        SyncState after = parts.Aggregate(altered, (before, part) => part switch
        {
            DropTable when CutOver.RunOf(state.Memory, part.Table, ddl.Position) is not null => before,
            RenameTable rename => Drop(Drop(before, rename.Table, ddl.Position), rename.To, ddl.Position),
            { Kind: DdlKind.DropTable or DdlKind.DropSchema } => Drop(before, part.Table, ddl.Position),
            _ => before,
        });
        return ReferenceEquals(after, altered) ? after : CopyRules.NoteAbandoned(altered, after);
    }

    /// <summary>After ALTER statements that are not executed.</summary>
    public static SyncState Follow(
        SyncState state, TableName named, IEnumerable<WrittenDdl> statements, LogPosition at, bool isMirrored)
    {
        TableName name = KnownTables.Find(state.Tables, named);
        return state.Tables.TryGetValue(name, out SyncTable? table) && IsNext(table, at)
            && After(statements, table.Schema, isMirrored) is { } schema
                ? state with { Tables = state.Tables.SetItem(name, table with { Schema = schema }) }
                : state;
    }

    /// <exception cref="RunnerException">AO-DDL-5153: values would be read as those of other columns.</exception>
    public static void CheckReplacement(SyncState state, LoggedDdl logged, LoggedDdl replacement)
    {
        static string? Names(TableSchema? table) =>
            table is null ? null : string.Join(", ", table.Columns.Select(column => Quoted.Write(column.Name)));

        string? Columns(LoggedDdl ddl) => ddl.ReadableParts() switch
        {
            [.., CreateTable create] => Names(create.Schema),
            [AlterTable first, ..] when state.Tables.TryGetValue(first.Table, out SyncTable? table)
                && IsNext(table, ddl.Position) => Names(After([ddl.Written], table.Schema)),
            _ => null,
        };

        if (logged.IsFromServer && (Columns(logged), Columns(replacement)) is ({ } real, { } other) && !real.Is(other))
        {
            throw logged.Refused(
                "AO-DDL-5153", $"The replacement leads to the columns {other}, but the source's rows have {real}.");
        }
    }

    /// <returns>Null if they cannot be read or do not fit, which is a reason to skip them.</returns>
    private static TableSchema? After(IEnumerable<WrittenDdl> statements, TableSchema schema, bool isMirrored = false)
    {
        try
        {
            return Alteration.Of(statements, schema, isMirrored).After;
        }
        catch (DdlException)
        {
            return null;
        }
    }
}
