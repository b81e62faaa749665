using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.MySql.Reading;
using ActorOrchestrator.DataMigration.MySql.Tests.Target.Support;
using ActorOrchestrator.DataMigration.Workers.Downstream;
using ActorOrchestrator.DataMigration.Workers.Sync;

namespace ActorOrchestrator.DataMigration.MySql.Tests.Reading;

/// <summary>
/// Goal: ao dm downstream shows a task's tables on a server, each row once and exactly, and no other table.
/// Method: the target writes history and checkpoint; SQL fills the tables.
/// </summary>
[Collection(nameof(TargetServer))]
[Trait(Tier.Name, Tier.Slow)]
public sealed class ServerReaderContract(ServerFixture fixture) : TargetScene(fixture)
{
    private TableName Table => new(Schema, "it's `t`");

    [Fact]
    public async Task Tables_and_history_are_those_of_the_task()
    {
        await CreateAsync("id INT PRIMARY KEY", "(1),(2)");
        await ExecuteAsync(await WorkerAsync(), "kept", "CREATE TABLE kept (id INT PRIMARY KEY)");
        await ExecuteAsync(await WorkerAsync(), "gone", "DROP TABLE gone", isSkipped: true);
        TestWorker other = await WorkerAsync(change: config => config with { Task = $"not-{Schema}" });
        await ExecuteAsync(other, "other", "CREATE TABLE other (id INT PRIMARY KEY)");
        await using var reader = new ServerReader(Root, "dm_meta", Schema);

        Assert.Equal(
            [(Table.Table, 2), ("kept", 0)],
            (await reader.TablesAsync(default)).Select(table => (table.Name.Table, table.Rows)));
        Assert.Equal(
            ["kept s b:4#1.0 Executed", "gone s b:4#1.0 Skipped"],
            (await reader.HistoryAsync(default))
                .Select(ddl => $"{ddl.Target.Table} {ddl.Source} {ddl.Position} {ddl.Outcome}"));
        Assert.Null(await reader.RowsAsync(new TableName(Schema, "other"), "", default));
    }

    [Fact]
    public async Task A_task_that_has_written_nothing_has_no_tables()
    {
        await using var reader = new ServerReader(Root, "no_meta", Schema);

        Assert.Empty(await reader.TablesAsync(default));
    }

    [Theory]
    [InlineData("BIGINT UNSIGNED", "9|18446744073709551614|18446744073709551615")]
    [InlineData("DECIMAL(40,30)", "-1|1.000000000000000000000000000001|1.000000000000000000000000000002")]
    [InlineData("FLOAT", "0.1|1.0000001|3e30")]
    [InlineData("VARCHAR(9) CHARACTER SET latin1", @"''|'a,''%41\\'|'É'")]
    [InlineData("VARBINARY(9)", "''|X'00'|X'FF'")]
    [InlineData("ENUM('z','m','a')", "'z'|'m'|'a'")]
    [InlineData("BIT(9)", "0|49|300")]
    [InlineData("DATETIME(3)", "'0000-00-00'|'2020-01-01'|'2020-01-01 00:00:00.001'")]
    [InlineData("TIME", "'-100:00:00'|'20:00:00'|'100:00:00'")]
    [InlineData("DATE", "'2020-02-30'|'2020-02-31'|'2020-03-01'")]
    [InlineData("VARCHAR(9) COLLATE cp932_bin", "X'ED40'|X'EE40'|X'FA5C'")]
#if !MYSQL
    [InlineData("CHAR(9) COLLATE utf8mb4_nopad_bin", @"'a\t'|'a'|'b'")]
#endif
    [InlineData("INT", "1|1|1", "")]
    public async Task Each_key_leads_to_the_rows_behind_it(
        string type, string values, string key = ",PRIMARY KEY (k,n)")
    {
        IEnumerable<string> tuples = Enumerable.Range(0, 6).Select(n => $"({n},{values.Split('|')[n / 2]})");
        await CreateAsync($"n INT, k {type}{key}", string.Join(',', tuples));

        List<ShownRow> rows = await ReadAsync("");

        Assert.Equal("012345", string.Concat(rows.Select(row => row.Values[0])));
        foreach ((int n, ShownRow from) in rows.Index())
        {
            Assert.Equal("012345"[(n + 1)..], string.Concat((await ReadAsync(from.Key)).Select(row => row.Values[0])));
        }
    }

