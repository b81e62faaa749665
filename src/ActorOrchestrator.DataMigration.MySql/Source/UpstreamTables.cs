using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.MySql.Target.Meta;
using ActorOrchestrator.MySql.Events;
using ActorOrchestrator.MySql.Positions;
using ActorOrchestrator.MySql.Servers;
using ActorOrchestrator.MySql.Sources;
using MySqlConnector;

namespace ActorOrchestrator.DataMigration.MySql.Source;

/// <summary>A table that the task moves.</summary>
/// <param name="Name">Upstream.</param>
/// <param name="HasSnapshots">Whether a transaction sees its rows as they were when it began.</param>
/// <param name="Rows">The server's estimate.</param>
/// <param name="RowBytes">Its estimate for one.</param>
internal sealed record UpstreamTable(TableName Name, bool HasSnapshots, long Rows, long RowBytes)
{
    /// <summary>Whether its engine is MEMORY, whose indexes are hashes and have no order.</summary>
    public bool IsInMemory { get; init; }
}

/// <summary>Reads which tables a server has, and their definitions.</summary>
internal sealed class UpstreamTables(SourceScope scope, MySqlConnection connection)
{
    /// <summary>Whether the task may follow the log of all tables that were described.</summary>
    public bool CanBeFollowed { get; private set; } = true;

    /// <summary>See <see cref="IServerSource.Redefined"/>.</summary>
    public List<TableName> Redefined { get; } = [];

    /// <summary>Before MySQL 9.6, InnoDB changes the rows of child tables without logging them.</summary>
    /// <exception cref="RunnerException">AO-SRC-4617.</exception>
    public static void CheckCascades(SourceScope scope, TableName table, IEnumerable<ForeignKey> keys)
    {
        if (LossOf(scope, table, keys) is { } loss)
        {
            string line = new TaskGaps(scope.Config).LineWith([(table, TaskGaps.Cascades)]);
            throw new RunnerException(
                "AO-SRC-4617",
                $"{loss} To accept the loss, write {line} in the task file. Pause the task, run ao task update FILE, "
                + $"then {scope.Resume}");
        }
    }

    public async Task<ImmutableArray<UpstreamTable>> ListAsync(CancellationToken stop) =>
        await ListAsync(await SchemasAsync(stop).ConfigureAwait(false), stop).ConfigureAwait(false);

    /// <param name="wanted">Tables, or whole schemas.</param>
    /// <param name="stop">Gives up.</param>
    public async Task<ImmutableArray<UpstreamTable>> ListAsync(IEnumerable<TableName> wanted, CancellationToken stop)
    {
        List<UpstreamTable> tables = [];
        foreach (TableName one in wanted.Where(scope.Moves))
        {
            string sql = "SELECT TABLE_NAME, ENGINE, TABLE_ROWS, AVG_ROW_LENGTH FROM information_schema.TABLES "
                + $"WHERE {SqlSession.About(one)} AND TABLE_TYPE IN ('BASE TABLE', 'SYSTEM VERSIONED')";
            tables.AddRange(
                from row in await connection.RunAsync(sql, stop).ConfigureAwait(false)
                let name = one.Table is "" ? one with { Table = row[0] } : one
                where scope.Moves(name)
                select new UpstreamTable(name, row[1] is "InnoDB", Queries.Number(row[2]), Queries.Number(row[3]))
                {
                    IsInMemory = row[1] is "MEMORY",
                });
        }

        return [.. tables.OrderBy(table => table.Name)];
    }

    /// <summary>Cheaper than a list, because the server opens no table for its statistics.</summary>
    public async Task<List<TableName>> NamesAsync(CancellationToken stop)
    {
        List<TableName> names = [];
        foreach (TableName schema in (await SchemasAsync(stop).ConfigureAwait(false)).Where(scope.Moves))
        {
            string sql = $"SELECT TABLE_NAME FROM information_schema.TABLES WHERE {SqlSession.About(schema)} "
                + "AND TABLE_TYPE IN ('BASE TABLE', 'SYSTEM VERSIONED')";
            List<string[]> rows = await connection.RunAsync(sql, stop).ConfigureAwait(false);
            names.AddRange(rows.Select(row => schema with { Table = row[0] }).Where(scope.Moves));
        }

        return names;
    }

    /// <summary>The present definitions of tables.</summary>
    /// <param name="tables">Which ones.</param>
    /// <param name="stop">Gives up.</param>
    /// <param name="recorded">CREATE TABLE statements that take the place of the present ones.</param>
    public async Task<Dictionary<TableName, TableDefinition>> DescribeAsync(
        ImmutableArray<UpstreamTable> tables, CancellationToken stop, Dictionary<TableName, string>? recorded = null)
    {
        Dictionary<TableName, TableDefinition> definitions = [];
        ServerProfile server = await ServerProfile.ReadAsync(connection.RunAsync, stop).ConfigureAwait(false);

        // Before 8.0 a definition does not name this collation, and the target's may be another one.
        const string Utf8 = "SELECT DEFAULT_COLLATE_NAME FROM information_schema.CHARACTER_SETS "
            + "WHERE CHARACTER_SET_NAME = 'utf8mb4'";
        var session = new DdlSession
        {
            Utf8Collation = (await connection.RunAsync(Utf8, stop).ConfigureAwait(false))[0][0],
        };
        foreach ((TableName name, string create) in recorded ?? [])
        {
            definitions[name] = Parse(name, create, session, server);
        }

        foreach (UpstreamTable table in tables.Where(table => !definitions.ContainsKey(table.Name)))
        {
            List<string[]> shown = await connection.RunAsync($"SHOW CREATE TABLE {table.Name}", stop)
                .ConfigureAwait(false);
            definitions[table.Name] = Parse(table.Name, shown[0][1], session, server);
        }

        if (tables.IsEmpty)
        {
            scope.Warn("The task found no table at its start. Check block-allow-list and the account's privileges.");
        }

        return definitions;
    }

