using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.MySql.Tests.Target.Support;

namespace ActorOrchestrator.DataMigration.MySql.Tests.Target;

/// <summary>
/// Goal: changes arrive exactly, or the batch is refused with a message that names the row.
/// Method: batches are written to a real server, which is then asked with SQL written by hand.
/// </summary>
[Collection(nameof(TargetServer))]
public sealed class TargetRowContract(ServerFixture fixture) : TargetScene(fixture)
{
    private const string Pair = "id INT PRIMARY KEY, u INT UNIQUE";

    /// <summary>A type, a value as JSON, an expression, and what that shows.</summary>
    public static TheoryData<string, string, string, string> Values => new()
    {
        { "BIGINT UNSIGNED", "18446744073709551615", "v", "18446744073709551615" },
        { "BIT(64)", "18446744073709551615", "HEX(v)", "FFFFFFFFFFFFFFFF" },
        { "DECIMAL(40,2)", "-12345678901234567890123456789012.50", "v", "-12345678901234567890123456789012.50" },
        { "FLOAT", "1.1", "v", "1.1" },
        { "FLOAT", "3.4028235e38", "v+0e0", "3.4028234663852886e38" },
        { "FLOAT(7,2)", "1.10", "v", "1.10" },
        { "DOUBLE", "0.30000000000000004", "v", "0.30000000000000004" },
        { "YEAR", "0", "v+0", "0" },
        { "DATE", "\"2020-02-30\"", "v", "2020-02-30" },
        { "DATETIME", "\"0000-00-00 00:00:00\"", "v", "0000-00-00 00:00:00" },
        { "TIMESTAMP(3) NULL", "\"1970-01-01 00:00:01.500\"", "UNIX_TIMESTAMP(v)", "1.500" },
        { "TIME(1)", "\"-838:00:00.5\"", "v", "-838:00:00.5" },
        { "VARCHAR(30)", "\"\\\\'); -- @a ? \\u0000😀 \"", "v", "\\'); -- @a ? \0😀 " },
        { "CHAR(3) CHARACTER SET latin1", "\"é€\"", "HEX(v)", "E980" },
        { "BINARY(3)", "\"a\"", "HEX(v)", "610000" },
        { "VARBINARY(9)", "\"é'\"", "HEX(v)", "C3A927" },
        { "BLOB", "{\"$b64\":\"/wAn\"}", "HEX(v)", "FF0027" },
        { "ENUM('2','1')", "\"1\"", "v+0", "2" },
        { "ENUM('a')", "\"\"", "v+0", "0" },
        { "SET('a','b')", "\"a,b\"", "v+0", "3" },
        { "JSON", "\"{\\\"a\\\": [1.5, \\\"é\\\"]}\"", "v", "{\"a\": [1.5, \"é\"]}" },
        { "POINT", "{\"$b64\":\"AAAAAAEBAAAAAAAAAAAA8D8AAAAAAAAAQA==\"}", "ST_AsText(v)", "POINT(1 2)" },
        { "TEXT", "null", "v", "null" },
        { "TEXT", "\"\\\\N\\t\\n\\r,\\\"\"", "HEX(v)", "5C4E090A0D2C22" },
        { "VARCHAR(4)", "\"NULL\"", "v", "NULL" },
        { "YEAR", "\"0000\"", "v+0", "0" },
        { "BIT(8)", "5", "v+0", "5" },
        { "TEXT CHARACTER SET sjis", """{"$hex":"955C815F","charset":"sjis"}""", "HEX(v)", "955C815F" },
    };

    [Theory]
    [MemberData(nameof(Values))]
    public async Task A_value_arrives_and_finds_its_row_in_a_table_without_a_key(
        string type, string json, string shown, string expected)
    {
        TestTable table = await TableAsync($"n INT, v {type}");
        (TestWorker worker, CuttingProxy proxy) = await ProxiedAsync();
        string row = $"1|{json}";

        await worker.WriteAsync(table.Insert(row), table.Insert(row), table.Insert(row));
        await worker.WriteAsync(table.Update(row, $"2|{json}"), table.Delete(row));

        Assert.Equal($"1|{expected} 2|{expected}", await RowsAsync($"n,CAST({shown} AS CHAR)"));
        Assert.False(proxy.HasRetried);
    }

