using ActorOrchestrator.ChangeCapture.Tests.Support;
using Xunit.Abstractions;

namespace ActorOrchestrator.ChangeCapture.Tests.Sources;

/// <summary>Goal: a feed never continues past a gap that its file does not accept. Method: each kind of gap on a
/// server with its defaults, and random histories.</summary>
[Trait(Tier.Name, Tier.Slow)]
public sealed class GapContract(PlainServer fixture, ITestOutputHelper output) : IClassFixture<PlainServer>
{
    private const string Key = "CONSTRAINT k FOREIGN KEY (p) REFERENCES p (id) ON DELETE CASCADE";

    private LocalServer Server => fixture.Server;

    [Fact]
    public Task A_healthy_feed_has_sent_the_rows_of_a_random_history_except_for_what_it_accepts() =>
        Seeds.ForEachAsync(2, async seed => output.WriteLine(await GapHistory.RunAsync(Server, seed)));

    [Fact]
    public async Task The_check_refuses_a_cascade_with_its_remedies_and_passes_with_the_line_that_it_prints()
    {
        string feed = await CreateAsync("refused", $"ALTER TABLE c ADD {Key}");
        await using Rig rig = await Rig.StartAsync(null);

        Finding refusal = Assert.Single(await rig.CheckAsync(feed), finding => !finding.IsWarning);

        Assert.Matches("MySQL 9.6.*ClientCascade.*accept: { refused.c: .cascades. }$", refusal.Reason);
        Assert.DoesNotContain(await rig.CheckAsync(feed + LineOf(refusal.Reason)), finding => !finding.IsWarning);
    }

    [Fact]
    public async Task The_check_of_a_connector_prints_the_line_for_the_truncates_that_the_connector_skips()
    {
        await CreateAsync("imported", "DO 0");
        string feed = $"{Rig.Source(Server)}debezium: {{ topic.prefix: p, database.include.list: imported }}\n";
        await using Rig rig = await Rig.StartAsync(null);

        Finding warning = Assert.Single(await rig.CheckAsync(feed), finding => finding.Code is "AO-CAP-8119");

        Assert.Equal((true, "accept: { imported.*: [truncates] }"), (warning.IsWarning, LineOf(warning.Reason)));
        Assert.DoesNotContain(await rig.CheckAsync(feed + LineOf(warning.Reason)), one => one.Code is "AO-CAP-8119");
    }

    [Fact]
    public async Task A_cascade_that_came_and_went_while_the_feed_was_down_stops_it_until_it_is_accepted()
    {
        string feed = await CreateAsync("brief", "DO 0");
        await using Rig rig = await Rig.StartAsync(feed);
        await rig.LiveAsync();
        await rig.PauseAsync();
        await Server.ExecuteAsync($"""
            USE brief; INSERT p VALUES (2); ALTER TABLE c ADD {Key}; DELETE FROM p WHERE id = 1;
            ALTER TABLE c DROP FOREIGN KEY k
            """);

        await rig.Feeds.ResumeAsync(Rig.Feed);
        string reason = await StopAsync(rig);
        Assert.Equal(["Insert p 2"], rig.Consumer.Story[2..]);
        await rig.ApplyAsync(feed + LineOf(reason));
        await rig.Feeds.ResumeAsync(Rig.Feed);

        Assert.Equal(["Insert p 2", "Delete p 1"], (await rig.StoryAsync(4))[2..]);
    }

    [Fact]
    public async Task An_alter_reveals_an_unlogged_cascade_before_the_next_row_of_any_table()
    {
        await CreateAsync("hidden", "DO 0");
        await CreateAsync("beside", "DO 0");
        await using Rig rig = await Rig.StartAsync($"{Rig.Source(Server)}tables: [hidden.*, beside.*]");
        await rig.LiveAsync();

        await Server.ExecuteAsync($"""
            USE hidden; SET sql_log_bin = 0; ALTER TABLE c ADD {Key}; SET sql_log_bin = 1;
            ALTER TABLE beside.c ADD n INT; ALTER TABLE p ADD n INT; ALTER TABLE c ADD n INT; DELETE FROM p
            """);

        Assert.Contains("hidden.c", await StopAsync(rig), StringComparison.Ordinal);
        Assert.DoesNotContain(rig.Consumer.Changes, change => change.Kind is ChangeKind.Delete);
    }

