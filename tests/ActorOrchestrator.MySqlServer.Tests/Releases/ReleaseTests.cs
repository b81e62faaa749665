using ActorOrchestrator.ChangeCapture;
using ActorOrchestrator.ChangeCapture.Tests.Support;
using ActorOrchestrator.DataMigration.MySql.CuttingOver;
using ActorOrchestrator.DataMigration.MySql.Tests.Differential;
using ActorOrchestrator.DataMigration.MySql.Tests.Source;
using ActorOrchestrator.DataMigration.MySql.Verifying;

namespace ActorOrchestrator.MySqlServer.Tests.Releases;

/// <summary>
/// Goal: tasks and feeds are right on the other releases of MySQL that people run.
/// Method: one server of each release, with its defaults, is the source; the target is 8.4.
/// </summary>
[Trait(Tier.Name, Tier.Slow)]
public sealed class ReleaseTests(ReleaseServers servers) : IClassFixture<ReleaseServers>
{
    private const string Changes = """
        CREATE TABLE n (id INT PRIMARY KEY, built YEAR, balance INT, views INT UNSIGNED, v VARCHAR(9)) CHARSET utf8mb4;
        INSERT INTO n VALUES (1, 2020, -5, 4000000000, 'a');
        ALTER TABLE n ADD w VARCHAR(9) CHARSET utf8mb4 DEFAULT 'w' AFTER id, ADD KEY k (w), MODIFY balance BIGINT;
        ALTER TABLE n CHANGE v name TEXT, RENAME INDEX k TO i, ALTER views SET DEFAULT 1, COMMENT 'all kinds';
        ALTER TABLE n DROP w; CREATE INDEX b ON n (built); DROP INDEX b ON n;
        CREATE TABLE gone LIKE n; INSERT INTO gone SELECT * FROM n; TRUNCATE gone; DROP TABLE gone;
        RENAME TABLE n TO m; ALTER TABLE m PARTITION BY HASH (id) PARTITIONS 2;
        INSERT INTO m VALUES (2, 1999, -6, 4000000001, 'ü')
        """;

    private const string Collations = "SELECT TABLE_NAME, COLUMN_NAME, COLLATION_NAME FROM information_schema.COLUMNS "
        + "WHERE TABLE_SCHEMA = DATABASE() ORDER BY 1, ORDINAL_POSITION";

    [Theory]
    [InlineData("5.7")]
    [InlineData("8.0.20")]
    [InlineData("9")]
    public async Task All_types_and_kinds_of_ddl_arrive_also_after_a_restart(string release)
    {
        // A restart is mostly waiting, so the first of these tests runs all releases side by side.
        servers.Runs ??= ReleaseServers.Names.ToDictionary(name => name, MoveAllAsync, StringComparer.Ordinal);
        await Task.WhenAny(Task.WhenAll(servers.Runs.Values));

        await servers.Runs[release];
    }

    [Theory]
    [InlineData("5.7")]
    [InlineData("MariaDB")]
    public Task A_random_history_of_another_release_ends_with_equal_rows_and_keys(string release) =>
        Seeds.ForEachAsync(
            TestRun.IsLong ? 2 : 1, seed => DifferentialRun.RunAsync(servers[release], servers.Target, seed),
            first: 4);

    [Fact]
    public Task The_folded_changes_of_a_paused_feed_of_5_7_equal_the_tables() =>
        Seeds.ForEachAsync(1, seed => PausedFeedRun.RunAsync(servers["5.7"], seed));

    [Fact]
    public Task A_feed_of_5_7_follows_deployments_while_it_is_down() =>
        DdlSequences.RunAsync(servers["5.7"], isDown: true);

    [Fact]
    public async Task A_rollback_to_mariadb_recognizes_the_check_that_the_cutover_has_renamed()
    {
        await using Subtask subtask = await Subtask.OnAsync(
            servers.Target, servers["MariaDB"], "CREATE TABLE t (id INT, CONSTRAINT t_CONSTRAINT_1 CHECK (id > 0))");
        await subtask.CatchUpAsync();
        await subtask.Target.ExecuteAsync($"ALTER TABLE {subtask.Name}.t ADD CHECK (id > 0)");

        await using TaskServers both = await TaskServers.OpenAsync([subtask.Config], default);
        ComparedTable table = (await both.FindAsync(new(subtask.Name, "t"), default))!;

        Assert.Empty(TableObjects.Of(table));
        Assert.Empty(CheckComparison.Mismatches(table, equivalent: []));
    }