    [Theory]
    [InlineData("VARCHAR(2)", "\"abc\"")]
    [InlineData("VARCHAR(2)", "\"ab \"")]
    [InlineData("VARCHAR(2) CHARACTER SET latin1", "\"😀\"")]
    [InlineData("TINYINT", "300")]
    [InlineData("INT", "1.5")]
    [InlineData("FLOAT", "0.30000000000000004")]
    [InlineData("DATETIME", "\"2020-01-01 00:00:00.5\"")]
    [InlineData("DATE", "\"2020-01-01 10:00:00\"")]
    public async Task A_value_is_never_cut_or_rounded(string type, string json)
    {
        TestTable table = await TableAsync("v TEXT", $"v {type}");
        TestWorker worker = await WorkerAsync();

        await FailsAsync("AO-TGT-4711", "log:2", () => worker.WriteAsync(table.Insert("null"), table.Insert(json)));

        Assert.Equal("", await RowsAsync());
    }

    [Fact]
    public async Task Hostile_names_stay_names()
    {
        const string Name = "a`'; -- @x ?\\";
        TestTable table = await TableAsync("`i``'\\` INT NOT NULL UNIQUE, `@v?;É` INT", name: Name);
        (TestWorker worker, CuttingProxy proxy) = await ProxiedAsync();

        await worker.WriteAsync(Enumerable.Range(1, 4).Select(id => table.Insert($"{id}|0")));
        await worker.WriteAsync(
            table.Update("1|0", "1|1"), table.Update("2|0", "2|2"), table.Delete("3|0"), table.Delete("4|0"));

        Assert.Equal("1|1 2|2", await RowsAsync("*", Name));
        Assert.False(proxy.HasRetried);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Rows_swap_a_unique_value_and_keep_what_only_the_target_has(bool isSafe)
    {
        TestTable table = await TableAsync(Pair, $"{Pair}, own INT");
        await SqlAsync("INSERT INTO t VALUES (1,10,7),(2,20,8)");
        TestWorker worker = await WorkerAsync();
        RowChange[] swap = [table.Update("1|10", "1|0"), table.Update("2|20", "2|10"), table.Update("1|0", "3|20")];

        await worker.CommitAsync(worker.Next with { Rows = [.. swap], IsSafeMode = isSafe });

        Assert.Equal("2|10|8 3|20|7", await RowsAsync());
    }

    [Fact]
    public async Task Partial_images_change_only_their_columns_and_the_server_generates_the_rest()
    {
        TestTable table = await TableAsync("id INT AUTO_INCREMENT PRIMARY KEY, a INT, b INT, g INT AS (a+b) STORED");
        TestWorker worker = await WorkerAsync();

        await worker.WriteAsync(
            table.Insert("0|1|2|3"), table.Insert("5|1|2|3"), table.Change("id", "0", "b|g", "6|7"),
            table.Change("id", "5", "id", "6"), table.Change("id", "6", "", ""));

        Assert.Equal("0|1|6|7", await RowsAsync());
    }

    [Fact]
    public async Task A_partial_image_that_matches_several_rows_is_refused()
    {
        TestTable table = await TableAsync(Pair, "id INT, u INT");
        await SqlAsync("INSERT INTO t VALUES (1,10),(1,20)");
        TestWorker worker = await WorkerAsync();

        await FailsAsync("AO-TGT-4714", "`id`", () => worker.WriteAsync(table.Change("id", "1", "", "")));
    }

    [Theory]
    [InlineData(Pair, "2|6")]
    [InlineData(Pair, "2|5")] // An upsert would take row 1 for the missing one.
    [InlineData("id INT PRIMARY KEY, u INT", "2|6")]
    public async Task A_missing_row_stops_the_task_unless_rows_were_left_out(string columns, string missing)
    {
        TestTable table = await TableAsync(columns);
        var filtered = new TestTable(table.Name, columns, mustExist: false);
        await SqlAsync("INSERT INTO t VALUES (1,1)");
        TestWorker worker = await WorkerAsync();
        RowChange[] Updates(TestTable of) => [of.Update("1|1", "1|5"), of.Update("2|2", missing)];

        await FailsAsync("AO-WRK-4237", "log:2", () => worker.WriteAsync(Updates(table)));
        await FailsAsync("AO-WRK-4237", "deleted", () => worker.WriteAsync(table.Delete("1|1"), table.Delete("2|2")));
        await worker.WriteAsync([.. Updates(filtered), filtered.Delete("3|3")]);

        Assert.Equal(("1|5", 2), (await RowsAsync(), worker.Target.UnmatchedRows));
    }

    [Fact]
    public async Task A_collision_in_one_lane_refuses_the_whole_batch_and_safe_mode_replaces_the_row()
    {
        TestTable table = await TableAsync(Pair);
        await (await WorkerAsync(change: config => config with { Source = "b" })).WriteAsync(table.Insert("400|-1"));
        TestWorker worker = await WorkerAsync();
        DownstreamBatch batch =
            worker.Next with { Rows = [.. Enumerable.Range(2, 500).Select(id => table.Insert($"{id}|{id}"))] };

        await FailsAsync("AO-TGT-4710", "log:400", () => worker.CommitAsync(batch));
        Assert.Equal("400|-1", await RowsAsync());
        await worker.CommitAsync(batch with { IsSafeMode = true });

        Assert.Equal("500|2", await RowsAsync("COUNT(*),MIN(u)"));
    }

    [Fact]
    public async Task Safe_mode_repeats_a_stretch_of_the_log_with_the_same_result()
    {
        var upstream = new RandomUpstream(Schema, 3);
        await SqlAsync(string.Join(';', upstream.Tables.Select(model => model.Table.CreateSql)));
        TestWorker worker = await WorkerAsync();
        List<RowChange> log = upstream.Next(2000);
        await worker.WriteAsync(log[..1600]);

        await worker.CommitAsync(worker.Next with { Rows = [.. log[700..]], IsSafeMode = true });

        foreach (RandomUpstream.Model model in upstream.Tables.Where(model => model.Keys is not []))
        {
            Assert.Equal(model.Text, await RowsAsync("*", model.Table.Name.Table));
        }
    }

    [Fact]
    public async Task Foreign_keys_are_checked_only_on_request_and_then_cascade()
    {
        TestTable parent = await TableAsync("id INT PRIMARY KEY", name: "p");
        TestTable child = await TableAsync($"{Pair}, FOREIGN KEY (u) REFERENCES {Schema}.p (id) ON DELETE CASCADE");
        await (await WorkerAsync()).WriteAsync(child.Insert("9|9"));
        TestWorker worker = await WorkerAsync(Root with { Session = Root.Session.Add("foreign_key_checks", "1") });

        await worker.CommitAsync(worker.Next with { Rows = [child.Insert("8|8")], IsLoad = true });
        await worker.WriteAsync(
            parent.Insert("1"), child.Insert("1|1"), parent.Delete("1"), parent.Insert("1"), child.Insert("2|1"));

        Assert.Equal("2|1 8|8 9|9", await RowsAsync());
    }

    [Fact]
    public async Task A_column_that_is_added_behind_its_back_is_found()
    {
        TestTable table = await TableAsync(Pair, "id INT PRIMARY KEY");
        TestWorker worker = await WorkerAsync();
        await FailsAsync("AO-TGT-4711", "lacks the column `u`", () => worker.WriteAsync(table.Insert("2|2")));
        await worker.WriteAsync(table.Change("", "", "id", "1"));

        await SqlAsync("ALTER TABLE t ADD u INT");
        await worker.WriteAsync(table.Insert("2|2"));

        Assert.Equal("1|null 2|2", await RowsAsync());
    }

    [Fact]
    public async Task A_key_that_is_widened_behind_its_back_does_not_turn_updates_into_inserts()
    {
        TestTable table = await TableAsync("id INT PRIMARY KEY, n INT");
        TestWorker worker = await WorkerAsync();
        await worker.WriteAsync(table.Insert("1|0"), table.Insert("2|0"));

        await SqlAsync("ALTER TABLE t DROP PRIMARY KEY, ADD PRIMARY KEY (id, n)");
        await worker.WriteAsync(table.Update("1|0", "1|1"), table.Update("2|0", "2|1"));

        Assert.Equal("1|1 2|1", await RowsAsync());
    }

    [Fact]
    public async Task An_update_fires_no_insert_trigger()
    {
        TestTable table = await TableAsync(Pair);
        await SqlAsync("INSERT t VALUES (1,1),(2,2);CREATE TRIGGER g BEFORE INSERT ON t FOR EACH ROW SET NEW.u=NULL");

        await (await WorkerAsync()).WriteAsync(table.Update("1|1", "1|3"), table.Update("2|2", "2|4"));

        Assert.Equal("1|3 2|4", await RowsAsync());
    }

    [Fact]
    public async Task Statements_stay_within_the_packet_limit_and_a_row_of_20_MB_needs_a_larger_one()
    {
        TestTable table = await TableAsync("id INT PRIMARY KEY, v LONGBLOB");
        TestWorker small = await WorkerAsync(Root with { MaxAllowedPacket = 4096 });
        RowChange large = table.Insert($"0|{{\"$b64\":\"{Convert.ToBase64String(new byte[20_000_000])}\"}}");

        await small.WriteAsync(Enumerable.Range(1, 1000).Select(id => table.Insert($"{id}|\"€€€€€€€€€€\"")));
        await FailsAsync("AO-TGT-4712", "max_allowed_packet = 20971520", () => small.WriteAsync(large));
        await (await WorkerAsync()).WriteAsync(large);

        Assert.Equal("20030000", await RowsAsync("SUM(LENGTH(v))"));
    }
}
