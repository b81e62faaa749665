using ActorOrchestrator.DataMigration.MySql.Source;
using MySqlConnector;

namespace ActorOrchestrator.DataMigration.MySql.Tests.Source;

/// <summary><b>Goal</b>: what only MySQL has, and the way between the flavors. <b>Method</b>: real servers, compared by
/// SELECT.</summary>
[Collection(nameof(SourceServers))]
public sealed class MySqlSourceTests(SourceServers servers)
{
    private const string Reader = "SELECT, REPLICATION SLAVE, REPLICATION CLIENT";

    [Fact]
    public async Task All_common_types_go_from_mariadb_to_mysql_and_back()
    {
        await using LocalServer mariaDb = await TestServers.StartMariaDbAsync();
        await using Subtask forth = await Subtask.OnAsync(mariaDb, servers.Target, CommonTypes.Create);
        await using Subtask back = await Subtask.OnAsync(servers.Upstream, mariaDb, CommonTypes.Create);

        await CommonTypes.MoveAsync(forth);
        await CommonTypes.MoveAsync(back);
    }

    [Fact]
    public async Task What_sql_cannot_write_into_a_document_stops_the_task_and_keeps_its_text_once_accepted()
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, """
            CREATE TABLE t (id INT PRIMARY KEY, b BLOB, j JSON);
            INSERT INTO t VALUES (1, x'cafe', JSON_ARRAY(b, TIME'100:00:00'))
            """);
        await subtask.AcceptAsync("inexact-values", "`j` hold");
        await subtask.CatchUpAsync();

        await subtask.WriteAsync("INSERT INTO t SELECT 2, b, j FROM t");

        await subtask.AssertEqualAsync("SELECT j FROM t");
    }

    [Fact]
    public async Task A_partial_json_update_needs_the_old_document()
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, "CREATE TABLE t (id INT PRIMARY KEY, j JSON);"
            + "INSERT t VALUES (1, JSON_OBJECT('a', 1, 'b', REPEAT('x', 200)))");
        await subtask.SetGlobalAsync("binlog_row_value_options", "PARTIAL_JSON");
        await subtask.CatchUpAsync();

        await subtask.WriteAsync("UPDATE t SET j = JSON_SET(j, '$.a', 2)");
        await subtask.AssertEqualAsync();
        await subtask.WriteAsync("SET binlog_row_image = MINIMAL; UPDATE t SET j = JSON_SET(j, '$.a', 3)");

        await subtask.FailsAsync("AO-SRC-4614", "binlog_row_value_options");
    }

    [Fact]
    public async Task A_table_without_a_key_is_not_copied_without_a_lock()
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, "CREATE TABLE t (n INT)");

        await subtask.UseAccountAsync(Reader);

        await subtask.FailsAsync("AO-SRC-4630", "has no primary key");
    }

    [Fact]
    public async Task A_lock_that_does_not_come_pauses_the_task()
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, "CREATE TABLE t (n INT)");
        await subtask.SetGlobalAsync("lock_wait_timeout", "1");
        await subtask.UseAccountAsync($"{Reader}, RELOAD, PROCESS");
        await using MySqlConnection other = await servers.Upstream.OpenAsync();

        await other.RunAsync("LOCK TABLES noise.t WRITE", default);

        await subtask.FailsAsync("AO-SRC-4630", "SHOW PROCESSLIST");
    }

    [Theory]
    [Trait(Tier.Name, Tier.Slow)]
    [InlineData("LOCK TABLES, RELOAD", null)]
    [InlineData("RELOAD", "long statement is running on `noise`.`slow`")]
    [InlineData("RELOAD, PROCESS", "long statement is running in connection")]
    public async Task A_long_statement_in_another_database_makes_neither_the_copy_nor_other_readers_wait(
        string privileges, string? warning)
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, "CREATE TABLE t (id INT PRIMARY KEY);"
            + "INSERT t VALUES (1); CREATE TABLE IF NOT EXISTS noise.slow SELECT 1 n");
        await subtask.UseAccountAsync($"{Reader}, {privileges}");
        await using MySqlConnection other = await servers.Upstream.OpenAsync();
        Task report = other.RunAsync("SELECT SLEEP(100) FROM noise.slow", default);
        try
        {
            while (await servers.Upstream.QueryAsync("SHOW OPEN TABLES FROM noise WHERE In_use > 0") is [])
            {
                Assert.False(report.IsCompleted);
            }

            await subtask.AssertEqualAsync();

            await subtask.WriteAsync("SET lock_wait_timeout = 1; SELECT * FROM noise.slow");
            Assert.Equal(
                warning is not null,
                subtask.Status.Warnings.Any(one => one.Contains(warning ?? "lock", StringComparison.Ordinal)));
        }
        finally
        {
            await servers.Upstream.ExecuteAsync($"KILL QUERY {other.ServerThread}");
            await report.ConfigureAwait(
                ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);
        }
    }

    [Fact]
    public async Task An_open_transaction_on_a_moved_table_leaves_the_global_lock_to_the_copy()
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, "CREATE TABLE t (n INT); INSERT t VALUES (1)");
        await subtask.SetGlobalAsync("lock_wait_timeout", "1");
        await using MySqlConnection other = await servers.Upstream.OpenAsync();
        await other.RunAsync($"BEGIN; INSERT {subtask.Name}.t VALUES (2)", default);

        await subtask.CatchUpAsync();
        await other.RunAsync("COMMIT", default);

        await subtask.AssertEqualAsync();
    }

    [Fact]
    public async Task A_server_without_gtids_is_followed_by_file()
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, "CREATE TABLE t (id INT PRIMARY KEY)");
        foreach (string mode in new[] { "ON_PERMISSIVE", "OFF_PERMISSIVE", "OFF" })
        {
            await subtask.SetGlobalAsync("gtid_mode", mode);
        }

        await subtask.CatchUpAsync();
        await subtask.WriteAsync("INSERT t VALUES (1); FLUSH BINARY LOGS; INSERT t VALUES (2)");
        await subtask.CatchUpAsync();
        await subtask.KillAsync();
        await subtask.WriteAsync("INSERT t VALUES (3)");

        await subtask.AssertEqualAsync();
    }
}
