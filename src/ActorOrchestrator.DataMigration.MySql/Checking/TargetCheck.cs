using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.MySql.Target;
using ActorOrchestrator.DataMigration.MySql.Target.Ddl;
using ActorOrchestrator.DataMigration.MySql.Target.Meta;

namespace ActorOrchestrator.DataMigration.MySql.Checking;

/// <summary>Whether a target can take the rows of a task, and what it has of earlier runs.</summary>
internal sealed class TargetCheck(CheckedServer server, TaskConfig task, CheckReport report)
{
    private static readonly ImmutableArray<string> Privileges =
        ["SELECT", "INSERT", "UPDATE", "DELETE", "CREATE", "ALTER", "DROP", "INDEX"];

    private static readonly ImmutableArray<string> SessionPrivileges =
        ["SESSION_VARIABLES_ADMIN", "SYSTEM_VARIABLES_ADMIN", "SUPER"];

    private ServerTraits Traits => server.Traits;

    /// <summary>The sources whose subtasks have a checkpoint there.</summary>
    public async Task<IEnumerable<string>> StartedAsync(CancellationToken stop)
    {
        var meta = new MetaTables(task.MetaSchema);
        List<string[]>? rows = await server.TryQueryAsync(
            $"SELECT task, source FROM {meta.Owner} WHERE subtask IN (SELECT subtask FROM {meta.Note})", stop)
            .ConfigureAwait(false);
        return (rows ?? []).Where(row => row[0].Is(task.Name)).Select(row => row[1]);
    }

    public void CheckAccess(IReadOnlyList<MovedTable> tables, bool isNew)
    {
        IEnumerable<TableName> written = tables.Select(table => table.Target).Append(new(task.MetaSchema, ""));
        foreach (IGrouping<string, TableName> schema in written.GroupBy(name => name.Schema, StringComparer.Ordinal))
        {
            string missing = string.Join(", ", Privileges.Where(privilege =>
                !schema.All(name => server.Grants.Has(privilege, Stored(name.Schema), Stored(name.Table)))));
            if (missing is not "")
            {
                report.Error(
                    "AO-CHK-4817", CheckItems.TargetPrivilege,
                    $"{server.Name}: the account lacks privileges. Run: {server.Grant(missing, schema.Key)}");
            }
        }

        CheckReferences(tables);
        if (server["read_only"] is "ON" && !report.IsRollback)
        {
            // A rollback task writes through read_only by privilege, and must remain updatable.
            report.Add(
                "AO-CHK-4817", isError: isNew, CheckItems.TargetPrivilege,
                $"{server.Name} is read-only. Use its primary instead, or make it writable. "
                + Traits.AdviseGlobal("read_only", "0"));
        }

        if (server["sql_generate_invisible_primary_key"] is "ON"
            && !SessionPrivileges.Any(privilege => server.Grants.Has(privilege)))
        {
            report.Warn(
                "AO-CHK-4817", CheckItems.TargetPrivilege,
                $"{server.Name} has sql_generate_invisible_primary_key, so a table without a primary key gets a column "
                + $"that its source lacks. To let the task turn that off, run: {server.Grant(SessionPrivileges[0])}");
        }
    }

    /// <summary>The tables that the target has already, and those that it is to get.</summary>
    /// <param name="tables">All that are written.</param>
    /// <param name="isNew">Whether the task has no checkpoint: then no table there is its own work.</param>
    /// <param name="stop">Gives up.</param>
    /// <returns>The tables that the target lacks.</returns>
    public async Task<MovedTable[]> CheckTablesAsync(
        IReadOnlyList<MovedTable> tables, bool isNew, CancellationToken stop)
    {
        foreach ((TableName target, string problem) in await TargetTriggers
            .FindAsync(tables.Select(table => table.Target), sql => server.QueryAsync(sql, stop)).ConfigureAwait(false))
        {
            foreach (MovedTable table in tables.Where(table => table.Target == target))
            {
                report.Gap(
                    "AO-CHK-4831", CheckItems.TargetTrigger, problem, report.Sources[table.Source].Config, table.Name,
                    TaskGaps.TargetTriggers);
            }
        }

        List<string[]> rows = await server
            .QueryAsync("SELECT table_schema, table_name FROM information_schema.tables", stop).ConfigureAwait(false);
        HashSet<TableName> there = [.. rows.Select(row => new TableName(Stored(row[0]), Stored(row[1])))];
        ILookup<bool, MovedTable> exists = tables.DistinctBy(table => table.Target)
            .ToLookup(table => there.Contains(new TableName(Stored(table.Target.Schema), Stored(table.Target.Table))));

        if (isNew && Traits.HasStoredPrograms)
        {
            CheckTriggersAreVisible(exists[true].Select(table => table.Target));
        }

        if (isNew)
        {
            await CheckExistingAsync(tables, exists[true].Select(table => table.Target), stop).ConfigureAwait(false);
        }

        List<string[]> collations = await server.QueryAsync(Collations.Query, stop).ConfigureAwait(false);
        CheckCollations(exists[false], Collations.Of(collations, Traits));
        return [.. exists[false]];
    }

