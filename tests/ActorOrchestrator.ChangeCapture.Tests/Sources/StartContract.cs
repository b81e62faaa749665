using System.Globalization;
using ActorOrchestrator.ChangeCapture.Tests.Support;

namespace ActorOrchestrator.ChangeCapture.Tests.Sources;

/// <summary>Goal: a feed starts exactly where it is told to, or refuses and loses nothing. Method: a real server.
/// </summary>
[Trait(Tier.Name, Tier.Slow)]
public sealed class StartContract(ServerFixture fixture) : IClassFixture<ServerFixture>
{
    private LocalServer Server => fixture.Server;

    [Fact]
    public async Task A_start_and_a_replay_at_a_time_have_the_transactions_that_began_earlier_and_committed_later()
    {
        string feed = await CreateAsync("t");
        await Server.ExecuteAsync("FLUSH BINARY LOGS; INSERT t.t VALUES (1)");
        string?[] times = (await Server.QueryAsync("""
            BEGIN; INSERT t.t VALUES (2); DO SLEEP(2); SET @time = UTC_TIMESTAMP(6) + INTERVAL 2 HOUR; COMMIT;
            FLUSH BINARY LOGS; XA START 'x'; INSERT t.t VALUES (3); XA END 'x'; XA PREPARE 'x';
            DO SLEEP(2); SET @later = UTC_TIMESTAMP(6); XA COMMIT 'x'; FLUSH BINARY LOGS; INSERT t.t VALUES (4);
            SELECT CAST(@time AS CHAR), CAST(@later AS CHAR)
            """))[0];

        await using Rig rig = await Rig.StartAsync($"{feed}start: {times[0]}+02:00");
        await rig.UntilAsync(_ => rig.Consumer.Story is [.., "Insert t 4"]);
        await rig.Feeds.ResumeAsync(
            Rig.Feed, FeedStart.At(DateTimeOffset.Parse($"{times[1]}Z", CultureInfo.InvariantCulture)));
        FeedView view = await rig.UntilAsync(one => one.Changes >= 5);

        Assert.Equal([2L, 3L, 4L, 3L, 4L], rig.Consumer.Changes.Select(one => one.Row![0]));
        Assert.EndsWith($"={await GtidsAsync()}", view.Position, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_refused_resume_keeps_the_checkpoint_and_a_start_that_was_passed_is_not_checked()
    {
        string feed = $"{await CreateAsync("r")}start: '{await Rig.PositionAsync(Server)}'";
        await using Rig rig = await Rig.StartAsync(feed);
        await Server.ExecuteAsync("INSERT r.t VALUES (1)");
        await rig.StoryAsync(1);

        await rig.Feeds.ResumeAsync(Rig.Feed, FeedStart.After("2999-01-01T00:00Z"));
        FeedView failed = await rig.UntilAsync(one => one.State is FeedState.Failed);
        await Server.ExecuteAsync("INSERT r.t VALUES (2)");
        await rig.Feeds.ResumeAsync(Rig.Feed);

        Assert.Contains("in the future", failed.Reason, StringComparison.Ordinal);
        Assert.Equal(["Insert t 1", "Insert t 2"], await rig.StoryAsync(2));
        await Server.PurgeAsync();
        Assert.Equal("", await ErrorsAsync(rig, feed));
        await rig.Feeds.RemoveAsync(Rig.Feed);
        Assert.Contains("has purged", await ErrorsAsync(rig, feed), StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_check_refuses_a_start_that_is_not_in_this_binlog_and_accepts_each_kind_of_offset()
    {
        await CreateAsync("p");
        string? purged = await GtidsAsync();
        string feed = await CreateAsync("c");
        await Server.PurgeAsync();
        (string? gtids, string[] at) = (await GtidsAsync(), (await Rig.PositionAsync(Server)).Split(':'));

        // Like a transaction that this server has replicated from the server 77.
        await Server.ExecuteAsync("SET GLOBAL server_id = 77");
        await Server.ExecuteAsync("SET /*M! server_id = 77, */ @a = 1; INSERT c.t VALUES (1)");
        await Server.ExecuteAsync("SET GLOBAL server_id = 78");
        IReadOnlyList<string?[]> events = await Server.QueryAsync($"SHOW BINLOG EVENTS IN '{at[0]}' FROM {at[1]}");
        string? begin = events.Last(one => one[5]!.StartsWith("BEGIN", StringComparison.Ordinal))[1];
        (string? inside, string? end) = (events[^2][1], events[^1][4]);
        string? now = await Server.ScalarAsync("SELECT UNIX_TIMESTAMP()");
        string Offset(string? position, string more) => $"{{ file: {at[0]}, pos: {position}, {more} }}";
        await using Rig rig = await Rig.StartAsync(null);

        foreach ((string? start, string error) in ((string?, string)[])
            [
                (gtids, "^$"), ($"{at[0]}:4", "^$"), ($"{at[0]}:{end}", "^$"),
                (Offset(begin, $"row: 1, server_id: 77, ts_sec: {now}"), "^$"),
                (Offset(end, "server_id: 77, ts_sec: 5"), "^$"), (Offset(end, "server_id: 78, ts_sec: 5"), "^$"),
                (Offset(end, "ts_sec: 5"), "^$"),
                (Offset(inside, $"gtids: '{gtids}', row: 1, server_id: 77, ts_sec: {now}"), "^$"),
                (Offset(begin, $"row: 1, server_id: 9, ts_sec: {now}"), "its server_id is 9"),
                (Offset(end, "server_id: 9"), "its server_id is 9"),
                (Offset(begin, "row: 1, server_id: 77, ts_sec: 5"), "its ts_sec is 5"),
                (Offset(begin, $"gtids: '{gtids}', row: 1, ts_sec: 5"), TestServers.IsMariaDb ? "its ts_sec" : "^$"),
                (Offset(inside, "server_id: 77"), "boundary"), ($"{at[0]}:{inside}", "boundary"),
                ($"{at[0]}:5", "boundary"), ($"{at[0]}:{end}0", "beyond the end"), ("other.999999:4", "no such binlog"),
                (purged, "has purged"), ($"{gtids}00", "beyond the end"), ("7-7-7", "another server"),
                ("3e11fa47-71ca-11e1-9e33-c80aa9429562:1-5", "another server"),
                ("2001-01-01T00:00Z", "before the oldest binlog"),
            ])
        {
            Assert.Matches(error, await ErrorsAsync(rig, $"{feed}start: {start}"));
        }
    }

    [Theory]
    [InlineData("ia", true)]
    [InlineData("ib", false)]
    public async Task An_offset_before_an_ALTER_skips_its_transaction_only_if_all_was_sent(string db, bool byGtids)
    {
        string feed = await CreateAsync(db);
        await Server.ExecuteAsync($"USE {db}; ALTER TABLE t ADD a INT; CREATE TABLE other LIKE t");
        string gtids = byGtids ? $", gtids: '{await GtidsAsync()}'" : "";
        string[] at = (await Rig.PositionAsync(Server)).Split(':');
        await Server.ExecuteAsync($"""
            USE {db}; BEGIN; INSERT t VALUES (1, 0), (2, 0); INSERT t VALUES (3, 0), (4, 0); INSERT other VALUES (1, 0);
            COMMIT; ALTER TABLE t DROP a; INSERT t VALUES (5)
            """);
        string From(string sent) => $"{feed}start: {{ file: {at[0]}, pos: {at[1]}, {sent}{gtids} }}";
        await using Rig rig = await Rig.StartAsync(null);

        foreach (string partly in (string[])["event: 2, row: 2", "event: 3, row: 2", "event: 4, row: 1", "event: 4"])
        {
            Assert.Contains("last DDL", await ErrorsAsync(rig, From(partly)), StringComparison.Ordinal);
        }

        Assert.Equal("", await ErrorsAsync(rig, From("event: 4, row: 2")));
        await rig.ApplyAsync(From("event: 4, row: 2"));
        Assert.Equal(["Insert t 5"], await rig.StoryAsync(1));
    }

#if MYSQL
    [Theory]
    [InlineData("ga", "DO 0", false)]
    [InlineData("gb", "FLUSH BINARY LOGS", false)]
    [InlineData("gc", "DO 0", true)]
    public async Task An_offset_that_lists_only_its_latest_GTIDs_is_completed_or_refused(
        string db, string between, bool listsItsOwn)
    {
        string feed = await CreateAsync(db);
        await Server.ExecuteAsync($"INSERT {db}.t VALUES (1); INSERT {db}.t VALUES (2); {between}");
        (string? gtids, string[] at) = (await GtidsAsync(), (await Rig.PositionAsync(Server)).Split(':'));
        await Server.ExecuteAsync($"INSERT {db}.t VALUES (3)");
        string last = (listsItsOwn ? await GtidsAsync() : gtids)!.Replace(":1-", ":", StringComparison.Ordinal);
        string From(string file) => $"{feed}start: {{ file: {file}, pos: {at[1]}, gtids: '{last}' }}";
        await using Rig rig = await Rig.StartAsync(null);

        Assert.Matches("gtids lack|has purged", await ErrorsAsync(rig, From("other.000001")));
        await rig.ApplyAsync(From(at[0]));
        Assert.Equal(["Insert t 3"], await rig.StoryAsync(1));
    }
#endif

    [Fact]
    public async Task The_check_warns_of_minimal_row_metadata_and_accepts_conditions_on_any_collation()
    {
        string feed = await CreateAsync("w");
        await Server.ExecuteAsync(
            "ALTER TABLE w.t ADD a TEXT COLLATE utf8mb4_general_ci, ADD b TEXT COLLATE utf8mb4_bin, ADD c ENUM('x')");
        await using Rig rig = await Rig.StartAsync(null);

        ImmutableArray<Finding> found =
            await rig.CheckAsync($"{feed}rules: [{{ table: w.t, where: a = 'x' OR b = 'x' OR c = 'x' OR id = 1 }}]");

        Assert.All(found, one => Assert.True(one.IsWarning));
        Assert.Contains("binlog_row_metadata is not FULL", string.Join(' ', found), StringComparison.Ordinal);
    }

    private static async Task<string> ErrorsAsync(Rig rig, string feed) =>
        string.Join(' ', (await rig.CheckAsync(feed)).Where(one => !one.IsWarning));

    private Task<string?> GtidsAsync() =>
        Server.ScalarAsync($"SELECT @@GLOBAL.{(TestServers.IsMariaDb ? "gtid_binlog_pos" : "gtid_executed")}");

    private async Task<string> CreateAsync(string schema)
    {
        await Server.ExecuteAsync($"CREATE DATABASE {schema}; CREATE TABLE {schema}.t (id INT PRIMARY KEY)");
        return $"{Rig.Source(Server)}tables: [{schema}.t]\nsnapshot: none\n";
    }
}
