using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.MySql.CuttingOver;
using ActorOrchestrator.DataMigration.MySql.Source;
using ActorOrchestrator.DataMigration.MySql.Target;
using ActorOrchestrator.DataMigration.Schemas;
using ActorOrchestrator.MySql.Schemas.Expressions;
using MySqlConnector;

namespace ActorOrchestrator.DataMigration.MySql.Checking;

/// <summary>Whether the tables of a source can be read and moved.</summary>
/// <param name="server">The source.</param>
/// <param name="config">Its subtask.</param>
/// <param name="isNew">Whether that has no checkpoint.</param>
/// <param name="report">Takes the findings.</param>
internal sealed class TableCheck(CheckedServer server, SubtaskConfig config, bool isNew, CheckReport report)
{
    private readonly TableRouter _router = TableRouter.Of(config);
    private readonly SortedSet<string> _unreadable = new(StringComparer.Ordinal);

    private bool Copies => isNew && config.Mode is not TaskMode.Incremental;

    private bool Follows => config.Mode is TaskMode.All or TaskMode.Incremental;

    /// <exception cref="RouteException">A table would go to two places.</exception>
    public async Task<List<MovedTable>> RunAsync(CancellationToken stop)
    {
        List<string[]> all = await server.QueryAsync(
            "SELECT table_schema, table_name, engine FROM information_schema.tables "
            + "WHERE table_type IN ('BASE TABLE', 'SYSTEM VERSIONED') ORDER BY 1, 2", stop).ConfigureAwait(false);
        TableName[] names = [.. all.Select(row => new TableName(row[0], row[1]))];
        List<string[]>? schemas = await server.TryQueryAsync(
            "SELECT table_schema FROM information_schema.tables WHERE table_type = 'VIEW' UNION SELECT routine_schema "
            + "FROM information_schema.routines", stop).ConfigureAwait(false);
        List<string[]> others = await server.QueryAsync(
            "SELECT table_schema, table_name FROM information_schema.tables WHERE table_type IN ('VIEW', 'SEQUENCE') "
            + "UNION SELECT schema_name, '' FROM information_schema.schemata", stop).ConfigureAwait(false);
        var source = new RoutedTables(config, [.. names])
        {
            OtherNames = [.. others.Select(row => new TableName(row[0], row[1]))],
            SchemasWithObjects = [.. (schemas ?? []).Select(row => new TableName(row[0], ""))],
        };
        var keys = new KeyRules(config, source.TargetOf);
        var tables = new List<MovedTable>();
        foreach ((TableName name, string[] row) in names.Zip(all))
        {
            if (source.TargetOf(name) is { } target
                && await ReadAsync(name, stop).ConfigureAwait(false) is var (schema, hasChecks))
            {
                tables.Add(new MovedTable(config.Source, name, target, schema)
                {
                    Numbering = (server["auto_increment_increment"], server["auto_increment_offset"]),
                    ForeignKeys = [.. keys.Kept(name, schema.ForeignKeys)],
                    HasChecks = hasChecks,
                    Shard = ShardColumns.Of(config, name),
                });
                CheckTable(tables[^1], row[2]);
                CheckForeignKeys(tables[^1], keys);
                await CheckWhereAsync(name, stop).ConfigureAwait(false);
            }
        }

        report.Sources[config.Source] = source;
        CheckVisibility([.. source.Moved]);
        CheckLock(tables);
        CheckGhosts([.. names]);
        return tables;
    }

    private async Task<(TableSchema Schema, bool HasChecks)?> ReadAsync(TableName name, CancellationToken stop)
    {
        List<string[]>? shown = await server.TryQueryAsync($"SHOW CREATE TABLE {name}", stop).ConfigureAwait(false);
        if ((Copies || shown is null) && !server.Grants.Has("SELECT", name.Schema, name.Table))
        {
            _unreadable.Add(name.Schema);
        }

        if (shown is not [[_, var sql, ..]])
        {
            return null;
        }

        try
        {
            return (TableSchema.Parse(sql), TableObjects.ChecksOf(sql).Count > 0);
        }
        catch (DdlException wrong)
        {
            report.Error(
                "AO-CHK-4811", CheckItems.Tables,
                $"{server.Name}: {name} cannot be moved: {wrong.Reason} Alter it, or list it under ignore-tables.");
            return null;
        }
    }

