using ActorOrchestrator.ChangeCapture.Tests.Support;
using MySqlConnector;

namespace ActorOrchestrator.ChangeCapture.Tests.Sources;

/// <summary>Goal: the consumer gets exactly what happened to the tables. Method: a capture in a host, on a real server.
/// </summary>
public sealed class LogContract(FeedServer fixture) : IClassFixture<FeedServer>
{
    private LocalServer Server => fixture.Server;

    [Fact]
    [Trait(Tier.Name, Tier.Slow)]
    public async Task A_snapshot_under_writers_ends_equal_never_goes_back_and_continues_after_pauses()
    {
        const int Rows = 21_000;
        await Writers.FillAsync(Server, "w", Rows);
        await using Rig rig = await Rig.StartAsync(null);
        rig.Consumer.Before = _ => Task.Delay(60);
        await using (new Writers(Server, "w", Rows))
        {
            await rig.ApplyAsync($"{Rig.Source(Server)}tables: [w.t]");
            for (int seen = 300; seen < Rows; seen += 7_000)
            {
                await rig.StoryAsync(seen);
                await rig.PauseAsync();
                await rig.Feeds.ResumeAsync(Rig.Feed);
            }

            await rig.LiveAsync();
        }

        await Server.ExecuteAsync("INSERT w.t VALUES (-1, 0, 0)");
        await rig.UntilAsync(_ => rig.Consumer.Changes[^1].Row![0] is -1L);
        Assert.Equal(await Writers.RowsAsync(Server, "w"), rig.Consumer.Rows);
        Assert.Equal(rig.Consumer.Changes.Select(one => one.Ts).Order(), rig.Consumer.Changes.Select(one => one.Ts));
        Assert.All(rig.Consumer.Changes.GroupBy(one => (one.Row![0], one.Row[1])), key =>
        {
            Assert.InRange(key.Count(one => one.Kind is ChangeKind.Snapshot), 0, 1);
            Assert.DoesNotContain(key.Skip(1), one => one.Kind is ChangeKind.Insert && one.After!.Get<int>("v") > 0);
            Assert.All(key.Zip(key.Skip(1)), pair => Assert.Equal(
                pair.First.After?["v"],
                    (pair.Second.Kind is ChangeKind.Snapshot ? pair.Second.After : pair.Second.Before)?["v"]));
        });
    }

    [Fact]
    public async Task Each_row_has_the_names_of_its_time_and_shadow_tables_are_left_out()
    {
        await using Rig rig = await StartAsync("d", $"ddl: true\n{Rig.AcceptMovedRows}");
        await rig.PauseAsync();
        await Server.ExecuteAsync("""
            USE d; INSERT t VALUES (1, 10); ALTER TABLE t RENAME COLUMN v TO w; UPDATE t SET id = 2;
            CREATE TABLE _t_gho (id INT PRIMARY KEY, x INT); INSERT _t_gho SELECT * FROM t;
            CREATE VIEW seen AS SELECT 1;
            RENAME TABLE t TO _t_del, _t_gho TO t; UPDATE t SET x = 11; CREATE TABLE u (n INT); INSERT u VALUES (5)
            """);

        await rig.Feeds.ResumeAsync(Rig.Feed);

        Assert.Equal(
            [
                "Insert t 1,10", "Ddl t ALTER TABLE t RENAME COLUMN v TO w", "Delete t 1,10", "Insert t 2,10",
                "Ddl t RENAME TABLE t TO _t_del, _t_gho TO t", "Update t 2,11", "Ddl u CREATE TABLE u (n INT)",
                    "Insert u 5",
            ],
            await rig.StoryAsync(8));
        Assert.Equal("vwwxn", string.Concat(rig.Consumer.Changes.Select(one => one.Row?.Table.Columns[^1].Name)));

        // The last thing in the log is a statement: a snapshot must still find its place.
        await Server.ExecuteAsync("ALTER TABLE d.t ADD y INT DEFAULT 3");
        await rig.StoryAsync(9);
        await rig.Feeds.SnapshotAsync(Rig.Feed, ["d.*"]);
        Assert.Equal(["Snapshot t 2,11,3", "Snapshot u 5"], (await rig.StoryAsync(11))[^2..]);
    }

