using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.MySql.Tests.Target.Support;
using MySqlConnector;

namespace ActorOrchestrator.DataMigration.MySql.Tests.Target;

/// <summary>
/// Goal: no DDL runs twice and none is lost, whoever else changes the table.
/// Method: two columns swap their names, which a second execution would undo; a proxy cuts at each query.
/// </summary>
[Collection(nameof(TargetServer))]
public sealed class TargetDdlContract(ServerFixture fixture) : TargetScene(fixture)
{
    private const string Swap = "ALTER TABLE t RENAME COLUMN x TO y, RENAME COLUMN y TO x";

    private long _offset;

    [Fact]
    public async Task A_crash_at_any_query_executes_a_ddl_once()
    {
        await SwappableAsync();
        (int round, bool isCut) = (0, true);
        for (; isCut; round++)
        {
            DdlChange[] swap = Ddl(Swap);
            (TestWorker worker, CuttingProxy proxy) = await ProxiedAsync();
            long number = worker.Checkpoint.Number;
            proxy.CutAt(1 + (round / 2), round % 2 is 0 ? Fate.CutBefore : Fate.CutAfter);

            Exception? failure = await Record.ExceptionAsync(() => worker.ExecuteAsync(swap));
            Assert.True(failure is null or RunnerException { IsPassing: true }, $"{failure}");
            TestWorker next = await WorkerAsync();
            if (next.Checkpoint.Number == number)
            {
                await next.WriteAsync();
                await next.ExecuteAsync(swap);
            }

            Assert.Equal(round % 2 is 0 ? "2|1" : "1|2", await RowsAsync("x,y"));
            isCut = proxy.IsCut;
        }

        Assert.True(round > 10);
    }

    [Fact]
    public async Task A_ddl_whose_mark_fails_is_not_taken_for_a_refused_one()
    {
        await SwappableAsync();
        DdlChange[] swap = Ddl(Swap);
        (TestWorker worker, CuttingProxy proxy) = await ProxiedAsync();
        proxy.Rewrite = sql => sql.Replace("SET state='executed'", "SET no_such_column=1", StringComparison.Ordinal);

        await FailsAsync("AO-TGT-4707", "no_such_column", () => worker.ExecuteAsync(swap));
        await (await WorkerAsync()).ExecuteAsync(swap);

        Assert.Equal(("2|1", "executed"), (await RowsAsync("x,y"), await HistoryAsync()));
    }

    [Fact]
    public async Task A_former_worker_stores_no_intent_and_executes_no_ddl()
    {
        await SwappableAsync();
        TestWorker worker = await WorkerAsync();
        await worker.ExecuteAsync(Ddl("ALTER TABLE t ADD z INT COMMENT '😀'"));
        await SqlAsync("UPDATE dm_meta.ao_checkpoint c JOIN dm_meta.ao_owner o ON c.subtask=o.subtask "
            + $"SET c.epoch=9, o.epoch=9 WHERE task='{Schema}'");

        await FailsAsync("AO-WRK-4231", "epoch 9", () => worker.ExecuteAsync(Ddl(Swap)));

        Assert.Equal(("1|2", "executed"), (await RowsAsync("x,y"), await HistoryAsync()));
    }

    [Fact]
    public async Task A_ddl_waits_while_another_worker_has_the_lock_of_its_table()
    {
        await SwappableAsync();
        (TestWorker worker, CuttingProxy proxy) = await ProxiedAsync();
        proxy.Rewrite = sql => sql.Replace("SELECT GET_LOCK(", "SELECT 0*GET_LOCK(", StringComparison.Ordinal);

        await FailsAsync("AO-TGT-4706", "another worker's DDL", () => worker.ExecuteAsync(Ddl(Swap)));

        Assert.Equal(("1|2", null), (await RowsAsync("x,y"), await HistoryAsync()));
    }

    [Fact]
    public async Task What_others_do_to_the_table_is_not_taken_for_an_interrupted_ddl()
    {
        await SwappableAsync();
        DdlChange[] swap = Ddl(Swap);
        (TestWorker worker, CuttingProxy proxy) = await ProxiedAsync();
        proxy.CutAt(1, Fate.CutBefore, "SET timestamp");
        await Assert.ThrowsAsync<RunnerException>(() => worker.ExecuteAsync(swap));

        await SqlAsync("INSERT INTO t VALUES (50,1,2);ALTER TABLE t ADD by_hand INT");
        TestWorker other = await WorkerAsync(change: config => config with { Source = "b" });
        await other.ExecuteAsync(Ddl("ALTER TABLE t MODIFY x BIGINT"));
        await (await WorkerAsync()).ExecuteAsync(swap);

        Assert.Equal("2|1 2|1", await RowsAsync("x,y"));
    }

