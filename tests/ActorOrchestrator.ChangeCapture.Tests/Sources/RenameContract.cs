using ActorOrchestrator.ChangeCapture.Tests.Support;

namespace ActorOrchestrator.ChangeCapture.Tests.Sources;

/// <summary>Goal: renames, copies and moved rows are answered as the servers really log them. Method: a capture in a
/// host, on a real server.</summary>
[Trait(Tier.Name, Tier.Slow)]
public class RenameContract(FeedServer fixture) : IClassFixture<FeedServer>
{
    private protected LocalServer Server => fixture.Server;

    [Fact]
    public async Task No_value_leaves_in_clear_after_a_rename_in_a_pause_or_a_copy_and_none_is_lost()
    {
        await Server.ExecuteAsync("CREATE DATABASE m; CREATE TABLE m.a (id INT PRIMARY KEY, phone TEXT)");
        string File(params string[] tables) => $"{Rig.Source(Server)}tables: [m.*]\n{Rig.AcceptMovedRows}\ncolumns: "
            + $"[{string.Join(',', tables.Select(table => $"{{ table: m.{table}, mask: [phone] }}"))}]";
        await using Rig rig = await Rig.StartAsync(File("a"));
        await rig.LiveAsync();
        await rig.PauseAsync();
        await Server.ExecuteAsync("""
            USE m; INSERT a VALUES (1, 'secret'); RENAME TABLE a TO b; INSERT b VALUES (2, 'secret');
            CREATE TABLE c (PRIMARY KEY (id)) SELECT * FROM b WHERE id = 1
            """);

        await rig.ApplyAsync(File("b"));
        await ResumeAsync(rig);
        await FailureAsync(rig, "m.a would send phone unmasked: the rule for m.a was removed");
        await rig.ApplyAsync(File("a", "b"));
        await FailureAsync(rig, "m.c would send phone unmasked");
        await rig.ApplyAsync(File("b", "c"));
        await rig.LiveAsync();

        // A rule whose column exists ends at once.
        await rig.PauseAsync();
        await Server.ExecuteAsync("INSERT m.c VALUES (3, 'open')");
        await rig.ApplyAsync(File("b"));
        await ResumeAsync(rig);

        Assert.Equal(
            [
                "Insert a 1,****", "Insert b 2,****", "Insert c 1,****", "Snapshot b 1,****", "Snapshot b 2,****",
                "Insert c 3,open",
            ],
            await rig.StoryAsync(6));
    }

    [Fact]
    public async Task A_position_behind_a_rename_is_refused()
    {
        await Server.ExecuteAsync("CREATE DATABASE g; CREATE TABLE g.a (id INT PRIMARY KEY, phone TEXT)");
        await using Rig rig =
            await Rig.StartAsync($"{Rig.Source(Server)}tables: [g.*]\ncolumns: [{{ table: g.a, drop: [phone] }}]");
        await rig.LiveAsync();
        await rig.PauseAsync();
        await Server.ExecuteAsync("RENAME TABLE g.a TO g.b");
        string? end =
            await Server.ScalarAsync($"SELECT @@{(TestServers.IsMariaDb ? "gtid_binlog_pos" : "gtid_executed")}");

        await rig.Feeds.ResumeAsync(Rig.Feed, FeedStart.After(end!));

        await FailureAsync(rig, "The feed may have skipped a rename.");
    }