    /// <summary>The definitions at an earlier place: those that a cutover has recorded for it, and the present ones
    /// that no statement has changed since.</summary>
    public async Task<Dictionary<TableName, TableDefinition>> AtAsync(BinlogCheckpoint place, CancellationToken stop)
    {
        ImmutableArray<UpstreamTable> tables = await ListAsync(stop).ConfigureAwait(false);
        Dictionary<TableName, string> recorded = await RecordedAsync(place, stop).ConfigureAwait(false);
        Dictionary<TableName, TableDefinition> definitions =
            await DescribeAsync(tables, stop, recorded).ConfigureAwait(false);
        await foreach (BinlogEvent next in scope.ScanAsync(place, stop).ConfigureAwait(false))
        {
            if (next is QueryEvent query
                && new LoggedStatement(query) is { ChangesTables: true, Kind: not DdlKind.TruncateTable } statement)
            {
                Forget(definitions, statement, recorded);
            }
        }

        return definitions;
    }

    private static string? LossOf(SourceScope scope, TableName table, IEnumerable<ForeignKey> keys) =>
        keys.Select(key => scope.Keys.Loss(table, key)).FirstOrDefault(loss => loss is not null);

    private async Task<Dictionary<TableName, string>> RecordedAsync(BinlogCheckpoint place, CancellationToken stop)
    {
        List<string[]>? rows = null;
        try
        {
            if (place.Position is { } position)
            {
                string sql = CutoverDefinitions.ReadStatement(scope.Config.MetaSchema, position);
                rows = await connection.RunIfAllowedAsync(sql, stop).ConfigureAwait(false);
            }
        }
        catch (MySqlException none)
            when (none.ErrorCode is MySqlErrorCode.NoSuchTable or MySqlErrorCode.UnknownDatabase)
        {
            // The server has never been the target of a cutover.
        }

        return (rows ?? []).Select(row => (Name: new TableName(row[0], row[1]), Create: row[2]))
            .Where(table => scope.Moves(table.Name)).ToDictionary();
    }

    private void Forget(
        Dictionary<TableName, TableDefinition> definitions, LoggedStatement statement,
        Dictionary<TableName, string> recorded)
    {
        foreach (TableName table in definitions.Keys.Where(statement.Touches).Except(recorded.Keys).ToArray())
        {
            definitions.Remove(table);
            if (statement.Kind is DdlKind.AlterTable or DdlKind.RenameTable)
            {
                Redefined.Add(table);
            }

            if (statement.Kind is DdlKind.AlterTable && scope.Config.Mode is TaskMode.Incremental)
            {
                scope.Warn($"{table} was altered after the task's position. If the task stops for its schema, give "
                    + "the former definition with ao dm schema set.");
            }
        }
    }

    private async Task<IEnumerable<TableName>> SchemasAsync(CancellationToken stop)
    {
        const string Sql = "SELECT SCHEMA_NAME, DEFAULT_CHARACTER_SET_NAME, DEFAULT_COLLATION_NAME "
            + "FROM information_schema.SCHEMATA";
        List<string[]> rows = await connection.RunAsync(Sql, stop).ConfigureAwait(false);
        rows.RemoveAll(row => scope.IsInternal(row[0]));
        scope.Databases =
            [.. rows.Select(row => $"CREATE DATABASE {Quoted.Write(row[0])} CHARACTER SET {row[1]} COLLATE {row[2]}")];
        return rows.Select(row => new TableName(row[0], ""));
    }

    private TableDefinition Parse(TableName table, string sql, DdlSession session, ServerProfile server)
    {
        TableDefinition definition = Parse(table, sql, session);
        ImmutableArray<ForeignKey> keys = server.LogsCascades ? [] : definition.Schema.ForeignKeys;
        CanBeFollowed &= LossOf(scope, table, keys) is null;
        if (scope.FollowsLog)
        {
            CheckCascades(scope, table, keys);
        }

        scope.RequireInexact(table, ColumnWarnings.OfShown(table, definition.Schema));
        return definition;
    }

    private TableDefinition Parse(TableName table, string sql, DdlSession session)
    {
        try
        {
            return TableDefinition.Parse(sql, session);
        }
        catch (RunnerException wrong)
        {
            throw new RunnerException(
                wrong.Code,
                $"{table}: {wrong.Reason} Change the table or exclude it with block-allow-list, and {scope.Resume}",
                cause: wrong);
        }
    }
}
