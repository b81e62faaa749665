#if MYSQL
using ActorOrchestrator.ChangeCapture.Sources.MySql;
#endif
using ActorOrchestrator.ChangeCapture.Tests.Support;
#if MYSQL
using ActorOrchestrator.MySql.Positions;
#endif

namespace ActorOrchestrator.ChangeCapture.Tests.Sources;

/// <summary>Goal: a server needs no change for a feed. Method: one whose log has no names and, on MySQL, no GTIDs.
/// </summary>
public sealed class DefaultsContract(PlainServer fixture) : IClassFixture<PlainServer>
{
    private LocalServer Server => fixture.Server;

    [Fact]
    public async Task Each_row_has_the_names_signs_and_character_sets_of_its_time()
    {
        await Server.ExecuteAsync(
            "CREATE DATABASE d CHARSET cp1251; CREATE TABLE d.t (id INT PRIMARY KEY, a TINYINT UNSIGNED)");
        await using Rig rig = await Rig.StartAsync(
            $"{Rig.Source(Server)}tables: [d.*]\nsnapshot: none\n{Rig.AcceptMovedRows}");
        await rig.LiveAsync();
        await rig.PauseAsync();
        await Server.ExecuteAsync("""
            USE d; INSERT t VALUES (1, 200); ALTER TABLE t ADD e ENUM('x', 'y') FIRST; INSERT t VALUES ('y', 2, 201);
            CREATE TABLE _t_gho (id INT PRIMARY KEY, s VARCHAR(4)); RENAME TABLE t TO _t_del, _t_gho TO t;
            INSERT t VALUES (3, 'сова'); ALTER TABLE t CHANGE s z VARCHAR(4) CHARSET utf16; UPDATE t SET id = 4;
            CREATE DATABASE o; CREATE TABLE o.u (n BIGINT); RENAME TABLE o.u TO u;
            /*M! CREATE SEQUENCE q */ /*!80000 DO 1 */; DO /*M! NEXTVAL(q), */ 1; INSERT u VALUES (-5)
            """);
        await PlainServer.AlterAllAsync(Server, "d");

        await rig.Feeds.ResumeAsync(Rig.Feed);

        Assert.Equal(
            [
                "Insert t 1,200", "Insert t y,2,201", "Insert t 3,сова", "Delete t 3,сова", "Insert t 4,сова",
                "Insert u -5",
            ],
            await rig.StoryAsync(6));
        Assert.Equal("aaszzn", string.Concat(rig.Consumer.Changes.Select(one => one.Table.Columns[^1].Name)));
    }

    [Fact]
    public async Task A_statement_on_a_temporary_table_or_for_the_other_flavor_changes_no_names()
    {
        await Server.ExecuteAsync("CREATE DATABASE m; CREATE TABLE m.t (a INT, b INT); CREATE TABLE m.u LIKE m.t");
        await using Rig rig = await Rig.StartAsync($"{Rig.Source(Server)}tables: [m.*]");
        await rig.LiveAsync();

        await Server.ExecuteAsync("""
            USE m; ALTER TABLE u /*M! MODIFY b INT FIRST, */ COMMENT 'x'; INSERT u (a, b) VALUES (1, 2);
            SET binlog_format = STATEMENT; CREATE TEMPORARY TABLE t (a INT, b INT); ALTER TABLE t MODIFY b INT FIRST;
            DROP TEMPORARY TABLE t; SET binlog_format = ROW; INSERT t (a, b) VALUES (1, 2)
            """);

        await rig.StoryAsync(2);
        Assert.All(rig.Consumer.Changes, change => Assert.Equal(1L, change.After!["a"]));
    }

    [Fact]
    public async Task The_first_position_comes_with_the_definitions()
    {
        await Server.ExecuteAsync("CREATE DATABASE b; CREATE TABLE b.t (a INT)");
        var spec = FeedDefinition.Parse($"name: b\n{Rig.Source(Server)}tables: [b.*]\nsink: {{ type: memory }}")
            .Resolve(Environment.GetEnvironmentVariable);

        var first = await new ChangeCapture.Sources.SourceContext(spec, null!, TimeProvider.System) { ServerId = 9 }
            .Open()
            .BeginAsync(new(), default);

        Assert.NotNull(first.Definitions?[new("b", "t")]);
    }