    [Fact]
    public async Task An_added_table_is_sent_alone_and_a_locked_one_lets_changes_pass()
    {
        await Server.ExecuteAsync(
            "CREATE DATABASE more; CREATE TABLE more.m (id INT PRIMARY KEY); INSERT more.m VALUES (9)");
        await using Rig rig = await StartAsync("a");
        await Server.ExecuteAsync("INSERT a.t VALUES (1, 1)");
        await using (MySqlConnection holder = await Server.OpenAsync())
        {
            await new MySqlCommand("LOCK TABLES more.m WRITE", holder).ExecuteNonQueryAsync();
            await rig.ApplyAsync($"{Rig.Source(Server)}tables: [a.*, more.*]");
            await rig.UntilAsync(feed => feed.Code is "AO-CAP-8109");
            await Server.ExecuteAsync("INSERT a.t VALUES (2, 2)");
            await rig.StoryAsync(2);
        }

        await rig.LiveAsync();
        Assert.Equal(["Insert t 1,1", "Insert t 2,2", "Snapshot m 9"], rig.Consumer.Story);
    }

    [Fact]
    public async Task A_chunk_waits_for_the_log_and_leaves_it_the_rows_that_it_has_changed()
    {
        await using Rig rig = await StartAsync("c");
        await Server.ExecuteAsync("INSERT c.t VALUES (1, 0), (2, 0)");
        await rig.StoryAsync(2);
        await rig.PauseAsync();
        await Server.ExecuteAsync("UPDATE c.t SET v = 1 WHERE id = 1; UPDATE c.t SET v = 2 WHERE id = 1");

        await rig.Feeds.SnapshotAsync(Rig.Feed, ["c.t"]);
        await rig.Feeds.ResumeAsync(Rig.Feed);

        await rig.LiveAsync();
        Assert.Equal(["Update t 1,1", "Update t 1,2", "Snapshot t 2,0"], rig.Consumer.Story[2..]);
    }

    [Fact]
    public async Task Rows_that_were_rolled_back_are_not_sent()
    {
        await using Rig rig = await StartAsync("x");

        await Server.ExecuteAsync("USE x; XA START 'a'; INSERT t VALUES (1, 0); XA END 'a'; XA PREPARE 'a'");
        await rig.UntilAsync(feed => feed.Code is "AO-CAP-8109");
        await Server.ExecuteAsync("""
            USE x; XA ROLLBACK 'a'; XA START 'b'; INSERT t VALUES (2, 0); XA END 'b'; XA PREPARE 'b'; XA COMMIT 'b';
            BEGIN; INSERT t VALUES (3, 0); SAVEPOINT s; INSERT t VALUES (4, 0); ROLLBACK TO s; COMMIT
            """);

        Assert.Equal(["Insert t 2,0", "Insert t 3,0"], await rig.StoryAsync(2));
    }

    [Theory]
    [InlineData("s", "binlog_format = STATEMENT", "AO-CAP-8108")]
    [InlineData("i", "binlog_row_image = MINIMAL", "AO-CAP-8105")]
    public async Task A_change_that_the_log_does_not_spell_out_fails_the_feed_and_a_snapshot_heals_it(
        string schema, string setting, string code)
    {
        await using Rig rig = await StartAsync(schema);
        await Server.ExecuteAsync($"USE {schema}; INSERT t VALUES (1, 1); SET {setting}; UPDATE t SET v = 2");

        Assert.Equal(code, (await rig.UntilAsync(feed => feed.State is FeedState.Failed)).Code);

        await rig.Feeds.ResumeAsync(Rig.Feed, FeedStart.Snapshot);
        await rig.LiveAsync();
        Assert.Equal(["1,2"], rig.Consumer.Rows);
    }

    [Fact]
    public async Task A_replay_from_an_earlier_position_sends_the_changes_again_with_a_higher_ts()
    {
        await using Rig rig = await StartAsync("r");
        string position = (await rig.LiveAsync()).Position!;
        await Server.ExecuteAsync("INSERT r.t VALUES (1, 1)");
        await rig.StoryAsync(1);

        await rig.Feeds.ResumeAsync(Rig.Feed, FeedStart.After(position));

        Assert.Equal(["Insert t 1,1", "Insert t 1,1"], await rig.StoryAsync(2));
        Assert.True(rig.Consumer.Changes[1].Ts > rig.Consumer.Changes[0].Ts);
    }

    private async Task<Rig> StartAsync(string schema, string more = "")
    {
        await Server.ExecuteAsync($"CREATE DATABASE {schema}; CREATE TABLE {schema}.t (id INT PRIMARY KEY, v INT)");
        Rig rig = await Rig.StartAsync($"{Rig.Source(Server)}tables: [{schema}.*]\n{more}");
        await rig.LiveAsync();
        return rig;
    }
}