    [Theory]
    [InlineData("w1", "ALTER TABLE a CHANGE phone city TEXT, CHANGE city phone TEXT", true)]
    [InlineData("w2", "ALTER TABLE a CHANGE phone city TEXT, CHANGE city phone TEXT", false)]
    [InlineData("w3", "ALTER TABLE a DROP city; ALTER TABLE a CHANGE phone city TEXT, ADD phone TEXT", true)]
    public async Task A_protected_column_that_takes_a_known_name_in_a_gap_is_not_sent(
        string db, string ddl, bool isSnapshot)
    {
        await Server.ExecuteAsync(
            $"CREATE DATABASE {db}; CREATE TABLE {db}.a (id INT PRIMARY KEY, city TEXT, phone TEXT)");
        await using Rig rig = await Rig.StartAsync(
            $"{Rig.Source(Server)}tables: [{db}.*]\ncolumns: [{{ table: {db}.a, mask: [phone] }}]");
        await rig.LiveAsync();
        await rig.PauseAsync();
        await Server.ExecuteAsync($"USE {db}; {ddl}");
        FeedStart start = isSnapshot ? FeedStart.Snapshot : FeedStart.After(await Rig.PositionAsync(Server));
        await Server.ExecuteAsync($"INSERT {db}.a SET id = 1, city = 'secret'");

        await rig.Feeds.ResumeAsync(Rig.Feed, start);

        FeedView feed = await rig.UntilAsync(feed => feed.State is FeedState.Failed || rig.Consumer.Rows is not []);
        Assert.StartsWith($"{db}.a would send city unmasked", feed.Reason, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("p1", true)]
    [InlineData("p2", false)]
    public async Task After_a_purged_binlog_nothing_is_sent_until_an_operator_has_checked_the_rules(
        string db, bool hasSwapped)
    {
        await Server.ExecuteAsync(
            $"CREATE DATABASE {db}; CREATE TABLE {db}.a (id INT PRIMARY KEY, city TEXT, phone TEXT)");
        string File(string masked) =>
            $"{Rig.Source(Server)}tables: [{db}.*]\ncolumns: [{{ table: {db}.a, mask: [{masked}] }}]";
        await using Rig rig = await Rig.StartAsync(File("phone"));
        await rig.LiveAsync();
        await rig.PauseAsync();
        string swap = hasSwapped ? "; ALTER TABLE a CHANGE phone city TEXT, CHANGE city phone TEXT" : "";
        await Server.ExecuteAsync($"USE {db}; INSERT a VALUES (1, 'Oslo', 'secret'){swap}");
        await Server.PurgeAsync();

        await rig.Feeds.ResumeAsync(Rig.Feed, FeedStart.Snapshot);

        FeedView feed = await rig.UntilAsync(feed => feed.State is FeedState.Failed || rig.Consumer.Rows is not []);
        Assert.Equal(("AO-CAP-8120", true), (feed.Code, rig.Consumer.Rows is []));
        await (hasSwapped ? rig.ApplyAsync(File("city")) : rig.Feeds.ResumeAsync(Rig.Feed));
        Assert.Equal(["Snapshot a 1,Oslo,****"], await rig.StoryAsync(1));
    }

    [Fact]
    public async Task What_may_have_been_renamed_in_a_gap_of_the_log_is_not_sent_until_a_rule_names_it()
    {
        await Server.ExecuteAsync("CREATE DATABASE n; CREATE TABLE n.a (id INT PRIMARY KEY, phone TEXT, city TEXT)");
        string File(string rules) => $"{Rig.Source(Server)}tables: [n.*]\ncolumns: [{rules}]";
        await using Rig rig = await Rig.StartAsync(File("{ table: n.a, mask: [phone] }"));
        await rig.LiveAsync();
        await rig.PauseAsync();
        await Server.ExecuteAsync("""
            USE n; CREATE TABLE x LIKE a; INSERT a VALUES (2, 'secret', 'Oslo'); RENAME TABLE a TO b, x TO a;
            INSERT a VALUES (1, 'secret', 'Rome'); ALTER TABLE a CHANGE phone former TEXT, ADD phone TEXT
            """);

        await rig.Feeds.ResumeAsync(Rig.Feed, FeedStart.Snapshot);

        await FailureAsync(rig, "n.a would send former unmasked");
        await rig.ApplyAsync(File("{ table: n.a, mask: [phone, former] }"));
        await FailureAsync(rig, "n.b would send phone unmasked");
        await rig.ApplyAsync(File("{ table: n.a, mask: [phone, former] }, { table: n.b, drop: [phone] }"));
        Assert.Equal(["Snapshot a 1,****,Rome,", "Snapshot b 2,Oslo"], await rig.StoryAsync(2));
    }

    [Fact]
    public async Task A_truncate_is_sent_alone_and_rows_that_come_by_a_statement_get_a_snapshot()
    {
        await Server.ExecuteAsync("""
            CREATE DATABASE p; CREATE DATABASE etl; USE p; CREATE TABLE etl.x (id INT PRIMARY KEY);
            CREATE TABLE t (id INT PRIMARY KEY) PARTITION BY RANGE (id) (PARTITION p0 VALUES LESS THAN (9))
            """);
        await using Rig rig = await Rig.StartAsync($"{Rig.Source(Server)}tables: [p.*]\ntruncate: true");
        List<int> batches = [];
        rig.Consumer.Before = batch =>
        {
            batches.AddRange(batch.ToArray().Where(one => one.Row is null).Select(_ => batch.Length));
            return Task.Delay(100);
        };
        await rig.LiveAsync();
        await rig.PauseAsync();
        await Server.ExecuteAsync("""
            USE p; INSERT t VALUES (1); INSERT t VALUES (2); TRUNCATE t; INSERT t VALUES (3); INSERT etl.x VALUES (4);
            ALTER TABLE t EXCHANGE PARTITION p0 WITH TABLE etl.x; ALTER TABLE etl.x RENAME u
            """);

        await ResumeAsync(rig);

        Assert.Equal(
            ["Insert t 1", "Insert t 2", "Truncate t ", "Insert t 3", "Truncate t ", "Snapshot t 4", "Snapshot u 3"],
            await rig.StoryAsync(7));
        Assert.Equal([1, 1], batches);
    }

    [Fact]
    public async Task What_precedes_a_failure_is_sent_and_the_advised_skip_continues_behind_it()
    {
        await Server.ExecuteAsync("CREATE DATABASE s; CREATE TABLE s.t (id INT PRIMARY KEY)");
        await using Rig rig = await Rig.StartAsync($"{Rig.Source(Server)}tables: [s.*]");
        rig.Consumer.Before = _ => Task.Delay(100);
        await rig.LiveAsync();
        await rig.PauseAsync();
        await Server.ExecuteAsync("""
            USE s; INSERT t VALUES (1); INSERT t VALUES (2); SET binlog_format = STATEMENT; INSERT t VALUES (3);
            SET binlog_format = ROW; INSERT t VALUES (4)
            """);
        await ResumeAsync(rig);
        string reason = await FailureAsync(rig, "The change before");
        Assert.Equal(["1", "2"], rig.Consumer.Rows);

        await rig.Feeds.ResumeAsync(Rig.Feed, FeedStart.Skipping(reason.Split("--skip ")[1].TrimEnd('`', '.')));

        Assert.Equal(["Insert t 1", "Insert t 2", "Insert t 4"], await rig.StoryAsync(3));
        await rig.UntilAsync(feed => feed.Notes.Any(note => note.StartsWith("AO-CAP-8124", StringComparison.Ordinal)));
    }

    private protected virtual Task ResumeAsync(Rig rig) => rig.Feeds.ResumeAsync(Rig.Feed);

    private static async Task<string> FailureAsync(Rig rig, string start)
    {
        string reason = (await rig.UntilAsync(feed => feed.State is FeedState.Failed)).Reason!;
        Assert.StartsWith(start, reason, StringComparison.Ordinal);
        return reason;
    }
}
