using ActorOrchestrator.DataMigration.Workers;

namespace ActorOrchestrator.DataMigration.MySql.Tests.Source;

/// <summary><b>Goal</b>: a copy continues from a later snapshot, and each row and change arrives once. <b>Method</b>:
/// real servers; a copy loses its files halfway, and the source changes on both sides of the last loaded key.</summary>
[Collection(nameof(SourceServers))]
[Trait(Tier.Name, Tier.Slow)]
public sealed class CopyRoundsContract(SourceServers servers)
{
    private const string Keyed = "CREATE TABLE t (id INT PRIMARY KEY, n INT, KEY (n))";
    private const string Count = "SELECT COUNT(*) FROM t";
    private const string Indexes = "SELECT INDEX_NAME FROM information_schema.STATISTICS "
        + "WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME = 't' ORDER BY 1";

    private static readonly string Fill = $"INSERT t SELECT n, n FROM {Subtask.Numbers(4)}";

    [Theory]
    [InlineData("BIGINT", "$ - 5000")]
    [InlineData("BIGINT UNSIGNED", "9223372036854775000 + CAST($ AS UNSIGNED)")]
    [InlineData("DECIMAL(9,2)", "$ / 4")]
    [InlineData("BINARY(16)", "UNHEX(MD5($))")]
    [InlineData("DATETIME(3)", "'2020-01-01' + INTERVAL $ MINUTE")]
    [InlineData("DATE", "CONCAT(1000 + ($ + 20) DIV 3, ELT(1 + ($ + 20) % 3, '-02-30', '-02-31', '-04-31'))")]
    [InlineData("CHAR(32) COLLATE utf8mb4_general_ci", "IF($ % 2, MD5($), UPPER(MD5($)))")]
    [InlineData("VARCHAR(20) COLLATE utf8mb4_czech_ci", "CONCAT(ELT(1 + $ % 4, 'ch', 'd', 'č', 'H'), $)")]
    [InlineData("VARCHAR(20) COLLATE latin1_german1_ci", "CONCAT(ELT(1 + $ % 4, 'ä', 'b', 'Z', '_'), $)")]
    [InlineData("VARCHAR(20) COLLATE cp932_bin", "CONCAT(ELT(1 + $ % 3, X'ED40', X'EE40', X'FA5C'), $)")]
    public async Task A_copy_continues_behind_its_last_key_whatever_was_written_meanwhile(string type, string key)
    {
        string KeyOf(string number) => key.Replace("$", $"({number})", StringComparison.Ordinal);
        const string Mode = "SET sql_mode = 'ALLOW_INVALID_DATES';";
        await using Subtask subtask = await Subtask.OnAsync(
            servers, $"{Mode} CREATE TABLE t (a INT, id {type}, n INT, v INT, "
            + $"PRIMARY KEY (a, id)); INSERT t SELECT n > 9000, {KeyOf("2 * n")}, n, 0 FROM {Subtask.Numbers(4)}");
        await subtask.LoseFilesAfterAsync(2000);
        await subtask.WriteAsync($"{Mode} UPDATE t SET v = 1 WHERE n % 3 = 0; DELETE FROM t WHERE n % 17 = 0;"
            + $"UPDATE t SET id = {KeyOf("20001 - 2 * n")} WHERE n % 10 = 1;"
            + $"INSERT t SELECT 0, {KeyOf("20 * n + 5")}, -1, 0 FROM {Subtask.Numbers(3)}");
        await subtask.LoseFilesAfterAsync(6000);
        await subtask.WriteAsync($"{Mode} UPDATE t SET v = v + 1 WHERE n % 7 = 0");
        await MarkAsync(subtask);

        await subtask.AssertEqualAsync("SELECT a, HEX(id), n, v FROM t ORDER BY a, id");
        Assert.True(await IsMarkedAsync(subtask));
    }

