using ActorOrchestrator.ChangeCapture.Keys;
using ActorOrchestrator.ChangeCapture.Tests.Support;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;

namespace ActorOrchestrator.ChangeCapture.Tests.Sources;

/// <summary>Goal: a feed loses nothing in a deployment, and stops before what it cannot decode. Method: a
/// server without column names in its binlog.</summary>
[Trait(Tier.Name, Tier.Slow)]
public sealed class DeploymentContract(PlainServer fixture) : IClassFixture<PlainServer>
{
    private const string Gap = "AO-CAP-8119";

    private LocalServer Server => fixture.Server;

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public Task Rows_have_the_definition_of_their_time_also_in_a_replay(bool isDown) =>
        DdlSequences.RunAsync(Server, isDown);

    [Fact]
    public async Task A_table_that_joins_begins_at_its_snapshot()
    {
        await CreateAsync("j");
        await using Rig rig = await Rig.StartAsync($"{Rig.Source(Server)}tables: [j.t]");
        await rig.LiveAsync();
        await rig.PauseAsync();
        await Server.ExecuteAsync(
            "USE j; INSERT u VALUES (1, 2); ALTER TABLE u CHANGE b c INT; INSERT t VALUES (3, 4)");

        // The rule would fail the feed at the old row, which has no such column.
        await rig.ApplyAsync($"{Rig.Source(Server)}tables: [j.t, j.u]\nrules: [{{ table: j.u, where: c > 0 }}]");
        await rig.Feeds.ResumeAsync(Rig.Feed);
        await rig.StoryAsync(2);
        await Server.ExecuteAsync("DELETE FROM j.u");

        Assert.Equal(["Insert t 3,4", "Snapshot u 1,2", "Delete u 1,2"], await rig.StoryAsync(3));
    }

    [Fact]
    public async Task A_table_that_is_granted_after_the_deployment_loses_no_rows()
    {
        await CreateAsync("l");
        await Server.ExecuteAsync($"""
            CREATE USER late IDENTIFIED BY '{Server.Password}'; GRANT SELECT ON l.t TO late; INSERT l.u VALUES (1, 2);
            GRANT REPLICATION SLAVE, REPLICATION CLIENT ON *.* TO late; INSERT l.t VALUES (0, 0)
            """);
        string source = Rig.Source(Server).Replace($"user: {Server.User}", "user: late", StringComparison.Ordinal);
        await using Rig rig = await Rig.StartAsync($"{source}tables: [l.t]");
        await rig.LiveAsync();
        await rig.PauseAsync();
        await Server.ExecuteAsync("CREATE TABLE l.new (a INT); INSERT l.new VALUES (3)");
        await rig.ApplyAsync($"{source}tables: [l.t, l.u, l.n*]");
        await rig.Feeds.ResumeAsync(Rig.Feed);
        await rig.UntilAsync(feed => feed.Changes is 2 && feed.Notes.Any(note => note.Contains("l.u waits for")));

        // Other snapshots do not wait for it.
        await rig.Feeds.SnapshotAsync(Rig.Feed, ["l.t"]);
        await rig.StoryAsync(3);
        await Server.ExecuteAsync("GRANT SELECT ON l.u TO late");

        Assert.DoesNotContain((await rig.LiveAsync()).Notes, note => note.Contains("waits for"));

        // A grant that comes while the feed is looking for the table can repeat its snapshot.
        Assert.Equal(
            ["Insert new 3", "Snapshot t 0,0", "Snapshot u 1,2"],
            rig.Consumer.Story[1..].Distinct(StringComparer.Ordinal));
    }

    [Fact]
    public async Task Undecodable_rows_stop_the_feed_and_if_they_are_accepted_leave_no_gap_in_other_tables()
    {
        string feed = $"{Rig.Source(Server)}tables: [g.*]\nsnapshot: none\nstart: '{await CreateAsync("g")}'";
        await Server.ExecuteAsync("""
            USE g; BEGIN; INSERT t VALUES (1, 2); INSERT u VALUES (3, 4); COMMIT; DELETE FROM t;
            ALTER TABLE u MODIFY b INT FIRST; INSERT u VALUES (6, 5); ALTER TABLE t ADD c INT FIRST, ADD KEY (c)
            """);
        await using Rig rig = await Rig.StartAsync(null);
        Finding predicted = Assert.Single(await rig.CheckAsync(feed), finding => finding.Code is Gap);
        Assert.StartsWith("Changes of g.u cannot", predicted.Reason, StringComparison.Ordinal);

        await rig.ApplyAsync(feed);
        Assert.Equal(Gap, (await rig.UntilAsync(view => view.State is FeedState.Failed)).Code);
        Assert.Empty(rig.Consumer.Changes);

        // Without the table's former definition, the MODIFY may also have changed its key.
        await rig.ApplyAsync($"{feed}\naccept: {{ g.u: [unlogged-changes, truncates] }}");
        Assert.Equal(["Insert t 1,2", "Delete t 1,2", "Insert u 6,5"], await rig.StoryAsync(3));
    }

