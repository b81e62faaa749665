using ActorOrchestrator.ChangeCapture.Tests.Support;

namespace ActorOrchestrator.ChangeCapture.Tests.Sources;

/// <summary>Goal: what happens to a whole server is told, and healed. Method: servers of its own.</summary>
[Trait(Tier.Name, Tier.Slow)]
public sealed class ServerContract
{
    private const string Table = "CREATE DATABASE d; CREATE TABLE d.t (id INT PRIMARY KEY); INSERT d.t VALUES (1)";

    [Fact]
    public async Task All_wrong_settings_are_told_at_once_with_the_SQL_that_repairs_them_and_a_purge_is_foretold()
    {
        await using LocalServer server = await TestServers.StartAsync("--binlog-format=MIXED");
        await server.ExecuteAsync($"{Table}; CREATE USER f@'{server.Host}' IDENTIFIED BY '{server.Password}'");
        await using Rig rig = await Rig.StartAsync(
            $"{Rig.Source(server).Replace("user: root", "user: f", StringComparison.Ordinal)}tables: [d.*]");

        FeedView refused = await rig.UntilAsync(feed => feed.State is FeedState.Failed);
        string[] repairs = [.. refused.Reason!.Split("Run: ").Skip(1)
            .Select(rest => rest[..rest.IndexOf(';')])];
        Assert.Equal(("AO-CAP-8101", 3), (refused.Code, repairs.Length));
        await server.ExecuteAsync($"{string.Join(';', repairs)}; SET GLOBAL binlog_expire_logs_seconds = 4");
        await rig.Feeds.ResumeAsync(Rig.Feed);
        await rig.LiveAsync();

        await rig.PauseAsync();
        await rig.UntilAsync(
            feed => feed.Notes is [var note] && note.StartsWith("AO-CAP-8103", StringComparison.Ordinal));
        await server.ExecuteAsync("INSERT d.t VALUES (2)");
        await server.RestartAsync([FeedServer.Full, "--binlog-format=ROW"]);
        await server.PurgeAsync();
        await rig.Feeds.ResumeAsync(Rig.Feed);
        Assert.Equal("AO-CAP-8102", (await rig.UntilAsync(feed => feed.State is FeedState.Failed)).Code);

        await rig.Feeds.ResumeAsync(Rig.Feed, FeedStart.Snapshot);
        await rig.LiveAsync();
        Assert.Equal(["Snapshot t 1", "Snapshot t 1", "Snapshot t 2"], rig.Consumer.Story);
    }

    [Fact]
    public async Task A_feed_begins_behind_an_event_beyond_max_allowed_packet_and_names_only_keys_that_cascade()
    {
        await using LocalServer server = await TestServers.StartAsync(FeedServer.Full);
        await server.ExecuteAsync($"""
            {Table}; USE d; CREATE TABLE large (n INT, b LONGBLOB); INSERT large VALUES (1, REPEAT('a', 1500000));
            UPDATE large SET n = 2; DROP TABLE large; SET GLOBAL max_allowed_packet = 2097152;
            CREATE TABLE a (id INT PRIMARY KEY COMMENT 'ON DELETE CASCADE', FOREIGN KEY (id) REFERENCES t (id));
            CREATE TABLE b (id INT PRIMARY KEY, t INT, FOREIGN KEY (t) REFERENCES t (id) ON UPDATE SET NULL)
            """);
        await using Rig rig = await Rig.StartAsync($"{Rig.Source(server)}tables: [d.*]");
        FeedView refused = await rig.UntilAsync(feed => feed.State is FeedState.Failed);
        Assert.EndsWith("accept: { d.b: [cascades] }", refused.Reason, StringComparison.Ordinal);

        await rig.ApplyAsync($"{Rig.Source(server)}tables: [d.*]\naccept: {{ d.b: [cascades] }}");
        await rig.LiveAsync();
        await server.ExecuteAsync("INSERT d.t VALUES (2)");

        Assert.Equal(["Snapshot t 1", "Insert t 2"], await rig.StoryAsync(2));
    }
}

/// <summary>Goal: a feed follows its source to a replica without a gap. Method: the source is killed.</summary>
[Trait(Tier.Name, Tier.Slow)]
public sealed class FailoverContract
{
    [Fact]
    public async Task The_replica_continues_where_the_source_has_died()
    {
        await using LocalServer first = await TestServers.StartAsync(FeedServer.Full);
        await using LocalServer second = await TestServers.StartAsync(FeedServer.Full, "--log-slave-updates");
        await first.ExecuteAsync(
            "FLUSH BINARY LOGS; FLUSH BINARY LOGS; CREATE DATABASE d; CREATE TABLE d.t (id INT PRIMARY KEY)");
        await second.ReplicateAsync(first);
        await using Rig rig = await Rig.StartAsync($"{Rig.Source(first, second)}tables: [d.t]");
        await rig.LiveAsync();
        await first.ExecuteAsync("INSERT d.t VALUES (1)");
        await rig.StoryAsync(1);
        await rig.PauseAsync();
        await first.ExecuteAsync("INSERT d.t VALUES (2)");
        await second.CatchUpAsync(first);

        await first.KillAsync();
        await second.ExecuteAsync("STOP REPLICA; INSERT d.t VALUES (3)");
        await rig.Feeds.ResumeAsync(Rig.Feed);

        await rig.StoryAsync(3);
        await rig.Feeds.SnapshotAsync(Rig.Feed, ["d.t"]);
        Assert.Equal(
            ["Insert t 1", "Insert t 2", "Insert t 3", "Snapshot t 1", "Snapshot t 2", "Snapshot t 3"],
                await rig.StoryAsync(6));
    }
}