    private void CheckForeignKeys(MovedTable table, KeyRules rules)
    {
        foreach (ForeignKey key in table.Schema.ForeignKeys.Where(key => rules.WhyNot(table.Name, key) is not null))
        {
            if (Follows && !server.Profile.LogsCascades && rules.Loss(table.Name, key) is { } loss)
            {
                report.Gap(
                    "AO-CHK-4812", CheckItems.Cascades, $"{server.Name}: {loss}", config, table.Name,
                    TaskGaps.Cascades);
            }
            else
            {
                report.Warn(
                    "AO-CHK-4812", CheckItems.Tables,
                    $"{server.Name}: foreign key {Quoted.Write(key.Name)} of {table.Name} is not created in the target "
                    + "while the task runs. ao task objects shows what the cutover does with it.");
            }
        }
    }

    private async Task CheckWhereAsync(TableName table, CancellationToken stop)
    {
        if (!Copies || config.Settings.Where is not { } condition)
        {
            return;
        }

        try
        {
            await server.TryQueryAsync($"SELECT 1 FROM {table} WHERE ({condition}) LIMIT 0", stop)
                .ConfigureAwait(false);
        }
        catch (MySqlException wrong) when (ServerErrors.IsRefusal(wrong))
        {
            report.Error(
                "AO-CHK-4811", CheckItems.Tables,
                $"{server.Name}: where does not fit {table}: {ServerErrors.Quote(wrong.Message)}. It applies to every "
                + "table; give the others a task of their own.");
        }
    }

    private void CheckTable(MovedTable table, string engine)
    {
        if (table.Schema.Key is null && (Follows || config.To.Server is null))
        {
            bool isNeeded = config.To.Server is null || config.Settings.SafeMode;
            report.Add(
                "AO-CHK-4811", isNeeded, CheckItems.Tables,
                $"{server.Name}: {table.Name} has no primary key and no unique key on NOT NULL columns, "
                + (isNeeded ? "which this target or safe mode needs" : "so each change scans the target's table")
                + $". Run: ALTER TABLE {table.Name} ADD PRIMARY KEY (...);");
        }

        if (Copies && engine is not "InnoDB" && (Follows || config.Settings.Consistency is not DumpConsistency.None)
            && !server.Grants.Has("LOCK TABLES", table.Name.Schema))
        {
            report.Error(
                "AO-CHK-4810", CheckItems.DumpPrivilege,
                $"{server.Name}: {table.Name} uses {engine}, and has to be locked while it is copied. Run: "
                + server.Grant("LOCK TABLES", table.Name.Schema));
        }

        foreach (string problem in ColumnWarnings.OfShown(table.Name, table.Schema))
        {
            report.Gap(
                "AO-CHK-4811", CheckItems.Tables, $"{server.Name}: {problem}", config, table.Name,
                TaskGaps.InexactValues);
        }

        foreach ((string column, string value) in table.Shard)
        {
            if (table.Schema.Column(column) is not null || value is "")
            {
                report.Add(
                    "AO-CHK-4811", isError: value is not "", CheckItems.Tables,
                    $"{server.Name}: the route of {table.Name} adds the column {Quoted.Write(column)}, but "
                    + (value is "" ? "its expression finds nothing in the name." : "the table has it already."));
            }
        }

        IEnumerable<string> unknown = config.ExpressionFiltersOf(table.Name)
            .SelectMany(one =>
                new[] { one.InsertValueExpr, one.UpdateOldValueExpr, one.UpdateNewValueExpr, one.DeleteValueExpr })
            .Where(text => text is not "").SelectMany(text => SqlExpression.Parse(text).Columns)
            .Select(column => column.Name).Where(column => table.Schema.Column(column) is null);
        foreach (string column in unknown.Distinct(StringComparer.Ordinal))
        {
            report.Error(
                "AO-CHK-4811", CheckItems.Tables,
                $"{server.Name}: {table.Name} has no column {Quoted.Write(column)}. Correct its expression-filter.");
        }
    }

