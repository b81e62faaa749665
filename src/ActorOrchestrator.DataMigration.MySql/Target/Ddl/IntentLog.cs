using ActorOrchestrator.DataMigration.MySql.Target.Meta;

namespace ActorOrchestrator.DataMigration.MySql.Target.Ddl;

/// <summary>A row for each DDL: intended, then executed. It is open until a checkpoint lies behind the DDL, and history
/// from then on.</summary>
internal sealed class IntentLog(CheckpointStore store)
{
    public const string Intended = "intended";
    public const string Executed = "executed";
    public const string AlreadyApplied = "already-applied";
    public const string Skipped = "skipped";

    private readonly string _table = store.Tables.Ddl;

    public string AddSql(string step, TableName table, string position, string sql, string state, string print = "") =>
        $"INSERT INTO {_table} (subtask,step,table_schema,table_name,position,statement,fingerprint,state,is_open) "
        + $"VALUES ({store.Id},'{step}',{Quoted.Text(table.Schema)},{Quoted.Text(table.Table)},{Quoted.Text(position)},"
        + $"{Quoted.Text(sql)},'{print}','{state}',{(state is Skipped ? 0 : 1)})";

    public string DoneSql(long id) => $"UPDATE {_table} SET state='{Executed}' WHERE id={id}";

    public string ForgetSql(long id) => $"DELETE FROM {_table} WHERE id={id}";

    public string CloseSql(string step) => $"UPDATE {_table} SET is_open=0 WHERE step='{step}'";

    public async Task<bool> IsDoneAsync(TargetSession session, string step, CancellationToken stop) =>
        await session.NumberAsync($"SELECT COUNT(*) FROM {_table} WHERE step='{step}' AND is_open", stop)
            .ConfigureAwait(false) > 0;

    /// <summary>Decides the interrupted DDLs of a table, those of other subtasks too: after the next DDL the table
    /// would no longer show what became of them. The caller holds the table's lock.</summary>
    public async Task SettleAsync(TargetSession session, TableName table, string? createTable, CancellationToken stop)
    {
        List<string[]> open = await session.QueryAsync(
            $"SELECT id,statement,fingerprint FROM {_table} WHERE state='{Intended}' "
            + $"AND table_schema={Quoted.Text(table.Schema)} AND table_name={Quoted.Text(table.Table)}",
            stop).ConfigureAwait(false);
        await session.ExecuteAsync(
            from intent in open
            let id = TargetSession.Number(intent[0])
            select TableFingerprint.Of(createTable, intent[1]).Is(intent[2]) ? ForgetSql(id) : DoneSql(id),
            stop).ConfigureAwait(false);
    }

    /// <summary>Deletes the oldest history.</summary>
    public async Task PruneAsync(TargetSession session, CancellationToken stop)
    {
        long last = await session.NumberAsync(
            $"SELECT id FROM {_table} ORDER BY id DESC LIMIT {TargetLimits.DdlHistory},1", stop).ConfigureAwait(false);
        if (last > 0)
        {
            await session.ExecuteAsync($"DELETE FROM {_table} WHERE id<={last} AND NOT is_open", stop)
                .ConfigureAwait(false);
        }
    }
}
