using ActorOrchestrator.DataMigration.Workers;

namespace ActorOrchestrator.DataMigration.MySql.Tests.Source;

/// <summary><b>Goal</b>: a table that is added or asked for again is copied whole while the others go on.
/// <b>Method</b>: real servers; a subtask that follows the log gets other rules, or an order.</summary>
[Collection(nameof(SourceServers))]
[Trait(Tier.Name, Tier.Slow)]
public sealed class LateCopyContract(SourceServers servers)
{
    private const string Keyed = "CREATE TABLE t (id INT PRIMARY KEY, n INT, KEY (n))";
    private const string Tables = $"{Keyed}; INSERT t VALUES (5, 0), (6, 0); CREATE TABLE u (n INT)";

    [Fact]
    public async Task An_added_table_is_copied_under_writes_while_the_others_go_on()
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, $"{Keyed}; CREATE TABLE u (n INT);"
            + $"INSERT t SELECT n, 0 FROM {Subtask.Numbers(5)}; INSERT t SELECT id + 100000, 0 FROM t LIMIT 20000");
        await RunWithoutTableAsync(subtask);
        var copying = Task.Run(async () =>
        {
            await subtask.RunUntilAsync(_ => subtask.Status.Figures.CopyRows > 0);
            await subtask.WriteAsync("INSERT u VALUES (1)");
            await subtask.RunUntilAsync(_ => subtask.Status.Figures.CopyRows > 100_000);
        });
        for (int at = 0; !copying.IsCompleted; at++)
        {
            await subtask.WriteAsync(
                $"UPDATE t SET n = n + 1 WHERE id IN (1, 110000); INSERT t VALUES ({-1 - at}, 0), ({200_000 + at}, 0)");
        }

        await copying;
        Assert.Equal("1", await subtask.ShowAsync(subtask.Target, "SELECT * FROM u"));
        Assert.Contains("until the copy of", Assert.Single(subtask.Status.Warnings), StringComparison.Ordinal);
        await subtask.AssertEqualAsync("SELECT COUNT(*), SUM(id), SUM(n) FROM t");
        Assert.Empty(subtask.Status.Warnings);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_table_that_is_granted_later_is_copied(bool isWritten)
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, Tables);
        await subtask.UseAccountAsync("RELOAD, REPLICATION SLAVE, REPLICATION CLIENT");
        await subtask.WriteAsync($"GRANT SELECT ON u TO {subtask.Name}");
        await subtask.CatchUpAsync();

        await subtask.WriteAsync($"GRANT SELECT ON t TO {subtask.Name}");
        await subtask.WriteAsync(isWritten ? "INSERT t VALUES (7, 0)" : "DO 0");
        subtask.Time.Leap(TimeSpan.FromMinutes(isWritten ? 0 : 1));

        await subtask.AssertEqualAsync();
    }

    [Theory]
    [InlineData("DELETE FROM t WHERE id = 5; INSERT t VALUES (-1, 0)", "DO 0", "AO-WRK-4237")]
    [InlineData("DROP TABLE t", "DO 0", "AO-TGT-4713")]
    [InlineData("DO 0", "ALTER TABLE t ADD w INT DEFAULT 3", "AO-SRC-4613")]
    public async Task An_order_mends_a_table_that_has_stopped_its_task_and_counts_once(
        string harm, string unlogged, string code)
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, $"{Keyed}; INSERT t VALUES (5, 0), (6, 0)");
        await subtask.CatchUpAsync();
        await subtask.Target.ExecuteAsync($"USE {subtask.Name}; {harm}");
        await subtask.WriteAsync($"SET sql_log_bin = 0; {unlogged}; SET sql_log_bin = 1; UPDATE t SET n = 1");
        await subtask.FailsAsync(code, "ao task copy");

        subtask.CopyOrder = new CopyOrder([new(subtask.Name, "t")], 7);
        await subtask.AssertEqualAsync();
        await subtask.KillAsync();
        await subtask.Target.ExecuteAsync($"UPDATE {subtask.Name}.t SET n = 9");
        await subtask.CatchUpAsync();
        Assert.Equal("9 9", await subtask.ShowAsync(subtask.Target, "SELECT n FROM t"));
    }

    [Theory]
    [InlineData("ALTER TABLE t ADD KEY (n, id)", false)]
    [InlineData("UPDATE t SET n = 1; ALTER TABLE t ADD w INT FIRST; UPDATE t SET w = 2; ALTER TABLE t DROP n", false)]
    [InlineData("UPDATE t SET n = 1; ALTER TABLE t ADD w INT FIRST", true)]
    public async Task An_added_table_that_was_altered_during_the_pause_is_copied_as_it_is_now(string sql, bool orders)
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, Tables);
        await RunWithoutTableAsync(subtask);
        await subtask.WriteAsync($"{sql}; INSERT u VALUES (1)");
        subtask.CopyOrder = orders ? new CopyOrder([new(subtask.Name, "t")], 7) : null;
        await subtask.RunUntilAsync(_ => true);
        await subtask.PauseAsync();

        await subtask.AssertEqualAsync("SELECT * FROM t, u ORDER BY id");
        Assert.Empty(subtask.Status.Warnings);
        Assert.Equal(orders ? 7 : 0, subtask.Status.CopyOrder);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task The_child_of_an_added_parent_gets_its_cascades_and_is_emptied_only_on_order(bool hasRows)
    {
        await using Subtask subtask = await Subtask.OnAsync(
            servers, $"{Tables}; ALTER TABLE u ADD FOREIGN KEY (n) REFERENCES t (id) ON DELETE CASCADE;"
            + $"INSERT u SELECT id FROM t WHERE {hasRows}");
        subtask.Config = subtask.Config with { OwnSettings = new() { AllowCascades = true } };
        await RunWithoutTableAsync(subtask);
        subtask.Config = subtask.Config with { OwnSettings = new() };
        if (hasRows)
        {
            await subtask.FailsAsync("AO-WRK-4240", "would miss the cascades");
            subtask.CopyOrder = new CopyOrder([new(subtask.Name, "u")], 7);
        }

        await subtask.CatchUpAsync();
        await subtask.WriteAsync("INSERT u SELECT id FROM t; DELETE FROM t WHERE id = 5");
        await subtask.AssertEqualAsync("SELECT * FROM u");
    }

    [Theory]
    [InlineData("SET binlog_format = STATEMENT; UPDATE t SET n = 9")]
    [InlineData("ALTER TABLE t EXCHANGE PARTITION p WITH TABLE x")]
    public async Task An_order_gets_past_a_statement_whose_rows_the_log_lacks(string sql)
    {
        await using Subtask subtask = await Subtask.OnAsync(
            servers, $"{Tables}; CREATE TABLE x LIKE t; INSERT x VALUES (1, 1);"
            + "ALTER TABLE t PARTITION BY RANGE (id) (PARTITION p VALUES LESS THAN MAXVALUE)");
        subtask.Accept("unlogged-changes");
        await subtask.CatchUpAsync();
        await subtask.WriteAsync(sql);
        await subtask.FailsAsync("AO-DDL-5203", "");
        subtask.CopyOrder = new CopyOrder([new(subtask.Name, "x")], 7);
        await subtask.FailsAsync("AO-DDL-5203", "");

        subtask.CopyOrder = new CopyOrder([new(subtask.Name, "t")], 8);
        await subtask.AssertEqualAsync("SELECT * FROM t, x ORDER BY 1, 3");
    }

    [Fact]
    public async Task The_others_go_on_while_a_round_cannot_have_its_lock()
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, $"{Tables}; ALTER TABLE t ENGINE = MyISAM");
        await RunWithoutTableAsync(subtask);
        await subtask.UseAccountAsync("SELECT, REPLICATION SLAVE, REPLICATION CLIENT");
        await subtask.RunUntilAsync(
            _ => subtask.Status.Warnings.Any(text => text.Contains("needs a lock", StringComparison.Ordinal)));
        await subtask.WriteAsync("INSERT u VALUES (1)");
        await subtask.RunUntilAsync(outcome => outcome is StepOutcome.Idle && subtask.Status.Rows is 1);
        Assert.Equal("1", await subtask.ShowAsync(subtask.Target, "SELECT * FROM u"));

        await subtask.WriteAsync($"GRANT LOCK TABLES ON *.* TO {subtask.Name}");
        subtask.Time.Leap(TimeSpan.FromMinutes(1));
        await subtask.AssertEqualAsync();
        Assert.Empty(subtask.Status.Warnings);
    }

    /// <summary>Catches up without <c>t</c>, pauses, and admits it.</summary>
    private static async Task RunWithoutTableAsync(Subtask subtask)
    {
        BlockAllowList all = subtask.Config.Filter;
        subtask.Config = subtask.Config with { Filter = all with { IgnoreTables = [new TableRule("*", "t")] } };
        await subtask.CatchUpAsync();
        await subtask.PauseAsync();
        subtask.Config = subtask.Config with { Filter = all };
    }
}
