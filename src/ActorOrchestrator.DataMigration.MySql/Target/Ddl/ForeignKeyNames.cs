using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.MySql.Target.Meta;
using ActorOrchestrator.DataMigration.Schemas;
using ActorOrchestrator.DataMigration.Workers.Sync;
using ActorOrchestrator.MySql;

namespace ActorOrchestrator.DataMigration.MySql.Target.Ddl;

/// <summary>Frees the names of foreign keys, which are unique in a database. While shards rename a table, the target
/// has it under both names. The table that a shard has joined last gets the application's names.</summary>
internal static class ForeignKeyNames
{
    private const int MaxStem = 50;
    private const int MaxListings = 100;
    private const string TableWasSkipped = "1684";

    /// <summary>The other tables of tasks that have a name which a target needs.</summary>
    public static async Task<ILookup<TableName, string>> FindTakenAsync(
        TargetSession session, MetaTables meta, TableName target, string[] needed, CancellationToken stop)
    {
        string names = string.Join(',', needed.Select(Quoted.Text));
        string query = "SELECT TABLE_NAME, CONSTRAINT_NAME FROM information_schema.REFERENTIAL_CONSTRAINTS WHERE "
            + $"CONSTRAINT_SCHEMA={Quoted.Text(target.Schema)} AND TABLE_NAME<>{Quoted.Text(target.Table)} "
            + $"AND CONSTRAINT_NAME IN ({names})";
        List<(TableName Table, string Name)> taken = [];
        foreach (string[] row in await ListAsync(session, query, stop).ConfigureAwait(false))
        {
            TableName table = target with { Table = row[0] };
            string isWritten = $"SELECT 1 FROM {meta.Note} WHERE "
                + $"LOCATE(LOWER({Quoted.Text(SyncNotes.StartOfTable(table))}),LOWER(value))=1 LIMIT 1";
            if (await session.NumberAsync(isWritten, stop).ConfigureAwait(false) is 1)
            {
                taken.Add((table, row[1]));
            }
        }

        return taken.ToLookup(one => one.Table, one => one.Name);
    }

    /// <summary>The name of a key while another table has its own.</summary>
    public static string SubstituteOf(TableName table, string name) =>
        $"{name[..Math.Min(name.Length, MaxStem)]}_{SqlText.Digest(table.Table, name.ToUpperInvariant())[..8]}";

    /// <summary>One statement, so the table is never without its cascades.</summary>
    /// <returns>Null if the table has none of these names.</returns>
    public static string? RenameSql(TableName table, string shown, IEnumerable<(string From, string To)> names)
    {
        string[] changes =
        [
            .. from name in names.Distinct()
               from key in TableSchema.Parse(shown).ForeignKeys
               where key.Name.Equals(name.From, StringComparison.OrdinalIgnoreCase)
               select $"DROP FOREIGN KEY {Quoted.Write(key.Name)}, ADD {key.In(table.Schema) with { Name = name.To }}",
        ];
        return changes is [] ? null : $"ALTER TABLE {table} {string.Join(", ", changes)}";
    }

    /// <summary>For a session that holds a lock, MariaDB leaves out the tables that a DDL has locked at that moment.
    /// </summary>
    private static async Task<List<string[]>> ListAsync(TargetSession session, string query, CancellationToken stop)
    {
        for (int listing = 0; listing < MaxListings; listing++)
        {
            List<string[]> rows = await session.QueryAsync(query, stop).ConfigureAwait(false);
            List<string[]> warnings = await session.QueryAsync("SHOW WARNINGS", stop).ConfigureAwait(false);
            if (!warnings.Exists(warning => warning[1] is TableWasSkipped))
            {
                return rows;
            }

            await session.ExecuteAsync("DO SLEEP(0.1)", stop).ConfigureAwait(false);
        }

        throw new RunnerException(
            "AO-TGT-4706",
            "Waiting for a DDL on another table of the database. SHOW PROCESSLIST on the target shows its progress; "
            + "the task then continues by itself.",
            isPassing: true);
    }
}