    [Fact]
    public async Task Values_have_the_form_of_the_file_target()
    {
        await CreateAsync(
            "a INT(5) ZEROFILL, b FLOAT, c DECIMAL(40,2), d DATE, e BLOB, f TEXT, g JSON, h YEAR, i SET('x','y'), "
            + "j INT, k POINT",
            "(7,1.0000001,123456789012345678901234567890.10,'0000-00-00',X'00FF','é','[1]',0,3,NULL,POINT(0,0))");

        Assert.Equal(
            """7 1.0000001 123456789012345678901234567890.10 "0000-00-00" {"$b64":"AP8="} "é" "[1]" "0000" "x,y" null"""
            + """ {"$b64":"AAAAAAEBAAAAAAAAAAAAAAAAAAAAAAAAAA=="}""",
            string.Join(' ', Assert.Single(await ReadAsync("")).Values));
    }

    [Fact]
    public async Task Rows_are_read_on_demand_and_large_ones_end_a_page_without_loss()
    {
        await CreateAsync("id INT PRIMARY KEY, a LONGTEXT", "(1,''),(2,REPEAT('x',5000000)),(3,''),(4,'')");
        await using var reader = new ServerReader(Root, "dm_meta", Schema);
        string ids = "";

        await foreach (ShownRow row in (await reader.RowsAsync(Table, "", default))!.Rows.Take(9))
        {
            ids += row.Values[0];
            await SqlAsync($"ALTER TABLE {Table} COMMENT '{ids}'; INSERT IGNORE INTO {Table} VALUES (5,'')");
        }

        Assert.Equal("12345", ids);
    }

    [Fact]
    public async Task A_wrong_key_and_a_wrong_password_say_what_to_do()
    {
        await CreateAsync("id INT PRIMARY KEY", "(1)");
        await using var reader = new ServerReader(Root with { Password = new Secret("mistyped") }, "dm_meta", Schema);

        foreach (string key in new[] { "1", "key:id", "key:1,2" })
        {
            await FailsAsync("AO-WRK-4261", "previous page", () => ReadAsync(key));
        }

        await FailsAsync("AO-WRK-4260", "Check user and password", () => reader.TablesAsync(default).AsTask());
    }

    private Task ExecuteAsync(TestWorker worker, string table, string sql, bool isSkipped = false) =>
        worker.ExecuteAsync(new DdlChange(new(Schema, table), sql, LogPosition.Parse("b:4#1.0"), 0, isSkipped));

    /// <summary>A table that only the checkpoint knows, not the history.</summary>
    private async Task CreateAsync(string columns, string rows)
    {
        await SqlAsync(
            $"SET sql_mode='ALLOW_INVALID_DATES'; CREATE TABLE {Table} ({columns}); INSERT INTO {Table} VALUES {rows}");
        var state = new SyncState(SyncUnit.Sync, LogPosition.Start);
        var table = new SyncTable(Table, TableDefinition.Parse($"CREATE TABLE t ({columns})").Schema);
        state = state with { Tables = state.Tables.Add(new TableName("up", "t"), table) };
        TestWorker worker = await WorkerAsync();
        await worker.CommitAsync(worker.Next with { Notes = SyncNotes.Changes(null, state) });
    }

    private async Task<List<ShownRow>> ReadAsync(string after)
    {
        await using var reader = new ServerReader(Root, "dm_meta", Schema);
        return await (await reader.RowsAsync(Table, after, default))!.Rows.Take(99).ToListAsync();
    }
}
