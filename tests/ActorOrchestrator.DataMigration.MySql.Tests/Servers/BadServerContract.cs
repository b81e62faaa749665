using ActorOrchestrator.ChangeCapture;
using ActorOrchestrator.ChangeCapture.Tests.Support;
using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.MySql.Checking;
using ActorOrchestrator.DataMigration.MySql.Tests.Checking;

namespace ActorOrchestrator.DataMigration.MySql.Tests.Servers;

/// <summary>Goal: whatever keeps changes out of a log, the check of a task, a running task and a feed all say so, in
/// the same words. Method: each fault on a real server.</summary>
[Trait(Tier.Name, Tier.Slow)]
public sealed class BadServerContract(TargetServer target) : IClassFixture<TargetServer>
{
    private const string Cascade = "CREATE TABLE c (id INT PRIMARY KEY, FOREIGN KEY (id) REFERENCES t (id) "
        + "ON DELETE CASCADE)";

    private const string Orphaned = "CREATE TABLE noise.p (id INT PRIMARY KEY); CREATE TABLE c (id INT PRIMARY KEY, "
        + "FOREIGN KEY (id) REFERENCES noise.p (id) ON DELETE CASCADE)";

    private const string Rds = "CREATE TABLE mysql.rds_configuration (name VARCHAR(100), value VARCHAR(100)); "
        + "INSERT mysql.rds_configuration VALUES ('binlog retention hours', NULL)";

    [Theory]
    [InlineData("--skip-log-bin", "DO 0", "writes no binlog", "E4803 AO-SRC-4603 Failed AO-CAP-8101")]
    [InlineData("--binlog-format=MIXED", "DO 0", "binlog_format is MIXED", "E4804 AO-SRC-4603 Failed AO-CAP-8101")]
    [InlineData("--binlog-do-db=other", "DO 0", "binlog-do-db=other", "E4808 AO-WRK-4245 Failed AO-CAP-8101")]
    [InlineData(FeedServer.Full, Rds, "binlog retention hours", "W4803 warning Normal AO-CAP-8110")]
    [InlineData(FeedServer.Full, Orphaned, "CASCADE", "E4812 AO-SRC-4617 Failed AO-CAP-8119")]
    public async Task A_bad_server_is_found_by_both(string flag, string sql, string words, string expected)
    {
        await using LocalServer server = await TestServers.StartAsync(FeedServer.Full, flag);
        await using Readers readers = await Readers.OnAsync(server, target.Server, $"{Readers.Table}; {sql}");

        Assert.Equal(expected, await AskAllAsync(readers, words));
    }

    [Theory]
    [InlineData("--skip-log-slave-updates", "DO 0", "does not log what", "E4803 AO-SRC-4603 Failed AO-CAP-8101")]
    [InlineData(
        "--replicate-wild-ignore-table=db%.t", "DO 0", "filters leave out", "E4808 AO-WRK-4245 Failed AO-CAP-8101")]
    [InlineData(FeedServer.Full, "STOP REPLICA", "replication is stopped", "W4803 warning Warning AO-CAP-8109")]
    public async Task A_bad_replica_is_found_by_both(string flag, string sql, string words, string expected)
    {
        await using LocalServer primary = await TestServers.StartAsync(FeedServer.Full);
        await using LocalServer replica = await TestServers.StartAsync(FeedServer.Full, "--log-slave-updates", flag);
        await using Readers readers = await Readers.OnAsync(primary, target.Server);
        await replica.ReplicateAsync(primary);
        await replica.CatchUpAsync(primary);
        await replica.ExecuteAsync(
            $"SET sql_log_bin = 0; CREATE TABLE IF NOT EXISTS {readers.Subtask.Name}.t (id INT PRIMARY KEY); {sql}");
        await readers.FailOverAsync(replica);

        Assert.Equal(expected, await AskAllAsync(readers, words));
        Assert.False(sql is "STOP REPLICA" && readers.Subtask.Status.Figures.IsCaughtUp is true);
    }

    [Fact]
    public async Task A_filter_that_comes_with_a_restart_is_found_and_both_remember_it()
    {
        await using LocalServer server = await TestServers.StartAsync(FeedServer.Full);
        await using Readers readers = await Readers.LiveAsync(target.Server, server);

        await server.RestartAsync([$"--binlog-ignore-db={readers.Subtask.Name}"]);

        Assert.Equal("AO-WRK-4245", await readers.TaskSaysAsync("binlog-ignore-db"));
        await readers.Subtask.PauseAsync();
        Assert.Equal("Failed AO-CAP-8119", await readers.FeedSaysAsync("binlog-ignore-db"));
        await server.RestartAsync();
        await readers.Feed.Feeds.ResumeAsync(Rig.Feed);
        Assert.Equal("Failed AO-CAP-8119", await readers.FeedSaysAsync("cannot read all changes"));
        await readers.Subtask.FailsAsync("AO-WRK-4245", "Since the copy");
    }