    [Fact]
    public async Task Dropping_a_key_that_has_stopped_a_feed_does_not_hide_what_it_has_deleted()
    {
        string feed = await CreateAsync("older", $"ALTER TABLE c ADD {Key}");
        await using Rig rig = await Rig.StartAsync($"{feed}accept: {{ older.c: [cascades] }}");
        await rig.LiveAsync();

        // This is how a feed of an earlier release meets the key.
        await rig.ApplyAsync(feed);
        await StopAsync(rig);
        await Server.ExecuteAsync("USE older; DELETE FROM p; ALTER TABLE c DROP FOREIGN KEY k");
        await rig.Feeds.ResumeAsync(Rig.Feed);

        Assert.Contains("empty all of the feed's tables", await StopAsync(rig), StringComparison.Ordinal);
        await rig.Feeds.ResumeAsync(Rig.Feed, FeedStart.Snapshot);
        await rig.LiveAsync();
    }

    [Fact]
    public async Task A_restart_with_a_snapshot_begins_with_a_truncate_of_each_table_whose_deletes_are_missed()
    {
        string feed = await CreateAsync("again", "INSERT p VALUES (2); CREATE TABLE archive LIKE p");
        await using Rig rig =
            await Rig.StartAsync($"{feed}truncate: true\nrules: [{{ table: again.archive, operations: [insert] }}]");
        await rig.LiveAsync();
        await rig.PauseAsync();
        await Server.ExecuteAsync("DELETE FROM again.p WHERE id = 2");

        await rig.Feeds.ResumeAsync(Rig.Feed, FeedStart.Snapshot);
        await rig.LiveAsync();
        await rig.PauseAsync();
        await rig.Feeds.ResumeAsync(Rig.Feed);
        await Server.ExecuteAsync("INSERT again.p VALUES (3)");

        await rig.UntilAsync(_ => rig.Consumer.Story[^1] is "Insert p 3");
        Assert.Equal(
            ["Truncate c ", "Truncate p ", "Snapshot c 1,1", "Snapshot p 1", "Insert p 3"], rig.Consumer.Story[3..]);
        Change[] sent = rig.Consumer.Changes;
        Assert.True(sent[2].Ts < sent[3].Ts && sent[4].Ts < sent[5].Ts);
    }

    [Fact]
    public async Task A_restart_with_a_snapshot_truncates_a_table_that_was_dropped_in_the_skipped_binlog()
    {
        await using Rig rig = await Rig.StartAsync($"{await CreateAsync("gone", "DO 0")}truncate: true");
        await rig.LiveAsync();
        await rig.PauseAsync();
        await Server.ExecuteAsync("DROP TABLE gone.c");

        await rig.Feeds.ResumeAsync(Rig.Feed, FeedStart.Snapshot);
        await rig.LiveAsync();

        Assert.Equal(["Truncate c ", "Truncate p ", "Snapshot p 1"], rig.Consumer.Story[2..]);
    }

    [Fact]
    public async Task A_sink_that_has_lost_its_messages_stops_an_idle_feed_until_a_snapshot_is_requested()
    {
        var consumer = new Consumer();
        SinkContext? sink = null;
        await using Rig rig = await Rig.StartAsync(
            $"{await CreateAsync("lost", "DO 0")}sink: {{ type: losing }}",
            capture => capture.AddSink("losing", (_, context) =>
            {
                sink = context;
                return consumer;
            }));
        await rig.LiveAsync();

        sink!.Lost("The topic is gone.");
        FeedView failed = await rig.UntilAsync(feed => feed.State is FeedState.Failed);
        Assert.Equal(("AO-CAP-8207", "The topic is gone."), (failed.Code, failed.Reason));
        await Server.ExecuteAsync("INSERT lost.c VALUES (2, 1)");
        await rig.Feeds.ResumeAsync(Rig.Feed);
        failed = await rig.UntilAsync(feed => feed.State is FeedState.Failed or FeedState.Normal);
        Assert.Equal("AO-CAP-8207", failed.Code);

        await rig.Feeds.SnapshotAsync(Rig.Feed, ["lost.p"]);
        await rig.Feeds.ResumeAsync(Rig.Feed);
        await rig.UntilAsync(feed => feed.Changes is 4);
        Assert.Equal(["Insert c 2,1", "Snapshot p 1"], consumer.Story[2..].Order(StringComparer.Ordinal));
    }