    [Fact]
    public async Task A_successor_lets_the_running_ddl_of_a_frozen_worker_finish()
    {
        await SwappableAsync();
        DdlChange[] ddl = Ddl("ALTER TABLE t ADD z INT DEFAULT 3");
        await using MySqlConnection reader = await Server.OpenAsync();
        await using var hold = new MySqlCommand($"BEGIN;SELECT * FROM {Schema}.t", reader);
        await hold.ExecuteNonQueryAsync();
        (TestWorker old, CuttingProxy proxy) = await ProxiedAsync();
        Task running = old.ExecuteAsync(ddl);
        await UntilAsync("SELECT 1 FROM information_schema.PROCESSLIST WHERE INFO LIKE 'ALTER%'");
        proxy.CutAt(1, Fate.CutBefore);

        Task<(TestWorker, CuttingProxy)> starting = ProxiedAsync();
        await await Task.WhenAny(
            starting, UntilAsync("SELECT 1 FROM information_schema.PROCESSLIST WHERE STATE='User lock'"));
        await reader.CloseAsync();
        (TestWorker next, CuttingProxy seen) = await starting;
        await next.ExecuteAsync(ddl);

        await Assert.ThrowsAsync<RunnerException>(() => running);
        Assert.DoesNotContain(seen.Queries, sql => sql.Contains("ALTER TABLE", StringComparison.Ordinal));
        Assert.Equal(("3", "executed"), (await RowsAsync("z"), await HistoryAsync()));
    }

    [Fact]
    public async Task Shards_create_and_alter_one_table_in_a_schema_that_is_missing()
    {
        await SqlAsync($"DROP DATABASE {Schema}");
        TestWorker[] shards = [await WorkerAsync(), await WorkerAsync(change: config => config with { Source = "b" })];

        foreach (string sql in new[] { "CREATE TABLE t (id INT PRIMARY KEY, j JSON)", "ALTER TABLE t ADD a INT" })
        {
            await Task.WhenAll(shards.Select(shard => shard.ExecuteAsync(Ddl(sql))));
        }

        await shards[0].ExecuteAsync(Ddl("DROP TABLE t").Select(ddl => ddl with { IsSkipped = true }));
        await shards[1].ExecuteAsync(Ddl("CREATE TABLE t (id BIGINT PRIMARY KEY, b INT NOT NULL)"));

        await SqlAsync("INSERT INTO t (id) VALUES (5000000000)");
        Assert.Equal("5000000000|null|0", await RowsAsync("id,a,b"));
        Assert.Equal("executed already-applied executed already-applied skipped executed", await HistoryAsync());
    }

    [Fact]
    public async Task A_refused_ddl_names_its_position_and_runs_after_the_repair()
    {
        await SwappableAsync();
        await SqlAsync("UPDATE t SET x=300");
        DdlChange[] ddl = Ddl("ALTER TABLE t MODIFY x TINYINT");
        TestWorker worker = await WorkerAsync();

        RunnerException refusal = await FailsAsync("AO-TGT-4720", "Out of range", () => worker.ExecuteAsync(ddl));
        await SqlAsync("UPDATE t SET x=3;ALTER TABLE t ADD KEY (x)");
        await worker.ExecuteAsync(ddl);

        Assert.Equal("log:1", refusal.Statement);
        await Assert.ThrowsAsync<MySqlException>(() => SqlAsync("UPDATE t SET x=300"));
    }

    [Fact]
    public async Task An_added_column_gets_the_time_of_the_statement()
    {
        await SwappableAsync();
        DdlChange[] ddl = Ddl("ALTER TABLE t ADD at DATETIME(6) DEFAULT CURRENT_TIMESTAMP(6)");

        await (await WorkerAsync()).ExecuteAsync(ddl.Select(one => one with { Time = 1_700_000_000_123 }));

        Assert.Equal("2023-11-14 22:13:20.123000", await RowsAsync("CAST(at AS CHAR)"));
    }

    [Fact]
    public async Task Collations_of_the_other_flavor_are_translated_or_refused()
    {
        TestWorker worker = await WorkerAsync();

        await worker.ExecuteAsync(Ddl("CREATE TABLE t (a CHAR(1) COLLATE utf8mb4_0900_as_cs PRIMARY KEY, "
            + "b CHAR(1) COLLATE utf8mb4_uca1400_as_cs UNIQUE, d TEXT COLLATE utf8mb4_unicode_520_nopad_ci)"));

        await SqlAsync("INSERT INTO t (a,b) VALUES ('a','a'),('A','A')");
        DdlChange[] unknown = Ddl("ALTER TABLE t ADD c TEXT COLLATE utf8mb4_klingon_ci");
        await FailsAsync("AO-TGT-4721", "collation utf8mb4_klingon_ci", () => worker.ExecuteAsync(unknown));
    }

    [Fact]
    public async Task The_meta_schema_is_not_dropped()
    {
        TestWorker worker = await WorkerAsync(change: config => config with { MetaSchema = Schema });
        var drop = new DdlChange(new TableName(Schema, ""), $"DROP DATABASE {Schema}", new LogPosition("log", 1));

        await FailsAsync("AO-TGT-4720", "meta-schema", () => worker.ExecuteAsync(drop));
    }

    private Task SwappableAsync() =>
        SqlAsync("CREATE TABLE t (serial_id INT AUTO_INCREMENT PRIMARY KEY, x INT, y INT);INSERT t VALUES (1,1,2)");

    private DdlChange[] Ddl(string sql)
    {
        (TableName table, LogPosition at) = (new(Schema, "t"), new("log", ++_offset));
        return [.. DdlStatement.Parse(sql, Schema).Select(part => new DdlChange(table, part.ToSql(table), at))];
    }

    private Task<string?> HistoryAsync() => Server.ScalarAsync(
        $"SELECT GROUP_CONCAT(state ORDER BY id SEPARATOR ' ') FROM dm_meta.ao_ddl WHERE table_schema='{Schema}'");
}