    /// <summary>For a task that has no checkpoint.</summary>
    public async Task CheckContentsAsync(IEnumerable<MovedTable> tables, CancellationToken stop)
    {
        bool copies = task.TaskMode is not TaskMode.Incremental;
        bool collides = copies && task.Instances.Any(one => one.Settings?.OnDuplicate is null or DuplicateRows.Error);
        foreach (TableName table in collides ? tables.Select(table => table.Target).Distinct() : [])
        {
            if (await HasRowsAsync(table, stop).ConfigureAwait(false))
            {
                report.Warn(
                    "AO-CHK-4818", CheckItems.Tables,
                    $"{server.Name}: {table} has rows already. They stay, and a duplicate key stops the task. If they "
                    + $"are not needed, run there: TRUNCATE TABLE {table};");
            }
        }

        var ofDm = new TableName(task.MetaSchema, $"{task.Name}_syncer_checkpoint");

        // Table names cannot have characters beyond the basic plane, though task names can.
        if (!task.Name.Any(char.IsSurrogate) && await HasRowsAsync(ofDm, stop).ConfigureAwait(false))
        {
            report.Add(
                "AO-CHK-4819", copies || task.Instances.Any(one => one.Settings?.Meta is null), CheckItems.MetaPosition,
                $"{server.Name} has a checkpoint of DM for this task, which is not read. Stop the task in DM, and "
                + "set task-mode: incremental with the meta values from this query: SELECT id, binlog_name, "
                + $"binlog_pos, binlog_gtid FROM {ofDm} WHERE is_global;");
        }
    }

    private async Task CheckExistingAsync(
        IEnumerable<MovedTable> tables, IEnumerable<TableName> existing, CancellationToken stop)
    {
        var check = new ExistingTableCheck(Traits.Dialect, report);
        ILookup<TableName, MovedTable> shards = tables.ToLookup(table => table.Target);
        foreach (TableName target in existing)
        {
            List<string[]>? shown =
                await server.TryQueryAsync($"SHOW CREATE TABLE {target}", stop).ConfigureAwait(false);
            foreach (MovedTable shard in shown is null ? [] : shards[target])
            {
                check.Run(shard, shown![0][1]);
            }
        }
    }

    /// <summary>MySQL lets only those create a foreign key who may refer to its parent.</summary>
    private void CheckReferences(IEnumerable<MovedTable> tables)
    {
        IEnumerable<IGrouping<string, ForeignKey>> schemas = tables.SelectMany(table => table.ForeignKeys)
            .Where(key => !server.IsMariaDb
                && !server.Grants.Has("REFERENCES", Stored(key.Parent.Schema), Stored(key.Parent.Table)))
            .GroupBy(key => key.Parent.Schema, StringComparer.Ordinal);
        foreach (IGrouping<string, ForeignKey> keys in schemas)
        {
            report.Add(
                "AO-CHK-4817", keys.Any(key => key.Cascades), CheckItems.TargetPrivilege,
                $"{server.Name}: the account may not create foreign keys. Run: "
                + server.Grant("REFERENCES", keys.Key));
        }
    }

    private void CheckTriggersAreVisible(IEnumerable<TableName> existing)
    {
        foreach (string schema in existing
            .Where(name => !server.Grants.Has("TRIGGER", Stored(name.Schema), Stored(name.Table)))
            .Select(name => name.Schema).Distinct(StringComparer.Ordinal))
        {
            report.Warn(
                "AO-CHK-4831", CheckItems.TargetTrigger,
                $"{server.Name} has tables in {Quoted.Write(schema)} already, and may hide their triggers from the "
                + $"account. Run: {server.Grant("TRIGGER", schema)}");
        }
    }

    private void CheckCollations(IEnumerable<MovedTable> missing, Collations collations)
    {
        ILookup<string, TableName> needed = missing
            .SelectMany(
                table => Collations.NamedIn(TableText.Create("`t`", table.Schema)),
                (table, name) => (table.Target, Name: name))
            .ToLookup(use => use.Name, use => use.Target, StringComparer.Ordinal);
        foreach (IGrouping<string, TableName> users in needed)
        {
            string? counterpart = collations.CounterpartOf(users.Key, out bool isAlike);
            string who = users.Count() > 1 ? $"{users.First()} and {users.Count() - 1} more" : $"{users.First()}";
            if (!isAlike)
            {
                report.Add(
                    "AO-CHK-4832", counterpart is null, CheckItems.Tables,
                    $"{server.Name} lacks the collation {users.Key} of {who}. "
                    + (counterpart is null ? "" : $"It uses {counterpart}, which is case-sensitive. ")
                    + "To choose another one, create the table there before the task starts.");
            }
        }
    }

    private string Stored(string name) => server["lower_case_table_names"] is "1" ? name.ToLowerInvariant() : name;

    private async Task<bool> HasRowsAsync(TableName table, CancellationToken stop) =>
        await server.TryQueryAsync($"SELECT 1 FROM {table} LIMIT 1", stop).ConfigureAwait(false) is [_];
}
