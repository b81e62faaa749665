using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Workers.Running;
using ActorOrchestrator.MySql;

namespace ActorOrchestrator.DataMigration.MySql.Target.Meta;

/// <summary>The table in the target through which a repair lets a task skip rejected changes, and through which the
/// task records that it has skipped some (decision 0047).</summary>
/// <remarks>A permit is valid only while the repair's connection holds the named lock in its row, so it ends with
/// the repair even if that is killed. The count of skipped changes is committed with their checkpoint.</remarks>
internal sealed class RepairMarks(SubtaskConfig config)
{
    private const string IsValid = "IS_USED_LOCK(lock_name) IS NOT NULL";

    private readonly string _table = $"{Quoted.Write(config.MetaSchema)}.ao_repair";
    private readonly string _task = $"'{SqlText.Digest(config.Task)}'";

    /// <summary>The first repair of a stopped task creates the table.</summary>
    public string CreateSql => $"CREATE TABLE IF NOT EXISTS {_table} (task CHAR(32) CHARACTER SET ascii NOT NULL, "
        + "table_schema VARCHAR(64) NOT NULL, table_name VARCHAR(64) NOT NULL, lock_name VARCHAR(64) NOT NULL, "
        + "permit VARCHAR(16) NOT NULL, permitted_at DATETIME NOT NULL, skipped BIGINT NOT NULL DEFAULT 0, "
        + "life BIGINT NOT NULL DEFAULT 0, PRIMARY KEY (task, table_schema, table_name)) "
        + "ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin";

    /// <summary>Selects schema, table and count for each table with skipped changes.</summary>
    public string SkippedSql =>
        $"SELECT table_schema,table_name,skipped FROM {_table} WHERE task={_task} AND skipped>0";

    public string DeleteUnusedSql => $"DELETE FROM {_table} WHERE task={_task} AND skipped=0 AND NOT ({IsValid})";

    public string PermitSql(TableName table, SkipPermit permit, string lockName)
    {
        string values = $"lock_name={Quoted.Text(lockName)},permit='{permit}',permitted_at=UTC_TIMESTAMP()";
        return $"INSERT INTO {_table} SET {string.Join(',', KeyOf(table))},{values} ON DUPLICATE KEY UPDATE {values}";
    }

    public string CountSql(TableName table, int skipped, long life) =>
        $"UPDATE {_table} SET skipped=skipped+{skipped},life=GREATEST(life,{life}) WHERE {RowOf(table)}";

    /// <summary>Forgets the skipped changes of a table, unless there are more than were repaired.</summary>
    public string ClearSql(TableName table, long repaired) =>
        $"UPDATE {_table} SET skipped=0 WHERE {RowOf(table)} AND skipped={repaired}";

    public async Task<Dictionary<TableName, SkipPermit>> PermitsAsync(TargetSession session, CancellationToken stop)
    {
        List<string[]> rows = await QueryAsync(
            session, $"SELECT table_schema,table_name,permit FROM {_table} WHERE task={_task} AND {IsValid}", stop)
            .ConfigureAwait(false);
        return rows.ToDictionary(row => new TableName(row[0], row[1]), row => Enum.Parse<SkipPermit>(row[2]));
    }

    /// <summary>Warns of skipped changes whose repair has ended, or may hang.</summary>
    public async Task<string[]> WarningsAsync(TargetSession session, long life, CancellationToken stop)
    {
        string sql = $"{SkippedSql} AND life>={life} "
            + $"AND NOT ({IsValid} AND permitted_at>UTC_TIMESTAMP()-INTERVAL 1 HOUR)";
        List<string[]> rows = await QueryAsync(session, sql, stop).ConfigureAwait(false);
        if (rows is [])
        {
            return [];
        }

        string tables = AddedTables.List(rows.ConvertAll(row => new TableName(row[0], row[1])));
        return
        [
            $"The target is incomplete: changes of {tables} were skipped for a repair that has not finished. Run ao "
            + $"task verify {ShellWord.Of(config.Task)} --repair.",
        ];
    }

    private static async Task<List<string[]>> QueryAsync(TargetSession session, string sql, CancellationToken stop)
    {
        try
        {
            return await session.QueryAsync(sql, stop).ConfigureAwait(false);
        }
        catch (BinlogException failure) when (ServerErrors.Classify(failure) is Trouble.NoTable)
        {
            return [];
        }
    }

    private string RowOf(TableName table) => string.Join(" AND ", KeyOf(table));

    private string[] KeyOf(TableName table) =>
        [$"task={_task}", $"table_schema={Quoted.Text(table.Schema)}", $"table_name={Quoted.Text(table.Table)}"];
}

/// <summary>Which rejected changes of a table a task may skip. Each includes those before it. The names are stored.
/// </summary>
internal enum SkipPermit
{
    None,

    /// <summary>Updates and deletes that find no row.</summary>
    MissingRows,

    /// <summary>Also changes that a unique key or a foreign key rejects.</summary>
    Conflicts,
}