    [Fact]
    public async Task A_cascade_stops_a_feed_and_is_a_warning_of_a_task_that_allows_it_while_it_exists()
    {
        await using LocalServer server = await TestServers.StartAsync(FeedServer.Full);
        await using Readers readers = await Readers.LiveAsync(target.Server, server);
        await readers.Subtask.PauseAsync();
        readers.Subtask.Config = readers.Subtask.Config with { OwnSettings = new() { AllowCascades = true } };

        await readers.Subtask.WriteAsync(Cascade);
        Assert.Equal("Failed AO-CAP-8119", await readers.FeedSaysAsync("CASCADE"));
        await readers.AcceptAsync("cascades, truncates", server);
        await readers.AssertEqualAsync();
        await readers.PauseAsync();
        await readers.Feed.Feeds.ResumeAsync(Rig.Feed);

        Assert.Equal("warning", await readers.TaskSaysAsync("`c`"));
        await readers.Subtask.WriteAsync("DROP TABLE c; INSERT t VALUES (1, 1)");
        await readers.AssertEqualAsync();
        Assert.Empty(readers.Subtask.Status.Warnings);
    }

    [Fact]
    public async Task A_cascade_is_noticed_if_its_statement_is_in_the_log_long_before_the_server_commits_it()
    {
        await using LocalServer server = await TestServers.StartAsync(FeedServer.Full);
        await using Readers readers = await Readers.LiveAsync(target.Server, server);

        // Each commit waits for a replica that does not exist.
        (string install, string semi) = TestServers.IsMariaDb
            ? ("", "GLOBAL rpl_semi_sync_master")
            : ("INSTALL PLUGIN rpl_semi_sync_source SONAME 'semisync_source.so';", "GLOBAL rpl_semi_sync_source");
        await server.ExecuteAsync(
            $"{install} SET {semi}_wait_point = AFTER_SYNC, {semi}_timeout = 2500, {semi}_enabled = 1");
        await readers.Subtask.WriteAsync(Cascade);

        Assert.Equal("Failed AO-CAP-8119", await readers.FeedSaysAsync("CASCADE"));
    }

    [Fact]
    public async Task A_primary_that_becomes_a_replica_without_a_log_stops_both_also_when_it_logs_again()
    {
        await using LocalServer first = await TestServers.StartAsync(FeedServer.Full, "--skip-log-slave-updates");
        await using LocalServer second = await TestServers.StartAsync(FeedServer.Full, "--log-slave-updates");
        await second.ReplicateAsync(first);
        await using Readers readers = await Readers.LiveAsync(target.Server, first);
        await readers.InsertAsync(1);
        await readers.AssertEqualAsync();
        await second.CatchUpAsync(first);
        await second.PromoteAsync();

        await first.ReplicateAsync(second);
        await second.ExecuteAsync($"INSERT {readers.Subtask.Name}.t VALUES (2, 2)");
        await first.CatchUpAsync(second);

        await readers.AssertStoppedAsync("AO-SRC-4603", "AO-CAP-8101", "does not log what it replicates");
        await first.RestartAsync(["--log-slave-updates"]);
        await second.ExecuteAsync($"INSERT {readers.Subtask.Name}.t VALUES (3, 3)");
        await first.CatchUpAsync(second);
        await readers.Feed.Feeds.ResumeAsync(Rig.Feed);
        await readers.AssertStoppedAsync("AO-SRC-46(15|04)", "AO-CAP-810[82]", "(without logging them|purged)");
    }

#if !MYSQL
    [Fact]
    public async Task A_table_that_becomes_system_versioned_stops_both_before_a_history_row()
    {
        await using LocalServer server = await TestServers.StartAsync(FeedServer.Full);
        await using Readers readers = await Readers.LiveAsync(target.Server, server);
        await readers.PauseAsync();

        await readers.Subtask.WriteAsync("ALTER TABLE t ADD SYSTEM VERSIONING; UPDATE t SET v = 1; "
            + "SET system_versioning_alter_history = KEEP; ALTER TABLE t DROP SYSTEM VERSIONING");
        await readers.Feed.Feeds.ResumeAsync(Rig.Feed);

        (string? task, string? feed) = await readers.SettleAsync();
        Assert.Contains("versioning", task, StringComparison.OrdinalIgnoreCase);
        Assert.StartsWith("AO-CAP-8205 System versioning", feed, StringComparison.Ordinal);
        Assert.Equal(["Snapshot t 0,0"], readers.Feed.Consumer.Story);
    }
#endif

    private async Task<string> AskAllAsync(Readers readers, string words)
    {
        string Write(string name, string text)
        {
            File.WriteAllText(Path.Combine(readers.Subtask.Folder, name), text);
            return Path.Combine(readers.Subtask.Folder, name);
        }

        SourceConfig source = MigrationFiles.ReadSource(
            Write("s.yaml", $"source-id: s\nfrom: {{ {CheckedServers.Login(readers.Subtask.Upstream)} }}"));
        TaskConfig task = MigrationFiles.ReadTask(Write("t.yaml", $$"""
            name: t
            target-database: { {{CheckedServers.Login(target.Server)}} }
            mysql-instances: [{ source-id: s, block-allow-list: b }]
            block-allow-list: { b: { do-dbs: [{{readers.Subtask.Name}}] } }
            """));
        CheckFinding found = Assert.Single(
            await new MySqlCheck().RunAsync(task, [source]),
            one => one.Message.Contains(words, StringComparison.Ordinal));
        await readers.ApplyAsync(Rig.Source(readers.Subtask.Upstream));
        return $"{(found.IsError ? 'E' : 'W')}{found.Code[^4..]} {await readers.TaskSaysAsync(words)} "
            + await readers.FeedSaysAsync(words);
    }
}
