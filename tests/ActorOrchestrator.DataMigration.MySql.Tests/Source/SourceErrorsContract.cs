using ActorOrchestrator.DataMigration.Workers;
using MySqlConnector;

namespace ActorOrchestrator.DataMigration.MySql.Tests.Source;

/// <summary><b>Goal</b>: each trouble upstream has one message that says what to type. <b>Method</b>: it is caused on a
/// real server, and repaired where it can be.</summary>
[Collection(nameof(SourceServers))]
[Trait(Tier.Name, Tier.Slow)]
public sealed class SourceErrorsContract(SourceServers servers)
{
    private const string Table = "CREATE TABLE t (id INT PRIMARY KEY); INSERT INTO t VALUES (1)";

    [Fact]
    public async Task A_wrong_password_pauses_the_task()
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, Table);
        await subtask.UseAccountAsync("ALL");

        await subtask.WriteAsync($"ALTER USER {subtask.Name} IDENTIFIED BY 'another'");

        await subtask.FailsAsync("AO-SRC-4601", "ao source update");
    }

    [Theory]
    [InlineData("REPLICATION SLAVE", true)]
    [InlineData("REPLICATION CLIENT", false)]
    [InlineData("SELECT", false)]
    public async Task A_dropped_privilege_names_the_grant(string privilege, bool hasRun)
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, Table);
        await subtask.UseAccountAsync("SELECT, INSERT, REPLICATION SLAVE, REPLICATION CLIENT");
        await (hasRun ? subtask.CatchUpAsync() : Task.CompletedTask);
        await subtask.KillAsync();

        await subtask.WriteAsync($"REVOKE {privilege} ON *.* FROM {subtask.Name}; INSERT t VALUES (2)");

        await subtask.FailsAsync("AO-SRC-4602", privilege);
        await subtask.WriteAsync($"GRANT {privilege} ON *.* TO {subtask.Name}");
        await subtask.AssertEqualAsync();
    }

    [Fact]
    public async Task A_purged_log_asks_for_a_new_copy()
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, Table);
        await subtask.CatchUpAsync();
        await subtask.PauseAsync();

        await subtask.WriteAsync("INSERT t VALUES (2); FLUSH BINARY LOGS");
        await PurgeAsync(subtask);

        await subtask.FailsAsync("AO-SRC-4604", "--remove-meta");
    }

    [Fact]
    public async Task A_file_that_was_read_to_its_end_can_be_purged_before_a_crash()
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, Table);
        subtask.Config = subtask.Config with { From = subtask.Config.From with { EnableGtid = false } };
        await subtask.CatchUpAsync();
        await subtask.WriteAsync("FLUSH BINARY LOGS");
        await subtask.CatchUpAsync();

        await PurgeAsync(subtask);
        await subtask.KillAsync();

        await subtask.WriteAsync("INSERT t VALUES (2)");
        await subtask.AssertEqualAsync();
    }

    [Fact]
    public async Task Rows_that_the_server_failed_to_log_stop_the_task_until_that_is_accepted()
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, $"{Table}; CREATE TABLE m (v TEXT) ENGINE MyISAM");
        await subtask.CatchUpAsync();
        await subtask.SetGlobalAsync("binlog_stmt_cache_size", "4096");
        await subtask.SetGlobalAsync("max_binlog_stmt_cache_size", "4096");

        await Assert.ThrowsAsync<MySqlException>(() => subtask.WriteAsync("INSERT m VALUES (REPEAT('x', 60000))"));

        StepOutcome.Failed failed = await subtask.FailsAsync("AO-SRC-4616", "missing from its log");
        subtask.Replaced = subtask.Replaced.Add(failed.Statement, "");
        await subtask.AssertEqualAsync();
    }

    [Fact]
    public async Task A_server_that_logs_statements_is_refused_before_the_copy()
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, Table);

        await subtask.SetGlobalAsync("binlog_format", "STATEMENT");

        await subtask.FailsAsync("AO-SRC-4603", "binlog_format = 'ROW'");
    }

    [Theory]
    [InlineData("INSERT INTO t VALUES (2)")]
    [InlineData("UPDATE noise.t n, t m SET m.id = 5")]
    public async Task A_session_that_logs_statements_stops_the_task_at_a_moved_table(string sql)
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, Table);
        await subtask.CatchUpAsync();
        await subtask.WriteAsync("SET binlog_format = STATEMENT; INSERT INTO noise.t VALUES (1)");
        await subtask.AcceptAsync("unlogged-changes", "logged statements");
        await subtask.CatchUpAsync();
        Assert.Single(subtask.Status.Warnings);

        await subtask.WriteAsync($"SET binlog_format = STATEMENT; {sql}");

        await subtask.FailsAsync("AO-DDL-5203", "binlog_format");
    }

    [Fact]
    public async Task A_skipped_statement_on_a_moved_table_stops_the_task_for_its_triggers()
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, Table);
        await subtask.CatchUpAsync();
        await subtask.WriteAsync("SET binlog_format = STATEMENT; INSERT INTO t VALUES (2)");

        StepOutcome.Failed failed = await subtask.FailsAsync("AO-DDL-5203", "binlog_format");
        subtask.Replaced = subtask.Replaced.Add(failed.Statement, "");

        await subtask.FailsAsync("AO-WRK-4245", "logged statements");
    }

    [Theory]
    [InlineData("ON DELETE CASCADE", false)]
    [InlineData("ON UPDATE SET NULL", true)]
    public async Task A_cascade_from_a_parent_that_is_not_moved_is_refused_until_the_task_accepts_it(
        string action, bool isLogged)
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, $"{Table}; CREATE TABLE b "
            + "(id INT PRIMARY KEY COMMENT 'ON DELETE CASCADE', FOREIGN KEY (id) REFERENCES t (id))");
        subtask.Config = subtask.Config with
        {
            Filter = subtask.Config.Filter with { IgnoreTables = [new TableRule(subtask.Name, "p")] },
        };
        await subtask.WriteAsync("CREATE TABLE p LIKE t");
        await (isLogged ? subtask.CatchUpAsync() : Task.CompletedTask);

        await subtask.WriteAsync(
            $"CREATE TABLE c (id INT PRIMARY KEY, p INT, FOREIGN KEY (p) REFERENCES p (id) {action})");

        await subtask.FailsAsync("AO-SRC-4617", "`c` has a foreign key");
        subtask.Config = subtask.Config with { OwnSettings = new SubtaskSettings { AllowCascades = true } };
        await subtask.AssertEqualAsync();
        Assert.Single(subtask.Status.Warnings);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_lost_connection_is_retried(bool isCopying)
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, $"{Table}; CREATE TABLE z LIKE t");
        subtask.Config = subtask.Config with { Settings = new SubtaskSettings { DumpThreads = 1 } };
        await subtask.UseAccountAsync("ALL");
        var once = new Lazy<Task>(async () =>
        {
            // The account also has short connections, which can be just ending.
            const string Reader = "ID IN (SELECT trx_mysql_thread_id FROM information_schema.INNODB_TRX)";
            string sql = $"SELECT MAX(ID) FROM information_schema.PROCESSLIST WHERE USER = '{subtask.Name}' "
                + $"AND {(isCopying ? Reader : "COMMAND LIKE 'Binlog Dump%'")}";
            await subtask.WriteAsync($"KILL {await servers.Upstream.ScalarAsync(sql)}; INSERT t VALUES (2)");
        });

        if (isCopying)
        {
            subtask.BeforeDiskWrite = () => once.Value.GetAwaiter().GetResult();
        }
        else
        {
            await subtask.CatchUpAsync();

            // When a logged row has arrived, the server certainly lists the connection that sends the log.
            await subtask.WriteAsync("INSERT z VALUES (1)");
            await subtask.CatchUpAsync();
            await once.Value;
        }

        await subtask.RunUntilAsync(outcome => outcome is StepOutcome.Failed { IsPassing: true });
        await subtask.AssertEqualAsync();
    }

    private async Task PurgeAsync(Subtask subtask)
    {
        using var deadline = new CancellationTokenSource(RealTime.Patience);
        while ((await servers.Upstream.QueryAsync("SHOW BINARY LOGS", deadline.Token)) is [_, .., var last])
        {
            // A server keeps a file until its readers and its engine have let go of it.
            await subtask.WriteAsync($"FLUSH ENGINE LOGS; PURGE BINARY LOGS TO '{last[0]}'");
        }
    }
}