    /// <summary>A server hides what an account may not read, and a full copy would lack it in silence.</summary>
    private void CheckVisibility(TableName[] moved)
    {
        HashSet<string> seen = new(moved.Select(name => name.Schema), StringComparer.OrdinalIgnoreCase);
        _unreadable.UnionWith(config.Filter.DoDbs.Where(schema => new NamePattern(schema, config.Matching).IsName
            && _router.Route(new TableName(schema, "")) is not null
            && !seen.Contains(schema) && !server.Grants.Has("SELECT", schema)));
        foreach (string schema in _unreadable.Union(
            seen.Where(schema => !server.Grants.Has("SELECT", schema)), StringComparer.Ordinal))
        {
            // Shards often share one list of schemas, of which each has only some.
            bool isCertain = _unreadable.Contains(schema) && (seen.Contains(schema) || moved is []);
            report.Add(
                "AO-CHK-4810", isCertain, CheckItems.DumpPrivilege,
                $"{server.Name}: the account may not read all of {Quoted.Write(schema)}, and tables that it cannot "
                + $"see are not copied. Run: {server.Grant("SELECT", schema)}");
        }

        if (moved is [] && _unreadable.Count is 0)
        {
            report.Warn(
                "AO-CHK-4811", CheckItems.Tables,
                $"{server.Name} shows no table that the task moves. Check block-allow-list and SHOW GRANTS.");
        }
    }

    private void CheckLock(List<MovedTable> tables)
    {
        DumpConsistency how = config.Settings.Consistency;
        string[] unlockable =
        [
            .. tables.Select(table => table.Name.Schema).Distinct(StringComparer.Ordinal)
                .Where(schema => server.Traits.IsStrictCluster || !server.Grants.Has("LOCK TABLES", schema)),
        ];
        if (!Copies || server.IsMariaDb || how is DumpConsistency.None
            || (how is DumpConsistency.Auto && unlockable is []))
        {
            return;
        }

        bool needsGlobalLock = how is DumpConsistency.Flush || server.Traits.IsStrictCluster;
        string grant = needsGlobalLock
            ? server.Grant("RELOAD")
            : server.Grant("LOCK TABLES", unlockable is [var only] ? only : "");
        if (!server.Grants.Has("RELOAD") && !server.Grants.Has("FLUSH_TABLES"))
        {
            bool canReplay = server["gtid_mode"] is "ON" && server["binlog_row_image"] is "FULL"
                && tables.All(table => table.Schema.Key is not null);
            report.Add(
                "AO-CHK-4810", how is DumpConsistency.Flush || (Follows && !canReplay), CheckItems.DumpPrivilege,
                $"{server.Name}: the account may not take the short lock that gives the full copy an exact position. "
                + $"Run: {grant}");
        }
        else if (!server.Grants.Has("PROCESS") && !server.Grants.Has("SELECT"))
        {
            report.Warn(
                "AO-CHK-4810", CheckItems.DumpPrivilege,
                $"{server.Name}: the full copy will lock the whole server, and the account cannot see the long "
                + "statements of other databases, behind which that lock would make others wait. Run: "
                + (needsGlobalLock ? server.Grant("PROCESS") : grant));
        }
    }

    private void CheckGhosts(HashSet<TableName> names)
    {
        IEnumerable<TableName> ghosts =
            from rule in config.Settings.ShadowTableRules.Select(LogFilter.Expression)
            from name in names
            let real = name with { Table = rule.Match(name.Table).Groups[1].Value }
            where names.Contains(real) && _router.Route(real) is not null
            select name;
        foreach (TableName ghost in isNew && Follows ? ghosts : [])
        {
            report.Add(
                "AO-CHK-4815", config.Settings.OnlineDdl, CheckItems.OnlineDdl,
                $"{server.Name}: {ghost} belongs to an online schema change that began before the task. Wait for it to "
                + $"finish; if it was abandoned, run: DROP TABLE {ghost};");
        }
    }
}