    [Fact]
    public async Task A_pending_snapshot_replaces_undecodable_inserts()
    {
        string start = await CreateAsync("p");
        await Server.ExecuteAsync("INSERT p.t VALUES (1, 2); ALTER TABLE p.t DROP b");

        await using Rig rig = await Rig.StartAsync($"{Rig.Source(Server)}tables: [p.t]\nstart: '{start}'");

        await rig.LiveAsync();
        Assert.Equal(["Snapshot t 1"], rig.Consumer.Story);
    }

    [Fact]
    public async Task An_outbox_gives_up_no_event_until_an_operator_asks()
    {
        await Server.ExecuteAsync("CREATE DATABASE o; CREATE TABLE o.t "
            + "(id INT PRIMARY KEY, aggregatetype TEXT, aggregateid TEXT, type TEXT, payload TEXT, x INT)");
        string start = await Rig.PositionAsync(Server);
        await Server.ExecuteAsync("INSERT o.t VALUES (1, 'a', 'b', 'c', '{}', 0); ALTER TABLE o.t DROP x");
        await using Receiver hook = await Receiver.StartAsync();
        await using Rig rig = await Rig.StartAsync(
            $"{Rig.Source(Server)}tables: [o.t]\nformat: outbox\nsnapshot: none\nstart: '{start}'\n"
            + $"sink: {{ type: http, url: '{hook.Url}' }}");

        FeedView failed = await rig.UntilAsync(feed => feed.State is FeedState.Failed);
        Assert.Contains($"--skip {start}`", failed.Reason, StringComparison.Ordinal);
        await rig.Feeds.ResumeAsync(Rig.Feed, FeedStart.Skipping(start));
        await Server.ExecuteAsync("INSERT o.t VALUES (2, 'a', 'b', 'c', '{}')");

        await rig.UntilAsync(feed => feed is { State: FeedState.Normal, Changes: 1 });
    }

    [Fact]
    public async Task A_forgotten_table_is_read_again_before_the_next_deployment()
    {
        await CreateAsync("f");
        await using Rig rig = await Rig.StartAsync(
            $"{Rig.Source(Server)}tables: [f.n]\nsnapshot: none\n{Rig.AcceptMovedRows}");
        await rig.LiveAsync();
        await Server.ExecuteAsync(
            "USE f; SET sql_log_bin = 0; CREATE TABLE h (a INT); SET sql_log_bin = 1; RENAME TABLE h TO n");
        await RealTime.UntilAsync(async () => await IsStoredAsync(rig, new("f", "n")), () => "It stays unknown.");
        await rig.PauseAsync();
        await Server.ExecuteAsync("INSERT f.n VALUES (1); DROP TABLE f.n");

        await rig.Feeds.ResumeAsync(Rig.Feed);

        Assert.Equal(["Insert n 1"], await rig.StoryAsync(1));
    }

    [Fact]
    public async Task A_member_with_an_emoji_is_asked_of_the_server_or_stops_the_feed()
    {
        await Server.ExecuteAsync("""
            CREATE DATABASE e CHARSET utf8mb4; USE e;
            CREATE TABLE t (m ENUM('up 👍', 'down 👎', 'why?', 'rare 🎉'), s SET('a', 'b 🐝', 'c 🐈'));
            INSERT t VALUES (1, 3)
            """);
        await using Rig rig = await Rig.StartAsync($"{Rig.Source(Server)}tables: [e.t]\nsnapshot: none");
        await rig.LiveAsync();
        await Server.ExecuteAsync("USE e; UPDATE t SET m = 2, s = 5; INSERT t VALUES (3, 0)");

        Assert.Equal(["Update t down 👎,a,c 🐈", "Insert t why?,"], await rig.StoryAsync(2));
        Assert.Equal("up 👍,a,b 🐝", Consumer.Text(rig.Consumer.Changes[0].Before!));
        await rig.PauseAsync();
        Assert.Empty((await rig.Feeds.GetAsync(Rig.Feed)).Notes);

        await Server.ExecuteAsync("USE e; INSERT t VALUES (4, 0); DELETE FROM t WHERE m = 4");
        await rig.Feeds.ResumeAsync(Rig.Feed);
        FeedView feed = await rig.UntilAsync(feed => feed.Changes is 4 || feed.State is FeedState.Failed);
        Assert.Equal(TestServers.IsMariaDb ? ["Insert t rare 🎉,", "Delete t rare 🎉,"] : [], rig.Consumer.Story[2..]);
        Assert.Equal(TestServers.IsMariaDb ? null : Gap, feed.Code);
    }

    private static async Task<bool> IsStoredAsync(Rig rig, MySql.Schemas.QualifiedName table)
    {
        var pages = await rig.Etcd.Kv.GetAsync(KeyRange.Prefix("/cdc/default/definitions/"));
        return pages.Kvs.Any(
            page => DefinitionPages.Read([StoredJson.Read<DefinitionPage>(page.Value.Span).Value!]).Knows(table));
    }

    /// <returns>The position after it.</returns>
    private async Task<string> CreateAsync(string database)
    {
        await Server.ExecuteAsync($"CREATE DATABASE {database}; USE {database}; "
            + "CREATE TABLE t (a INT PRIMARY KEY, b INT); CREATE TABLE u LIKE t");
        return await Rig.PositionAsync(Server);
    }
}