    [Theory]
    [InlineData("--binlog-row-metadata=MINIMAL")]
    [InlineData(FeedServer.Full)]
    public async Task Views_scratch_tables_and_wider_keys_pass_and_a_converted_key_stops_the_feed(string flag)
    {
        await using LocalServer server = await TestServers.StartAsync(flag);
        await server.ExecuteAsync("""
            CREATE DATABASE d; USE d; CREATE TABLE t (id VARCHAR(9) PRIMARY KEY); CREATE VIEW v AS SELECT 1;
            CREATE TABLE s (id INT PRIMARY KEY AUTO_INCREMENT)
            """);
        await using Rig rig = await Rig.StartAsync($"{Rig.Source(server)}tables: [d.*]");
        await rig.LiveAsync();

        await server.ExecuteAsync("""
            USE d; CREATE VIEW n AS SELECT 2; RENAME TABLE v TO o, n TO v; CREATE TABLE tmp (id INT); DROP TABLE tmp;
            ALTER TABLE t MODIFY id VARCHAR(20); ALTER TABLE s MODIFY id BIGINT NOT NULL AUTO_INCREMENT;
            INSERT t VALUES ('007'); ALTER TABLE t MODIFY id INT; INSERT s VALUES (1)
            """);

        FeedView feed = await rig.UntilAsync(view => view.State is FeedState.Failed || rig.Consumer.Story.Length > 1);
        Assert.EndsWith("accept: { d.t: [truncates] }", feed.Reason, StringComparison.Ordinal);
        Assert.Equal(["Insert t 007"], rig.Consumer.Story);
    }

    [Fact]
    public async Task A_zero_date_stops_the_feed_after_the_changes_before_it()
    {
        string feed = await CreateAsync("zero", "ALTER TABLE p ADD day DATE");
        await using Rig rig = await Rig.StartAsync(feed);
        await rig.LiveAsync();

        await Server.ExecuteAsync("SET sql_mode = ''; INSERT zero.c VALUES (2, 1); INSERT zero.p VALUES (2, 0)");

        Assert.Matches("^zero.p.day has a zero .* zero.p: .inexact-values. }$", await StopAsync(rig));
        Assert.Equal(["Insert c 2,1"], rig.Consumer.Story[2..]);
    }

#if MYSQL
    [Fact]
    public async Task A_feed_without_gtids_names_the_position_at_which_a_renamed_binlog_continues()
    {
        string[] flags = ["--gtid-mode=OFF", "--log-bin-index=both.index"];
        await using LocalServer server = await TestServers.StartAsync([.. flags, "--log-bin=first"]);
        await server.ExecuteAsync("CREATE DATABASE b; CREATE TABLE b.t (id INT PRIMARY KEY); FLUSH BINARY LOGS");
        await using Rig rig = await Rig.StartAsync($"{Rig.Source(server)}tables: [b.t]");
        await rig.LiveAsync();
        await rig.PauseAsync();
        await server.ExecuteAsync("INSERT b.t VALUES (1)");
        await server.RestartAsync([.. flags, "--log-bin=second"]);
        await server.ExecuteAsync("INSERT b.t VALUES (2)");

        await rig.Feeds.ResumeAsync(Rig.Feed);
        FeedView failed = await rig.UntilAsync(view => view.State is FeedState.Failed);
        Assert.EndsWith("--from second.000001:4.", failed.Reason, StringComparison.Ordinal);
        await rig.Feeds.ResumeAsync(Rig.Feed, FeedStart.After("second.000001:4"));

        Assert.Equal(["Insert t 1", "Insert t 2"], await rig.StoryAsync(2));
        await rig.PauseAsync();
        await rig.Feeds.ResumeAsync(Rig.Feed);
        await rig.LiveAsync();
    }
#endif

    private static string LineOf(string reason) => reason[reason.IndexOf("accept: {", StringComparison.Ordinal)..];

    private static async Task<string> StopAsync(Rig rig)
    {
        FeedView feed = await rig.UntilAsync(view => view.State is FeedState.Failed);
        Assert.Equal("AO-CAP-8119", feed.Code);
        return feed.Reason!;
    }

    /// <returns>The file of a feed of that database.</returns>
    private async Task<string> CreateAsync(string database, string more)
    {
        await Server.ExecuteAsync($"""
            CREATE DATABASE {database}; USE {database}; CREATE TABLE p (id INT PRIMARY KEY);
            CREATE TABLE c (id INT PRIMARY KEY, p INT); INSERT p VALUES (1); INSERT c VALUES (1, 1); {more}
            """);
        return $"{Rig.Source(Server)}tables: [{database}.*]\n";
    }
}
