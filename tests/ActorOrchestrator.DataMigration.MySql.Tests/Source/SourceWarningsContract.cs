namespace ActorOrchestrator.DataMigration.MySql.Tests.Source;

/// <summary><b>Goal</b>: a task that runs says so if its target will not equal its source. <b>Method</b>: real servers,
/// and a new runner for each look at the status.</summary>
[Collection(nameof(SourceServers))]
[Trait(Tier.Name, Tier.Slow)]
public sealed class SourceWarningsContract(SourceServers servers)
{
    private const string Tables = "CREATE TABLE t (id INT PRIMARY KEY); CREATE TABLE u LIKE t; INSERT u VALUES (1)";

    [Fact]
    public async Task A_trigger_in_the_target_stops_the_task_before_its_next_row_until_it_is_accepted()
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, Tables);
        await subtask.CatchUpAsync();
        await subtask.Target.ExecuteAsync($"USE {subtask.Name}; CREATE TRIGGER g AFTER INSERT ON t FOR EACH ROW DO 0");
        Assert.Empty(await ReconnectAsync(subtask));

        await subtask.WriteAsync("INSERT t VALUES (1)");

        await subtask.AcceptAsync("target-triggers", $"DROP TRIGGER `{subtask.Name}`.`g`");
        Assert.Equal("0", await subtask.ShowAsync(subtask.Target, "SELECT COUNT(*) FROM t"));
        await subtask.AssertEqualAsync();
    }

    [Fact]
    public async Task An_element_that_may_be_an_emoji_stops_the_task_until_it_is_accepted()
    {
        await using Subtask subtask = await Subtask.OnAsync(
            servers, "CREATE TABLE t (id INT KEY, e ENUM('a', 'why?') CHARSET utf8mb4); INSERT t VALUES (1, 2)");

        await subtask.AcceptAsync("inexact-values", "has a question mark");

        await subtask.CatchUpAsync();
        await subtask.WriteAsync("INSERT t VALUES (2, 2)");
        await subtask.AssertEqualAsync();
    }

    [Fact]
    public async Task A_cascade_that_was_added_without_logging_stops_the_task_until_it_is_accepted()
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, Tables);
        await subtask.CatchUpAsync();
        await subtask.WriteAsync(
            "SET sql_log_bin = 0; ALTER TABLE t ADD FOREIGN KEY (id) REFERENCES u (id) ON DELETE CASCADE");
        await subtask.PauseAsync();

        await subtask.AcceptLaterAsync("cascades", "neither the key nor its changes");

        await subtask.WriteAsync("INSERT t VALUES (1)");
        await subtask.AssertEqualAsync();
    }

    [Fact]
    public async Task An_added_table_with_rows_in_the_target_stops_each_runner_until_that_is_accepted()
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, Tables);
        BlockAllowList all = subtask.Config.Filter;
        subtask.Config = subtask.Config with { Filter = all with { IgnoreTables = [new TableRule("*", "u")] } };
        await subtask.CatchUpAsync();
        await subtask.PauseAsync();

        await subtask.Target.ExecuteAsync($"USE {subtask.Name}; CREATE TABLE u LIKE t; INSERT u VALUES (0)");

        // The log brings all of a table that is created meanwhile.
        await subtask.WriteAsync("CREATE TABLE w (id INT PRIMARY KEY)");
        subtask.Config = subtask.Config with { Filter = all };

        await subtask.WriteAsync("INSERT u VALUES (2)");
        await subtask.KillAsync();
        await subtask.FailsAsync("AO-WRK-4245", $"rows of `{subtask.Name}`.`u`. ");
        await subtask.KillAsync();
        await subtask.AcceptAsync("earlier-rows", $"rows of `{subtask.Name}`.`u`. ");

        await subtask.CatchUpAsync();
        Assert.Equal("0 2", await subtask.ShowAsync(subtask.Target, "SELECT * FROM u ORDER BY 1"));
    }

    [Fact]
    public async Task A_statement_on_another_table_stops_each_runner_unless_it_is_a_heartbeat()
    {
        const string AsStatement = "SET binlog_format = STATEMENT; INSERT INTO";
        await using Subtask subtask = await Subtask.OnAsync(servers, Tables);
        await subtask.CatchUpAsync();

        await subtask.WriteAsync(
            $"CREATE TABLE IF NOT EXISTS noise.heartbeat (id INT); {AsStatement} noise.heartbeat VALUES (1)");
        Assert.Empty(await ReconnectAsync(subtask));
        await subtask.WriteAsync($"{AsStatement} noise.t VALUES (1); SET binlog_format = ROW; INSERT t VALUES (1)");
        await subtask.FailsAsync("AO-WRK-4245", "logged statements");
        await subtask.KillAsync();
        await subtask.AcceptAsync("unlogged-changes", "logged statements");

        Assert.Contains("logged statements", Assert.Single(await ReconnectAsync(subtask)), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_stored_column_that_depends_on_the_zone_stops_the_task_until_it_is_accepted()
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, "CREATE TABLE t (id INT PRIMARY KEY, "
            + "s TIMESTAMP NULL, d DATETIME, day DATE AS (DATE(s)) STORED, a DATE AS (DATE(d)) STORED, "
            + "b DATE AS (DATE(s)) VIRTUAL)");
        await subtask.AcceptAsync("inexact-values", "`day` is computed in the time zone");

        await subtask.WriteAsync("INSERT t (id) VALUES (1)");

        await subtask.AssertEqualAsync();
    }

    private static async Task<IEnumerable<string>> ReconnectAsync(Subtask subtask)
    {
        await subtask.KillAsync();
        await subtask.CatchUpAsync();
        return subtask.Status.Warnings;
    }
}