    [Theory]
    [InlineData("ALTER TABLE t ADD w INT DEFAULT 5 FIRST, MODIFY id BIGINT", true)]
    [InlineData("ALTER TABLE t DROP KEY n, ADD KEY m (n, id)", true)]
    [InlineData("RENAME TABLE t TO u; UPDATE u SET n = -n; RENAME TABLE u TO t", true)]
    [InlineData("TRUNCATE t; INSERT t VALUES (1, 1), (9999, 2)", false)]
    [InlineData("ALTER TABLE t MODIFY id VARCHAR(9)", false)]
    [InlineData("UPDATE t SET n = -n; ALTER TABLE t CHANGE id o INT, CHANGE n id INT, DROP PRIMARY KEY, ADD PRIMARY "
        + "KEY (id)", false)]
    [InlineData("UPDATE t SET n = -n; ALTER TABLE t DROP id, CHANGE n id INT, ADD PRIMARY KEY (id)", false)]
    [InlineData("/*!80400 SET restrict_fk_on_non_standard_key = 0 */ /*M! DO 0 */; "
        + "CREATE TABLE c (n INT, FOREIGN KEY (n) REFERENCES t (n) ON DELETE CASCADE)", true)]
    [InlineData("SET binlog_row_image = MINIMAL; UPDATE t SET id = -1 WHERE id = 9999", false)]
    public async Task Loaded_rows_stay_unless_the_key_changes_or_the_log_lacks_a_row(string sql, bool stay)
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, $"{Keyed}; {Fill}");
        await subtask.LoseFilesAfterAsync(2000);
        await MarkAsync(subtask);
        await subtask.WriteAsync(sql);
        await subtask.CatchUpAsync();

        Assert.Equal(stay, await IsMarkedAsync(subtask));
        await subtask.AssertEqualAsync("SELECT * FROM t ORDER BY id");
        await subtask.AssertEqualAsync(Indexes);
    }

    [Fact]
    public async Task A_copy_is_not_planned_by_statistics_that_the_server_has_cached()
    {
        await using Subtask subtask = await Subtask.OnAsync(
            servers, $"{Keyed} STATS_AUTO_RECALC = 0; INSERT t VALUES (-1, 0); ANALYZE TABLE t");
        await subtask.CatchUpAsync();
        await subtask.WriteAsync(Fill);
        await subtask.CatchUpAsync();
        await subtask.PauseAsync();

        subtask.CopyOrder = new([new(subtask.Name, "t")], 7);
        await subtask.RunUntilAsync(_ => subtask.Status.Figures.CopyTotal is not null);

        Assert.InRange(subtask.Status.Figures.CopyTotal!.Value, 9_000, 11_000);
    }

    [Fact]
    public async Task A_key_that_its_index_sorts_with_padding_loses_no_row()
    {
        await using Subtask subtask = await Subtask.OnAsync(
            servers, $"CREATE TABLE t (id CHAR(9) COLLATE {TestServers.NoPadCollation}, n INT, PRIMARY KEY (id, n));"
            + $"INSERT t SELECT IF(n % 2, 'a', 'a\t'), n FROM {Subtask.Numbers(4)}");
        await subtask.LoseFilesAfterAsync(1);

        await subtask.AssertEqualAsync(Count);
    }

    [Fact]
    public async Task Filters_do_not_take_a_row_that_moves_across_the_last_key_for_a_new_or_deleted_one()
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, $"{Keyed}; {Fill}");
        subtask.Config = subtask.Config with
        {
            EventFilters = [new EventFilter("*") { Events = ["delete"] }],
            ExpressionFilters = [new ExpressionFilter(subtask.Name, "t") { InsertValueExpr = "n > 0" }],
        };
        await subtask.LoseFilesAfterAsync(2000);
        await subtask.WriteAsync("UPDATE t SET id = 20000 WHERE id = 1; UPDATE t SET id = -1 WHERE id = 9999");

        await subtask.AssertEqualAsync();
    }

    [Fact]
    public async Task A_partly_loaded_table_whose_drop_is_filtered_out_stops_the_task()
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, $"{Keyed}; {Fill}");
        subtask.Config = subtask.Config with { EventFilters = [new EventFilter("*") { Events = ["drop table"] }] };
        await subtask.LoseFilesAfterAsync(2000);
        await subtask.WriteAsync("DROP TABLE t");

        await subtask.FailsAsync("AO-WRK-4245", "lacks the earlier rows");
    }

    [Fact]
    public async Task A_change_that_cascades_finds_the_parents_of_its_table()
    {
        await using Subtask subtask = await Subtask.OnAsync(
            servers, $"CREATE TABLE z (id INT PRIMARY KEY); INSERT z VALUES (1); {Keyed}; {Fill}; UPDATE t SET n = 1;"
            + "ALTER TABLE t ADD FOREIGN KEY (n) REFERENCES z (id);"
            + "CREATE TABLE c (n INT, FOREIGN KEY (n) REFERENCES t (id) ON UPDATE CASCADE); INSERT c VALUES (1)");
        await subtask.LoseFilesAfterAsync(2000);
        await subtask.WriteAsync("UPDATE t SET id = -1 WHERE id = 1");

        await subtask.AssertEqualAsync("SELECT * FROM c JOIN t ON id = c.n");
    }

    [Fact]
    public async Task Rows_are_loaded_while_others_are_read()
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, "CREATE TABLE t (id INT PRIMARY KEY, v TEXT);"
            + $"INSERT t SELECT n, SHA2(n, 512) FROM {Subtask.Numbers(4)}");
        var loaded = new TaskCompletionSource();
        int writes = 0;
        subtask.BeforeDiskWrite = () => RealTime.Expect(
            ++writes > 4 ? loaded.Task : Task.CompletedTask, "the first rows").GetAwaiter().GetResult();

        await subtask.RunUntilAsync(_ => subtask.Status.Rows > 0);
        loaded.SetResult();
        await subtask.AssertEqualAsync();
    }

    [Fact]
    public async Task Indexes_come_last_but_for_those_that_keys_need_and_none_is_added_to_a_table_made_beforehand()
    {
        await using Subtask subtask = await Subtask.OnAsync(
            servers, "CREATE TABLE t (id INT PRIMARY KEY, n INT, u INT, "
            + "f INT, c INT AUTO_INCREMENT, KEY (n), UNIQUE (u), KEY (f), KEY (c), FOREIGN KEY (f) REFERENCES t (id));"
            + $"INSERT t (id) SELECT n FROM {Subtask.Numbers(4)}; CREATE TABLE z (id INT PRIMARY KEY, n INT, KEY (n)) "
            + "SELECT id, n FROM t");
        await subtask.Target.ExecuteAsync(
            $"CREATE DATABASE {subtask.Name}; CREATE TABLE {subtask.Name}.z (id INT PRIMARY KEY, n INT)");
        await subtask.LoseFilesAfterAsync(1);
        Assert.Equal("c f PRIMARY u", await subtask.ShowAsync(subtask.Target, Indexes));

        await subtask.RunUntilAsync(_ => subtask.Status is { Unit: "sync" } or { Warnings: [['A', ..], ..] });
        Assert.Contains("building the indexes", Assert.Single(subtask.Status.Warnings), StringComparison.Ordinal);
        await subtask.AssertEqualAsync(Indexes);
        string others = Indexes.Replace("'t'", "'z'", StringComparison.Ordinal);
        Assert.Equal("PRIMARY", await subtask.ShowAsync(subtask.Target, others));
    }

    [Fact]
    public async Task A_task_that_starts_afresh_on_emptied_tables_still_adds_their_indexes()
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, $"{Keyed}; {Fill}");
        await subtask.LoseFilesAfterAsync(1);
        await subtask.Target.ExecuteAsync($"TRUNCATE {subtask.Name}.t");
        subtask.Config = subtask.Config with { Life = 5 };

        await subtask.AssertEqualAsync(Indexes);
    }

    [Fact]
    public async Task A_task_that_only_copies_ends_with_the_rows_of_one_moment()
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, $"{Keyed}; {Fill}");
        subtask.Config = subtask.Config with { Mode = TaskMode.Full };
        await subtask.LoseFilesAfterAsync(2000);
        await subtask.WriteAsync("UPDATE t SET n = n + 1");

        await subtask.AssertEqualAsync();
    }

    [Theory]
    [InlineData("CREATE TABLE t (id INT, n INT)")]
    [InlineData("CREATE TABLE t (id INT PRIMARY KEY, n INT, FOREIGN KEY (n) REFERENCES t (id) ON DELETE CASCADE)")]
    public async Task A_table_that_needs_one_snapshot_continues_from_its_files_or_starts_over(string create)
    {
        await using Subtask subtask =
            await Subtask.OnAsync(servers, $"{create}; {Fill}; UPDATE t SET n = 9999 WHERE id = 5");
        await subtask.RunUntilAsync(_ => subtask.Status.Rows > 0);
        await subtask.PauseAsync();
        subtask.BeforeDiskWrite = () => Assert.Fail("It copied again.");
        await subtask.LoseFilesAfterAsync(5000);
        subtask.BeforeDiskWrite = () => { };
        await subtask.WriteAsync("DELETE FROM t WHERE id IN (1, 9999)");

        await subtask.AssertEqualAsync();
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_table_with_rows_of_others_is_emptied_only_on_order(bool isMadeBeforehand)
    {
        const string Keyless = "CREATE TABLE t (id INT, n INT)";
        await using Subtask subtask = await Subtask.OnAsync(servers, $"{Keyless}; {Fill}");
        await using Subtask other = await Subtask.OnAsync(servers, Keyless);
        other.Config = other.Config with { Routes = [new RouteRule(other.Name) { TargetSchema = subtask.Name }] };
        await subtask.Target.ExecuteAsync(
            isMadeBeforehand ? $"CREATE DATABASE {subtask.Name}; USE {subtask.Name}; {Keyless}" : "DO 0");
        await subtask.LoseFilesAfterAsync(2000);
        await (isMadeBeforehand ? Task.CompletedTask : other.CatchUpAsync());

        await subtask.FailsAsync("AO-WRK-4240", "ao task copy");
        Assert.NotEqual("0", await subtask.ShowAsync(subtask.Target, Count));
        subtask.CopyOrder = new CopyOrder([new(subtask.Name, "t")], 7);
        await subtask.AssertEqualAsync();
    }

    [Fact]
    public async Task A_child_gets_the_cascades_that_happen_between_two_snapshots()
    {
        await using Subtask subtask = await Subtask.OnAsync(
            servers, $"{Keyed}; {Fill}; CREATE TABLE a (id INT PRIMARY KEY, "
            + "n INT, FOREIGN KEY (n) REFERENCES t (id) ON DELETE CASCADE); INSERT a SELECT id, 9999 - id FROM t");
        await subtask.LoseFilesAfterAsync(2000);
        Assert.Equal("0", await subtask.ShowAsync(subtask.Target, "SELECT COUNT(*) FROM a"));
        await subtask.WriteAsync("DELETE FROM t WHERE id % 100 = 0");
        await subtask.LoseFilesAfterAsync(13_000);
        await subtask.WriteAsync("DELETE FROM t WHERE id % 100 = 1");
        await subtask.AssertEqualAsync("SELECT * FROM a ORDER BY 1");

        await subtask.PauseAsync();
        await subtask.WriteAsync("DELETE FROM t WHERE id % 100 = 2");
        subtask.CopyOrder = new CopyOrder([new(subtask.Name, "t"), new(subtask.Name, "a")], 7);
        await subtask.AssertEqualAsync("SELECT * FROM a ORDER BY 1");
    }

    /// <summary>Gives the rows that the target has a value that no copy brings.</summary>
    private static Task MarkAsync(Subtask subtask) =>
        subtask.Target.ExecuteAsync($"USE {subtask.Name}; SET sql_mode = 'ALLOW_INVALID_DATES';"
            + "ALTER TABLE t ADD mark INT INVISIBLE; UPDATE t SET mark = 1");

    private static async Task<bool> IsMarkedAsync(Subtask subtask) =>
        await subtask.ShowAsync(subtask.Target, "SELECT MAX(mark) FROM t") is "1";
}
