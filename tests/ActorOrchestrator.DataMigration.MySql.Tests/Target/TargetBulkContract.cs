using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.MySql.Target;
using ActorOrchestrator.DataMigration.MySql.Tests.Target.Support;
using MySqlConnector;

namespace ActorOrchestrator.DataMigration.MySql.Tests.Target;

/// <summary>
/// Goal: the forms for many rows store what single statements do, and refuse what they refuse.
/// Method: a real server that allows LOAD DATA LOCAL; a proxy shows which form it got, and whether that was the last.
/// </summary>
[Trait(Tier.Name, Tier.Slow)]
public sealed class TargetBulkContract(TargetBulkContract.WithFiles fixture)
    : TargetScene(fixture), IClassFixture<TargetBulkContract.WithFiles>
{
    private const string Pair = "id INT PRIMARY KEY, n INT";

    /// <summary>Enough for each of four lanes.</summary>
    private static IEnumerable<int> Ids => Enumerable.Range(1, 2000);

    [Theory]
    [MemberData(nameof(TargetRowContract.Values), MemberType = typeof(TargetRowContract))]
    public async Task A_value_arrives_in_many_inserts_upserts_and_ranges(
        string type, string json, string shown, string expected)
    {
        TestTable table = await TableAsync($"id INT PRIMARY KEY, v {type}");
        (TestWorker worker, CuttingProxy proxy) = await ProxiedAsync();
        int[] updated = [.. Ids.Where(id => id < 50 || id % 50 is 0)];

        await worker.WriteAsync(Ids.Select(id => table.Insert($"{id}|{(updated.Contains(id) ? "null" : json)}")));
        await worker.WriteAsync(updated.Select(id => table.Update($"{id}|null", $"{id}|{json}")));

        Assert.Equal((expected, false), (await RowsAsync($"DISTINCT CAST({shown} AS CHAR)"), proxy.HasRetried));
    }

    [Theory]
    [InlineData("VARCHAR(2)", "\"abc\"", "AO-TGT-4711")]
    [InlineData("VARCHAR(2)", "\"ab \"", "AO-TGT-4711")]
    [InlineData("VARCHAR(2) CHARACTER SET latin1", "\"😀\"", "AO-TGT-4711")]
    [InlineData("VARCHAR(2) CHARACTER SET utf8mb3", "\"😀\"", "AO-TGT-4711")]
    [InlineData("INT UNSIGNED", "-1", "AO-TGT-4711")]
    [InlineData("BIGINT", "18446744073709551615", "AO-TGT-4711")]
    [InlineData("DATE", "\"2020-01-01 10:00:00\"", "AO-TGT-4711")]
    [InlineData("ENUM('a')", "\"b\"", "AO-TGT-4711")]
    [InlineData("INT CHECK (v > 0)", "0", "AO-TGT-4711")]
    [InlineData("INT UNIQUE DEFAULT 7", "7", "AO-TGT-4710")]
    public async Task An_error_among_many_rows_names_its_row(string type, string json, string code)
    {
        TestTable table = await TableAsync("id INT PRIMARY KEY, v TEXT", $"id INT PRIMARY KEY, v {type}");
        await SqlAsync("INSERT t (id) VALUES (0)");
        string Row(int id) => $"{id}|{(id is 20 ? json : "null")}";

        await FailsAsync(
            code, "log:20 ", async () => await (await WorkerAsync()).WriteAsync(Ids.Select(Row).Select(table.Insert)));
        await (await WorkerAsync()).WriteAsync(Ids.Select(id => table.Insert($"{id}|null")));
        await FailsAsync(code, "log:4020 ", async () =>
            await (await WorkerAsync()).WriteAsync(Ids.Select(id => table.Update($"{id}|null", Row(id)))));
    }

    [Fact]
    public async Task Inserts_take_the_servers_own_form_and_text_on_all_lanes_once_it_is_refused()
    {
        TestTable table = await TableAsync(Pair);
        (TestWorker worker, CuttingProxy proxy) = await ProxiedAsync();
        (string form, string variable) =
            TestServers.IsMariaDb ? ("VALUES (?,?)", "max_prepared_stmt_count") : ("LOAD DATA", "local_infile");
        Task InsertAsync(int first) => worker.WriteAsync(Ids.Select(id => table.Insert($"{first + id}|0")));

        await InsertAsync(0);
        Assert.Equal(4, proxy.Queries.Count(sql => sql.Contains(form, StringComparison.Ordinal)));
        Assert.Equal("0", (await Server.QueryAsync("SHOW GLOBAL STATUS LIKE 'Prepared_stmt_count'"))[0][1]);
        await SqlAsync($"SET GLOBAL {variable} = 0");
        await InsertAsync(2000);
        proxy.Queries.Clear();
        await InsertAsync(4000);
        await SqlAsync($"SET GLOBAL {variable} = {(TestServers.IsMariaDb ? "DEFAULT" : "1")}");

        Assert.Equal((4, false), (proxy.Queries.Count(sql => sql is BatchWriter.Commit), proxy.HasRetried));
        Assert.Equal("6000", await RowsAsync("COUNT(*)"));
    }

    [Fact]
    public async Task Fence_rows_notes_and_the_check_of_the_table_leave_before_any_answer_has_come()
    {
        TestTable table = await TableAsync(Pair);
        await using var proxy = new CuttingProxy(Server);
        await using var network = new TcpProxy(proxy.Port);
        TestWorker worker = await WorkerAsync(Root with { Port = network.Port });
        await worker.WriteAsync(table.Insert("0|0"));
        proxy.Queries.Clear();
        network.Down.Pause();

        Task writing = worker.CommitAsync(worker.Next with
        {
            Rows = [table.Delete("0|0"), .. Ids.Take(100).Select(id => table.Insert($"{id}|0"))],
            Notes = [new("a", "1")],
        });
        await RealTime.UntilAsync(
            () => proxy.Queries.Any(sql => sql.Contains("SHOW CREATE", StringComparison.Ordinal)));
        int sent = proxy.Queries.Count;
        network.Down.Resume();
        await writing;

        Assert.Equal([BatchWriter.Commit], proxy.Queries.Skip(sent));
    }

    [Fact]
    public async Task Rows_that_are_under_way_when_a_deadlock_ends_the_transaction_are_not_committed()
    {
        TestTable table = await TableAsync(Pair);
        TestTable keyless = await TableAsync("n INT", name: "k");
        TestWorker worker = await WorkerAsync();
        await worker.WriteAsync(Ids.Select(id => table.Insert($"{id}|0")));
        await using var network = new TcpProxy(Server.Port);
        worker = await WorkerAsync(Root with { Port = network.Port });
        await using MySqlConnection heavier = await Server.OpenAsync();
        await using var command = new MySqlCommand($"USE {Schema};BEGIN;UPDATE t SET n=7 WHERE id>=2", heavier);
        await command.ExecuteNonQueryAsync();

        Task writing = worker.WriteAsync(
            [table.Update("1|0", "1|1"), table.Delete("2|0"), .. Ids.Take(50).Select(id => keyless.Insert($"{id}"))]);
        string session = await UntilAsync(
            "SELECT trx_mysql_thread_id FROM information_schema.INNODB_TRX WHERE trx_state='LOCK WAIT'");
        network.Down.Pause();
        command.CommandText = "UPDATE t SET n=7 WHERE id=1;ROLLBACK";
        await command.ExecuteNonQueryAsync();
        await UntilAsync($"SELECT 1 FROM information_schema.PROCESSLIST WHERE ID={session} AND COMMAND='Sleep'");
        network.Down.Resume();
        await writing;

        Assert.Equal("50", await RowsAsync("COUNT(*)", "k"));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_range_of_updates_leaves_the_rows_between_them_and_their_times_alone(bool isCut)
    {
        const string Rest = "\"a\"|\"2001-01-01 00:00:00\"";
        TestTable table = await TableAsync($"{Pair}, v TEXT, at DATETIME ON UPDATE CURRENT_TIMESTAMP");
        (TestWorker worker, CuttingProxy proxy) = await ProxiedAsync();
        int[] ids = [.. Ids.Select(id => id - 700)];
        await worker.WriteAsync(ids.Select(id => table.Insert($"{id}|0|{Rest}")));
        proxy.CutAt(isCut ? 2 : 9, Fate.CutBefore, BatchWriter.Commit);

        Exception? failure = await Record.ExceptionAsync(() => worker.WriteAsync(
            ids.Where(id => id % 3 is not 0).Select(id => table.Update($"{id}|0|{Rest}", $"{id}|{id}|{Rest}"))));
        await WorkerAsync();

        Assert.Equal((isCut, false), (failure is not null, proxy.HasRetried));
        Assert.Contains(proxy.Queries, sql => sql.Contains("ELT(", StringComparison.Ordinal));
        Assert.Equal("2000", await RowsAsync("SUM(n = IF(id % 3, id, 0) AND v = 'a' AND YEAR(at) = 2001)"));
    }

    [Theory]
    [InlineData("CHAR(9)", false, false)]
    [InlineData("CHAR(9)", false, true)]
    [InlineData("CHAR(9) NOT NULL DEFAULT ''", false, false)]
    [InlineData("CHAR(9) NOT NULL COMMENT 'no DEFAULT NULL'", true, false)]
    [InlineData("CHAR(9) UNIQUE", true, false)]
    [InlineData("CHAR(9) CHECK (v IS NOT NULL)", true, false)]
    [InlineData("VARCHAR(9) DEFAULT '', g INT AS (v + 1) STORED", true, false)]
    public async Task Scattered_updates_send_an_unchanged_column_only_if_the_server_needs_it(
        string type, bool isSent, bool isCut)
    {
        const string Others = $"{Pair}, rare INT, at DATETIME ON UPDATE CURRENT_TIMESTAMP";
        TestTable table = await TableAsync($"{Others}, v CHAR(9)", $"{Others}, v {type}");
        (TestWorker worker, CuttingProxy proxy) = await ProxiedAsync();
        static string Row(int id, int n) => $"{9 * id}|{n}|{(n is 1777 ? 1 : 0)}|\"2001-01-01 00:00:00\"|\"{id}\"";
        await worker.WriteAsync(Ids.Select(id => table.Insert(Row(id, 0))));
        proxy.Queries.Clear();
        proxy.CutAt(isCut ? 2 : 9, Fate.CutBefore, BatchWriter.Commit);

        Exception? failure = await Record.ExceptionAsync(
            () => worker.WriteAsync(Ids.Select(id => table.Update(Row(id, 0), Row(id, id)))));
        await WorkerAsync();

        Assert.Equal((isCut, false), (failure is not null, proxy.HasRetried));
        Assert.Equal(isSent, proxy.Queries.Any(sql => sql.Contains("`v`) VALUES", StringComparison.Ordinal)));
        Assert.Equal("2000", await RowsAsync("SUM(id = 9 * n AND v = n AND rare = (n = 1777) AND YEAR(at) = 2001)"));
    }

    [Fact]
    public async Task Scattered_updates_leave_no_partial_row_in_place_of_a_missing_one()
    {
        TestTable table = await TableAsync($"{Pair}, v INT");
        TestWorker worker = await WorkerAsync();
        await worker.WriteAsync(Ids.Select(id => table.Insert($"{9 * id}|0|7")));
        await SqlAsync("DELETE FROM t WHERE id = 360");

        await FailsAsync("AO-WRK-4237", "log:2040 ", () =>
            worker.WriteAsync(Ids.Select(id => table.Update($"{9 * id}|0|7", $"{9 * id}|1|7"))));
        Assert.Equal("1999|0", await RowsAsync("COUNT(*), SUM(n)"));
    }

    [Fact]
    public async Task A_range_of_updates_misses_its_row()
    {
        TestTable table = await TableAsync(Pair);
        TestWorker worker = await WorkerAsync();
        await worker.WriteAsync(Ids.Select(id => table.Insert($"{id}|0")));
        await SqlAsync("DELETE FROM t WHERE id = 40");

        await FailsAsync(
            "AO-WRK-4237", "log:2040 ", () => worker.WriteAsync(Ids.Select(id => table.Update($"{id}|0", $"{id}|1"))));
    }

    public sealed class WithFiles : ServerFixture
    {
        protected override IEnumerable<string> Flags => ["--local-infile=1"];
    }
}