    [Fact]
    public async Task A_snapshot_under_writers_ends_equal_and_an_idle_feed_outlives_a_purge()
    {
        const int Rows = 7_000;
        await Writers.FillAsync(Server, "w", Rows);
        await using Rig rig = await Rig.StartAsync(null);
        rig.Consumer.Before = _ => Task.Delay(30);
        await using (new Writers(Server, "w", Rows))
        {
            await rig.ApplyAsync($"{Rig.Source(Server)}tables: [w.t]\nstart: '{await Rig.PositionAsync(Server)}'");
            await rig.LiveAsync();
        }

        await Server.PurgeAsync();
        string file = (await Rig.PositionAsync(Server)).Split(':')[0];
        await rig.UntilAsync(feed => feed.Position!.StartsWith(file, StringComparison.Ordinal));
        await rig.PauseAsync();
        await Server.ExecuteAsync("INSERT w.t VALUES (-1, 0, 0)");
        await rig.Feeds.ResumeAsync(Rig.Feed);

        await rig.UntilAsync(_ => rig.Consumer.Changes[^1].Row![0] is -1L);
        Assert.Equal(await Writers.RowsAsync(Server, "w"), rig.Consumer.Rows);
    }

    [Fact]
    public async Task No_change_of_a_table_without_a_key_is_undone_by_its_snapshot()
    {
        const int Rows = 14_000;
        await Writers.FillAsync(Server, "k", Rows);
        await Server.ExecuteAsync(
            "ALTER TABLE k.t DROP PRIMARY KEY; CREATE TABLE k.z (id INT PRIMARY KEY); INSERT k.z VALUES (1)");
        await using Rig rig = await Rig.StartAsync(null);
        var deleted = new Lazy<Task>(() => Server.ExecuteAsync("DELETE FROM k.t WHERE a > 0"));
        rig.Consumer.Before = _ => deleted.Value;

        await rig.ApplyAsync($"{Rig.Source(Server)}tables: [k.*]");

        await rig.UntilAsync(feed => feed is { Snapshot: null, Changes: >= (2 * Rows) - 6 });
        Assert.Equal(
            [.. Enumerable.Repeat(ChangeKind.Snapshot, Rows), .. Enumerable.Repeat(ChangeKind.Delete, Rows - 7)],
            rig.Consumer.Changes.Where(one => one.Table.Name is "t").Select(one => one.Kind));
        Assert.Contains("Snapshot z 1", rig.Consumer.Story);
    }

#if MYSQL
    [Fact]
    public async Task A_transaction_that_is_logged_but_not_committed_does_not_count_as_visible()
    {
        await Server.ExecuteAsync("CREATE DATABASE v; CREATE TABLE v.t (id INT PRIMARY KEY)");
        using var session = await MySql.Sources.SqlSession.OpenAsync(
            new()
            {
                Host = Server.Host,
                Port = Server.Port,
                User = Server.User,
                Password = Server.Password,
                AllowPublicKeyRetrieval = true,
            },
            default);
        async Task<BinlogCheckpoint> EndAsync() => await LogPlaces.EndAsync(session, new(null, null), default);
        BinlogCheckpoint before = await EndAsync();
        Task insert = Server.ExecuteAsync(
            "SET GLOBAL binlog_group_commit_sync_delay = 1000000; INSERT v.t VALUES (1); "
            + "SET GLOBAL binlog_group_commit_sync_delay = 0");
        await RealTime.UntilAsync(async () => await EndAsync() != before, () => "Nothing is logged.");
        BinlogCheckpoint after = await EndAsync();

        bool isVisible = await LogPlaces.IsVisibleAsync(session, after, default);

        Assert.True(!isVisible || await session.ScalarAsync("SELECT id FROM v.t", default) is "1");
        await insert;
        Assert.True(await LogPlaces.IsVisibleAsync(session, after, default));
    }
#endif
}
