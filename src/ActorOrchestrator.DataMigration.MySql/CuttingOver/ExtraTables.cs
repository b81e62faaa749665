using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.MySql.Verifying;

namespace ActorOrchestrator.DataMigration.MySql.CuttingOver;

/// <summary>Finds the tables that only the target has.</summary>
internal static class ExtraTables
{
    /// <summary>All tables in the target's migrated schemas to which the task does not write.</summary>
    public static async Task<ImmutableArray<TableName>> ListAsync(
        TaskServers servers, SchemaObjects objects, CancellationToken stop)
    {
        ComparedServer target = servers.Target;
        HashSet<TableName> own = [.. servers.Tables.Select(table => Stored(target, table.Key))];
        HashSet<TableName> schemas = [.. objects.Schemas.Select(schema => Stored(target, new(schema.Target, "")))];
        List<string[]> rows = await target.QueryAsync(
            "SELECT TABLE_SCHEMA,TABLE_NAME FROM information_schema.TABLES "
            + "WHERE TABLE_TYPE IN ('BASE TABLE','SYSTEM VERSIONED') AND TABLE_SCHEMA IN "
            + $"({string.Join(',', schemas.Select(schema => schema.Schema).Append("").Select(Quoted.Text))})",
            stop).ConfigureAwait(false);
        return
        [
            .. from name in rows.Select(row => new TableName(row[0], row[1])).Order()
               let stored = Stored(target, name)
               where !own.Contains(stored) && schemas.Contains(stored with { Table = "" })
               select name,
        ];
    }

    /// <summary>A note for each of them that neither a filter nor another task explains.</summary>
    public static async Task<ImmutableArray<TableResult>> FindAsync(
        ConnectedTask task, SchemaObjects objects, CancellationToken stop)
    {
        ComparedServer target = task.Servers.Target;
        HashSet<TableName> ofOthers = [.. task.OtherWriters.Select(table => Stored(target, table.Key))];
        List<TableResult> notes = [];
        foreach (TableName table in await ListAsync(task.Servers, objects, stop).ConfigureAwait(false))
        {
            (ComparedSource Source, TableName Name)[] origins =
            [
                .. from schema in objects.Schemas
                   let origin = table with { Schema = schema.Name }
                   where schema.Source.Tables.TargetOf(origin) is { } routed
                       && Stored(target, routed) == Stored(target, table)
                       && ReplicatesDrop(schema.Source.Config, origin)
                   select (schema.Source, origin),
            ];
            if (origins is not [] && !ofOthers.Contains(Stored(target, table))
                && !await AnyExistsAsync(origins, stop).ConfigureAwait(false))
            {
                notes.Add(new TableResult(table) { Remarks = ["Only the target has this table."] });
            }
        }

        return [.. notes];
    }

    private static TableName Stored(ComparedServer server, TableName name) => TableCounters.Stored(server, name);

    private static bool ReplicatesDrop(SubtaskConfig config, TableName table) =>
        new LogFilter(config.EventFilters, config.Matching)
            .Passes(table, EventKinds.DropTable, $"DROP TABLE {Quoted.Write(table.Table)}");

    // A source may have created the table since its tables were listed.
    private static async Task<bool> AnyExistsAsync(
        (ComparedSource Source, TableName Name)[] tables, CancellationToken stop)
    {
        foreach ((ComparedSource source, TableName name) in tables)
        {
            string sql = "SELECT 1 FROM information_schema.TABLES WHERE TABLE_TYPE<>'VIEW' "
                + $"AND TABLE_SCHEMA={Quoted.Text(name.Schema)} AND TABLE_NAME={Quoted.Text(name.Table)}";
            if (await source.Server.QueryAsync(sql, stop).ConfigureAwait(false) is not [])
            {
                return true;
            }
        }

        return false;
    }
}
