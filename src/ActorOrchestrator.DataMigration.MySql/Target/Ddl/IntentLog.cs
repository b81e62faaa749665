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
    private int _untilPruning;

    public string AddSql(string step, TableName table, string position, string sql, string state, string print = "") =>
        $"INSERT INTO {_table} (subtask,step,table_schema,table_name,position,statement,fingerprint,state,is_open) "
        + $"SELECT {store.Id},'{step}',{Quoted.Text(table.Schema)},{Quoted.Text(table.Table)},{Quoted.Text(position)},"
        + $"{Quoted.Text(sql)},'{print}','{state}',{(state is Skipped ? 0 : 1)}";

    public string DoneSql(long id) => $"UPDATE {_table} SET state='{Executed}' WHERE id={id}";

    public string ForgetSql(long id) => $"DELETE FROM {_table} WHERE id={id}";

    public string CloseSql(string step) => $"UPDATE {_table} SET is_open=0 WHERE step='{step}'";

    /// <summary>Selects 1 if a step has been executed, provided that its table has no interrupted DDL.</summary>
    public string IsDoneSql(string step) => $"SELECT COUNT(*)>0 FROM {_table} WHERE step='{step}' AND is_open";

    public string InterruptedSql(TableName table) =>
        $"SELECT id,statement,fingerprint FROM {_table} WHERE state='{Intended}' "
        + $"AND table_schema={Quoted.Text(table.Schema)} AND table_name={Quoted.Text(table.Table)}";

    /// <summary>Decides the interrupted DDLs of a table, those of other subtasks too: after the next DDL the table
    /// would no longer show what became of them. The caller holds the table's lock.</summary>
    /// <param name="interrupted">The rows of <see cref="InterruptedSql"/>.</param>
    public Task SettleAsync(
        TargetSession session, List<string[]> interrupted, string? createTable, CancellationToken stop) =>
        session.ExecuteAsync(
            from intent in interrupted
            let id = TargetSession.Number(intent[0])
            select TableFingerprint.Of(createTable, intent[1]).Is(intent[2]) ? ForgetSql(id) : DoneSql(id),
            stop);

    /// <summary>Deletes the oldest history, after the first DDL and then from time to time.</summary>
    public async Task PruneAsync(TargetSession session, int added, CancellationToken stop)
    {
        _untilPruning -= added;
        if (_untilPruning > 0)
        {
            return;
        }

        _untilPruning = TargetLimits.DdlsPerPruning;
        long last = await session.NumberAsync(
            $"SELECT id FROM {_table} ORDER BY id DESC LIMIT {TargetLimits.DdlHistory},1", stop).ConfigureAwait(false);
        if (last > 0)
        {
            await session.ExecuteAsync($"DELETE FROM {_table} WHERE id<={last} AND NOT is_open", stop)
                .ConfigureAwait(false);
        }
    }
}
