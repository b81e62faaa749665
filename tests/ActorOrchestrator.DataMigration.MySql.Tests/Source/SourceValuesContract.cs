using ActorOrchestrator.DataMigration.Connectors;

namespace ActorOrchestrator.DataMigration.MySql.Tests.Source;

/// <summary><b>Goal</b>: values arrive bit for bit. <b>Method</b>: the same SELECT upstream and in the target.
/// </summary>
[Collection(nameof(SourceServers))]
public sealed class SourceValuesContract(SourceServers servers)
{
    public static TheoryData<string, string> Settings => new()
    {
        { "binlog_row_metadata", TestServers.IsMariaDb ? "NO_LOG" : "MINIMAL" },
        { "binlog_row_metadata", "'FULL'" },
        { "binlog_row_image", "MINIMAL" },
        { "binlog_row_image", "NOBLOB" },
        { TestServers.IsMariaDb ? "log_bin_compress" : "binlog_transaction_compression", "ON" },
    };

    [Fact]
    public async Task A_generated_value_may_be_rounded_but_no_other_may_be_cut()
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, "CREATE TABLE t (id INT PRIMARY KEY, "
            + "s VARCHAR(9), a DECIMAL(9,2) AS (id / 7) STORED, b DECIMAL(9,2) AS (id / 3) VIRTUAL);"
            + $"INSERT t (id) SELECT n FROM {Subtask.Numbers(3)}");
        await subtask.AssertEqualAsync();
        await subtask.Target.ExecuteAsync($"ALTER TABLE {subtask.Name}.t MODIFY s VARCHAR(2)");
        await subtask.WriteAsync("INSERT t (id) VALUES (-1)");
        await subtask.AssertEqualAsync();

        await subtask.WriteAsync("INSERT t (id, s) VALUES (-2, 'a    ')");
        await subtask.FailsAsync("AO-TGT-4711", "column 's'");
    }

    [Theory]
    [InlineData("")]
    [InlineData("NO_AUTO_VALUE_ON_ZERO")]
    public async Task A_zero_in_a_column_that_becomes_auto_increment_fares_as_it_did_upstream(string mode)
    {
        await using Subtask subtask =
            await Subtask.OnAsync(servers, "CREATE TABLE t (id INT PRIMARY KEY); INSERT t VALUES (0), (5)");
        await subtask.CatchUpAsync();
        await subtask.WriteAsync($"SET sql_mode = '{mode}'; ALTER TABLE t MODIFY id INT AUTO_INCREMENT");

        await subtask.AssertEqualAsync();
    }

    [Theory]
    [MemberData(nameof(Settings))]
    public async Task All_common_types_arrive_as_select_shows_them(string variable, string value)
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, CommonTypes.Create);
        await subtask.SetGlobalAsync(variable, value);

        await CommonTypes.MoveAsync(subtask);
    }

    [Fact]
    public async Task A_table_that_the_log_creates_has_the_same_types()
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, "DO 1");
        await subtask.CatchUpAsync();

        await subtask.WriteAsync(CommonTypes.Create);

        await CommonTypes.MoveAsync(subtask);
    }

    [Fact]
    public async Task The_copy_and_the_log_give_a_value_the_same_canonical_text()
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, $"{CommonTypes.Create}; {CommonTypes.Insert(1)}");
        await using var bare = new BareSource(subtask);
        FullCopy copy = await bare.CopyAsync();

        await subtask.WriteAsync("DELETE FROM t ORDER BY id");

        List<LogEvent.Row> copied = await bare.RowsAsync(SourcePart.Copy, LogPosition.Start, 3);
        List<LogEvent.Row> logged = await bare.RowsAsync(SourcePart.Log, copy.Position, 3);
        string[] values = [.. copied.SelectMany(row => row.Values!.Value.Values)];
        ImmutableArray<ColumnSchema> columns = bare.Tables.Values.Single().Schema.Columns;
        Assert.Equal(values, logged.SelectMany(row => row.Key!.Value.Values));
        Assert.Equal(values, values.Select((value, at) => ValueFit.Fit(columns[at % columns.Length].Type, value)));
    }

    [Theory]
    [InlineData("'FULL'")]
    [InlineData("MINIMAL")]
    public async Task Invisible_generated_and_hidden_columns_do_not_shift_the_others(string image)
    {
        string hidden = TestServers.IsMariaDb ? "UNIQUE (`a``b`), UNIQUE (i) USING HASH" : "KEY ((i * 2))";
        await using Subtask subtask = await Subtask.OnAsync(servers, $"""
            CREATE TABLE t (id INT PRIMARY KEY, i INT INVISIBLE, v CHAR(8) AS (HEX(id)) VIRTUAL,
                s INT AS (ABS(i)) STORED, `a``b` TEXT, at DATETIME(6) DEFAULT NOW(6) ON UPDATE NOW(6), {hidden});
            INSERT INTO t (id, i, `a``b`) VALUES (1, 10, 'a'), (2, 20, 'b')
            """);
        await subtask.SetGlobalAsync("binlog_row_image", image);
        await subtask.CatchUpAsync();

        await subtask.WriteAsync("INSERT INTO t (id, i) VALUES (3, 30); ALTER TABLE t ADD z INT;"
            + "UPDATE t SET i = 11, z = 5 WHERE id = 1");

        await subtask.AssertEqualAsync("SELECT id, i, v, s, `a``b`, CONCAT(at), z FROM t ORDER BY id");
    }

    [Theory]
    [InlineData("PRIMARY KEY (id)")]
    [InlineData("KEY (id)")]
    public async Task Bytes_that_unicode_would_change_stay_as_they_are(string key)
    {
        const string Rare = "x'433A5C61815F', x'ED40FA5C8790', x'AAA1CAFD', x'8FB0A1A1C05CF5A1', x'A2CCA451', x'81', "
            + "x'5B'";
        await using Subtask subtask = await Subtask.OnAsync(servers, $"""
            CREATE TABLE t (id VARCHAR(9) CHARSET cp932 COLLATE cp932_bin, a VARCHAR(9) CHARSET sjis,
                b CHAR(9) CHARSET cp932, c TEXT CHARSET gbk, d VARCHAR(9) CHARSET ujis, e VARCHAR(9) CHARSET big5,
                f VARCHAR(9) CHARSET cp1250, g CHAR(9) CHARSET swe7, {key});
            INSERT INTO t VALUES (x'ED40', {Rare}), (x'FA5C', {Rare})
            """);
        await subtask.CatchUpAsync();

        await subtask.WriteAsync($"INSERT INTO t VALUES ('a', {Rare}); DELETE FROM t WHERE id = x'FA5C';"
            + "UPDATE t SET c = REPEAT(c, 3000) WHERE id = 'a'");

        await subtask.AssertEqualAsync(
            "SELECT HEX(id), HEX(a), HEX(b), HEX(c), HEX(d), HEX(e), HEX(f), HEX(g) FROM t ORDER BY 1");
    }

    [Fact]
    public async Task A_target_column_in_unicode_gets_the_characters_of_a_text_that_travels_as_bytes()
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, "CREATE TABLE t (v VARCHAR(9) CHARSET sjis)");
        await subtask.CatchUpAsync();
        await subtask.Target.ExecuteAsync($"ALTER TABLE {subtask.Name}.t CONVERT TO CHARACTER SET utf8mb4");

        await subtask.WriteAsync("INSERT INTO t VALUES ('東京'), ('大阪'); DELETE FROM t WHERE v = '東京'");

        await subtask.AssertEqualAsync();
    }

    [Fact]
    public async Task A_filter_reads_a_text_that_travels_as_bytes()
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, "CREATE TABLE t (v CHAR(9) CHARSET sjis KEY)");
        subtask.Config = subtask.Config with { ExpressionFilters = [new(subtask.Name, "t", "BINARY v = '東京'")] };
        await subtask.CatchUpAsync();

        await subtask.WriteAsync("INSERT INTO t VALUES ('東京'), ('大阪')");

        await subtask.CatchUpAsync();
        Assert.Equal("大阪", await subtask.ShowAsync(subtask.Target, "SELECT v FROM t"));
    }

    [Fact]
    public async Task Documents_keep_their_digits_and_their_dates()
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, Documents.Create);

        await Documents.MoveAsync(subtask);
    }

    [Fact]
    public async Task A_collision_names_the_collations_and_does_not_advise_safe_mode()
    {
        await using Subtask subtask = await Subtask.OnAsync(
            servers, "CREATE TABLE t (id INT PRIMARY KEY, login VARCHAR(9) UNIQUE) COLLATE utf8mb4_bin");
        await subtask.CatchUpAsync();
        await subtask.Target.ExecuteAsync(
            $"ALTER TABLE {subtask.Name}.t CONVERT TO CHARACTER SET utf8mb4 COLLATE utf8mb4_unicode_ci");

        await subtask.WriteAsync("INSERT INTO t VALUES (1, 'weiß'), (2, 'weiss')");

        string message = (await subtask.FailsAsync("AO-TGT-4710", "utf8mb4_unicode_ci there, and utf8mb4_bin")).Message;
        Assert.DoesNotContain("safe", message, StringComparison.OrdinalIgnoreCase);
    }

    [Fact]
    public async Task An_element_that_the_definition_hides_is_never_moved_as_a_question_mark()
    {
        await using Subtask subtask = await Subtask.OnAsync(
            servers, "CREATE TABLE t (id INT PRIMARY KEY, e ENUM('a', '😀')); INSERT INTO t VALUES (1, '😀')");
        subtask.Accept("inexact-values");

        await subtask.FailsAsync("AO-SRC-4614", "`e`");
    }

    [Theory]
    [InlineData("ADD w BIGINT", "have 3 columns, but the task knows 2")]
    [InlineData("DROP v", "have 1 columns, but the task knows 2")]
    [InlineData("MODIFY v FLOAT", "expects `v` INT")]
    [InlineData("MODIFY v INT UNSIGNED", "expects `v` INT")]
    public async Task Rows_with_other_columns_stop_the_task(string change, string words)
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, "CREATE TABLE t (id INT PRIMARY KEY, v INT)");
        await subtask.SetGlobalAsync("binlog_row_metadata", "MINIMAL");
        await subtask.CatchUpAsync();

        await subtask.WriteAsync(
            $"SET sql_log_bin = 0; ALTER TABLE t {change}; SET sql_log_bin = 1; INSERT INTO t (id) VALUES (1)");

        await subtask.FailsAsync("AO-SRC-4613", words);
    }
}