    [Theory]
    [InlineData("ADD KEY (a), ADD KEY (b), ADD KEY (c)")]
    [InlineData("ADD FULLTEXT (a), ADD FULLTEXT (b)")]
    public async Task Indexes_that_only_mariadb_accepts_as_written_arrive(string indexes)
    {
        await using Subtask subtask = await Subtask.OnAsync(
            servers["MariaDB"], servers.Target, "CREATE TABLE t (a TEXT, b VARCHAR(900), c TINYBLOB) CHARSET utf8mb4");
        await subtask.CatchUpAsync();

        await subtask.WriteAsync($"ALTER TABLE t {indexes}");

        await subtask.AssertMirroredAsync();
    }

    [Fact]
    public async Task A_rollback_to_mysql_57_can_rename_a_column()
    {
        await using Subtask subtask = await Subtask.OnAsync(
            servers["MariaDB"], servers["5.7"], "CREATE TABLE t (id INT PRIMARY KEY, a INT); INSERT t VALUES (1, 2)");
        await subtask.CatchUpAsync();

        await subtask.WriteAsync("ALTER TABLE t RENAME COLUMN a TO b");

        await subtask.AssertEqualAsync("SELECT b FROM t");
    }

    [Theory]
    [InlineData(1, "ADD FOREIGN KEY k (p)", "c_ibfk_1")]
    [InlineData(0, "ADD FOREIGN KEY k (p)", "k")]
    [InlineData(0, "ADD CONSTRAINT other FOREIGN KEY k (p)", "k")]
    [InlineData(0, "MODIFY id BIGINT, ADD FOREIGN KEY k (p)", "c_ibfk_1")]
    [InlineData(0, "ALGORITHM = COPY, ADD CONSTRAINT other FOREIGN KEY k (p)", "other")]
    public async Task A_foreign_key_is_dropped_by_the_name_that_mysql_57_has_chosen(int checks, string add, string name)
    {
        await using Subtask subtask = await Subtask.OnAsync(servers["5.7"], servers.Target, """
            CREATE TABLE p (id INT PRIMARY KEY); CREATE TABLE c (id INT PRIMARY KEY, p INT);
            INSERT p VALUES (1); INSERT c VALUES (1, 1)
            """);
        await subtask.CatchUpAsync();

        await subtask.WriteAsync($"""
            SET foreign_key_checks = {checks}; ALTER TABLE c {add} REFERENCES p (id) ON DELETE CASCADE;
            SET foreign_key_checks = 1; ALTER TABLE c DROP FOREIGN KEY {name}; DELETE FROM p
            """);

        await subtask.AssertMirroredAsync();
    }

    [Theory]
    [InlineData("DATETIME(6)", "'2020-12-31 23:59:59.9'", "DATETIME", false, "")]
    [InlineData("DATETIME(6)", "'2020-12-31 23:59:59.44'", "DATETIME(1)", true, "")]
    [InlineData("DATETIME(6)", "'2020-12-31 23:59:59.9'", "DATE", true, "drops digits")]
    [InlineData("TEXT", """'["12345678901234567890123", 0.25]'""", "JSON", false, "")]
    [InlineData("TEXT", "'[0.1234567890123456789012]'", "JSON", false, "into JSON")]
    [InlineData("TEXT", "'[-12345678901234567890123]'", "JSON", true, "into JSON")]
    public async Task What_MariaDB_converts_in_another_way_is_the_same_or_stops(
        string type, string value, string changed, bool isOldTarget, string stop)
    {
        await using Subtask task = await Subtask.OnAsync(
            servers["MariaDB"],
            isOldTarget ? servers["5.7"] : servers.Target,
            $"CREATE TABLE t (id INT KEY, v {type}); INSERT INTO t VALUES (1, {value})");
        await task.CatchUpAsync();

        await task.WriteAsync($"ALTER TABLE t MODIFY v {changed}");

        if (stop is "")
        {
            await task.AssertEqualAsync("SELECT CONCAT(v) FROM t");
            return;
        }

        await task.FailsAsync("AO-DDL-5154", stop);
        await task.Target.ExecuteAsync($"ALTER TABLE {task.Name}.t MODIFY v {changed}");
        await task.CatchUpAsync();
    }

    [Fact]
    public async Task A_vector_keeps_its_bytes_in_a_target_that_lacks_the_type()
    {
        const string Vector = "STRING_TO_VECTOR('[1.5, -2]')";
        await using Subtask task = await Subtask.OnAsync(
            servers["9"], servers.Target, $"CREATE TABLE t (id INT, v VECTOR(2)); INSERT INTO t VALUES (1, {Vector})");
        await task.CatchUpAsync();

        await task.WriteAsync($"ALTER TABLE t ADD w VECTOR(3); UPDATE t SET w = {Vector}");

        await task.AssertEqualAsync("SELECT HEX(v), HEX(w) FROM t");
    }

    [Fact]
    public async Task Cascades_are_moved_from_a_release_that_logs_them()
    {
        const string Child = "(id INT PRIMARY KEY, p INT, FOREIGN KEY (p) REFERENCES p (id) ON DELETE";
        await using Subtask task = await Subtask.OnAsync(servers["9"], servers.Target, $"""
            CREATE TABLE p (id INT PRIMARY KEY); CREATE TABLE a {Child} CASCADE);
            INSERT INTO p VALUES (1), (2); INSERT INTO a VALUES (1, 1), (2, 2)
            """);
        await task.CatchUpAsync();

        await task.WriteAsync($"CREATE TABLE b {Child} SET NULL); INSERT INTO b VALUES (3, 1); DELETE FROM p LIMIT 1");

        await task.AssertEqualAsync("SELECT * FROM a UNION ALL SELECT * FROM b ORDER BY id");
    }

    [Fact]
    public async Task Each_event_of_a_newer_replica_tells_whether_its_cascades_are_logged()
    {
        await using LocalServer primary = await TestServers.StartAsync();
        await using LocalServer replica = await TestServers.StartReleaseAsync("9", FeedServer.Full);
        await replica.ReplicateAsync(primary);
        await using Subtask task = await Subtask.OnAsync(replica, servers.Target, "DO 0");
        await primary.ExecuteAsync($"""
            CREATE DATABASE IF NOT EXISTS {task.Name}; USE {task.Name}; CREATE TABLE p (id INT PRIMARY KEY);
            CREATE TABLE c (id INT PRIMARY KEY, FOREIGN KEY (id) REFERENCES p (id) ON DELETE CASCADE);
            INSERT p VALUES (1), (2), (3); INSERT c VALUES (1), (2), (3)
            """);
        await replica.CatchUpAsync(primary);
        await task.CatchUpAsync();
        await using Rig feed = await Rig.StartAsync($"{Rig.Source(replica)}tables: [{task.Name}.c]");
        await feed.LiveAsync();

        await task.WriteAsync("DELETE FROM p WHERE id = 1");
        await primary.ExecuteAsync($"DELETE FROM {task.Name}.p WHERE id = 2");
        await replica.CatchUpAsync(primary);

        await task.AssertEqualAsync("SELECT * FROM c");
        Assert.Equal("AO-CAP-8119", (await feed.UntilAsync(view => view.State is FeedState.Failed)).Code);
        Assert.Equal(["2", "3"], feed.Consumer.Rows);

        // The target cannot repeat a cascade whose parent is not moved.
        await primary.ExecuteAsync($"""
            CREATE DATABASE outside; CREATE TABLE outside.p (id INT PRIMARY KEY); INSERT outside.p VALUES (1), (3);
            ALTER TABLE {task.Name}.c ADD FOREIGN KEY (id) REFERENCES outside.p (id) ON DELETE CASCADE;
            DELETE FROM outside.p
            """);
        await replica.CatchUpAsync(primary);
        await task.FailsAsync("AO-SRC-4617", "outside");
    }

    private static object?[] ValuesOf(Rig feed, ChangeKind kind) =>
    [
        .. from change in feed.Consumer.Changes
           where change.Kind == kind && change.Table.Name is "t"
           from at in Enumerable.Range(0, change.Table.Columns.Length)
           select change.Row![at],
    ];

    private async Task MoveAllAsync(string release)
    {
        LocalServer source = servers[release];
        await using Subtask task = await Subtask.OnAsync(source, servers.Target, $"""
            {CommonTypes.Create}; {Documents.Create}; {Timestamps.Create};
            CREATE TABLE logins (v VARCHAR(9), w CHAR(1) CHARSET utf8mb4) CHARSET latin1
            """);
        await CommonTypes.MoveAsync(task);
        await Documents.MoveAsync(task);
        await Timestamps.MoveAsync(task, release is "5.7" ? "" : ", explicit_defaults_for_timestamp = OFF");

        string tables = $"tables: [{task.Name}.t, {task.Name}.n, {task.Name}.m]";
        const string Accept = "accept: { '*.t': [inexact-values], '*.n': [truncates, unlogged-changes] }";
        await using Rig feed = await Rig.StartAsync($"{Rig.Source(source)}{tables}\n{Accept}");
        await feed.LiveAsync();

        await task.WriteAsync($"DELETE FROM t ORDER BY id; {Changes}");
        await task.KillAsync();
        await source.RestartAsync();
        await task.WriteAsync("UPDATE m SET balance = -7 WHERE id = 2");

        await task.AssertEqualAsync("SELECT * FROM m ORDER BY id");
        await task.AssertEqualAsync(Collations);
        await feed.UntilAsync(_ => feed.Consumer.Story.Contains("Update m 2,1999,-7,4000000001,ü"));
        Assert.Contains("Insert n 1,2020,-5,4000000000,a", feed.Consumer.Story);
        Assert.Equal(ValuesOf(feed, ChangeKind.Snapshot), ValuesOf(feed, ChangeKind.Delete));
        Assert.NotEmpty(ValuesOf(feed, ChangeKind.Delete));
    }
}
