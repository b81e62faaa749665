using ActorOrchestrator.ChangeCapture;
using ActorOrchestrator.ChangeCapture.Tests.Support;

namespace ActorOrchestrator.DataMigration.MySql.Tests.Servers;

/// <summary>Goal: a task and a feed continue only on a log that has what they have read. Method: real servers are
/// restored and promoted, and then written to until their GTIDs have caught up.</summary>
[Trait(Tier.Name, Tier.Slow)]
public sealed class HistoryContract(TargetServer target) : IClassFixture<TargetServer>
{
    private const string TaskCode = "AO-SRC-4611";
    private const string FeedCode = "AO-CAP-8111";

    // MySQL takes seconds for each start.
    private static int SeedCount => (TestRun.IsLong ? 25 : 1) * (TestServers.IsMariaDb ? 2 : 1);

    [Theory]
    [InlineData(true, 9, "is not the one that was read")]
    [InlineData(true, 0, "lacks transactions")]
    [InlineData(false, 9, "log file")]
    public async Task A_restore_stops_both_for_good(bool hasReadLog, int writes, string words)
    {
        await using LocalServer server = await StartAsync();
        await using Readers readers = await Readers.OnAsync(server, target.Server);
        await server.BackUpAsync();
        await readers.InsertAsync(1, 2);
        await readers.ApplyAsync(Rig.Source(server));
        await readers.AssertEqualAsync();
        await readers.InsertAsync(3, hasReadLog ? 2 : 0);
        await readers.AssertEqualAsync();
        await readers.PauseAsync();

        await server.RestoreAsync();
        await readers.InsertAsync(101, writes);
        await readers.Feed.Feeds.ResumeAsync(Rig.Feed);

        await readers.AssertStoppedAsync(TaskCode, FeedCode, words);
        await readers.InsertAsync(201, 9);
        await readers.Feed.Feeds.ResumeAsync(Rig.Feed);
        await readers.AssertStoppedAsync(TaskCode, FeedCode, "restored from a backup");
        await readers.Feed.Feeds.ResumeAsync(Rig.Feed, FeedStart.Snapshot);
        await readers.Feed.LiveAsync();
        Assert.Contains("Snapshot t 201,1", readers.Feed.Consumer.Story);
    }

    [Fact]
    public async Task A_target_that_is_restored_gets_its_rows_again_although_the_source_is_idle()
    {
        await using LocalServer source = await StartAsync(), restored = await TestServers.StartAsync("--skip-log-bin");
        await using Readers readers = await Readers.LiveAsync(restored, source);
        await restored.BackUpAsync();
        await readers.InsertAsync(1, 2);
        await readers.AssertEqualAsync();

        await restored.RestoreAsync();
        readers.Subtask.Time.Leap(TimeSpan.FromSeconds(30));

        await readers.AssertEqualAsync();
    }

    [Theory]
    [InlineData("DO 0", "DO 0")]
    [InlineData("DO 0", "FLUSH LOGS")]
    [InlineData("FLUSH LOGS", "DO 0")]
    public async Task A_log_that_is_reset_while_it_is_read_stops_both(string before, string after)
    {
        await using LocalServer server = await StartAsync();
        await using Readers readers = await Readers.LiveAsync(target.Server, server);
        await readers.Subtask.WriteAsync($"{before}; CREATE TABLE noise.big SELECT REPEAT('x', 50000) AS v");
        await readers.InsertAsync(1);
        await readers.AssertEqualAsync();

        string reset = TestServers.IsMariaDb ? "RESET MASTER" : "RESET BINARY LOGS AND GTIDS";
        await readers.Subtask.WriteAsync($"{reset}; INSERT t VALUES (101, 1); {after}; INSERT t VALUES (102, 1)");

        await readers.AssertStoppedAsync(TaskCode, FeedCode, "log was reset");
    }

#if MYSQL
    [Fact]
    public async Task A_dump_that_is_loaded_without_a_log_stops_both()
    {
        await using LocalServer server = await StartAsync();
        await using Readers readers = await Readers.LiveAsync(target.Server, server);

        await readers.Subtask.WriteAsync(
            $"SET sql_log_bin = 0; SET GLOBAL gtid_purged = '+{Guid.NewGuid()}:1-5'; INSERT t VALUES (1, 1)");

        await readers.AssertStoppedAsync("AO-SRC-4604", "AO-CAP-8102", "purged");
    }
#endif

    [Fact]
    public async Task A_replica_that_was_made_of_the_restored_server_is_refused_too()
    {
        await using LocalServer first = await StartAsync(), second = await StartAsync();
        await using Readers readers = await Readers.LiveAsync(target.Server, first, second);
        await first.BackUpAsync();
        await readers.Subtask.WriteAsync("SET TIMESTAMP = 1700000000; INSERT t VALUES (1, 1)");
        await readers.AssertEqualAsync();
        await readers.PauseAsync();

        await first.RestoreAsync();
        await readers.InsertAsync(101, 3);
        await second.ReplicateAsync(first);
        await second.CatchUpAsync(first);
        await FailOverAsync(readers, first, second);

        await readers.AssertStoppedAsync(TaskCode, FeedCode, "is not the one that was read");
    }

    [Theory]
    [InlineData(1)]
    [InlineData(9)]
    public async Task A_promoted_replica_that_lacks_what_was_read_stops_both(int writes)
    {
        await using LocalServer first = await StartAsync(), second = await StartAsync();
        await second.ReplicateAsync(first);
        await using Readers readers = await Readers.LiveAsync(target.Server, first, second);
        await second.CatchUpAsync(first);
        await second.ExecuteAsync("STOP REPLICA");
        await readers.InsertAsync(1, 3);
        await readers.AssertEqualAsync();
        await readers.PauseAsync();

        await FailOverAsync(readers, first, second);
        await readers.InsertAsync(101, writes);

        await readers.AssertStoppedAsync(TaskCode, FeedCode, "(was promoted|other transactions)");
    }

    [Fact]
    public async Task Accepted_errant_transactions_stop_neither_on_the_way_to_a_replica_nor_back()
    {
        await using LocalServer first = await StartAsync(), second = await StartAsync();
        await second.ExecuteAsync($"{(TestServers.IsMariaDb ? "SET gtid_domain_id = 7;" : "")} CREATE USER monitor");
        await second.PurgeAsync();
        await second.ReplicateAsync(first);
        await using Readers readers = await Readers.LiveAsync(target.Server, first, second);
        await readers.Subtask.WriteAsync("SET TIMESTAMP = 1700000000; INSERT t VALUES (1, 1)");
        await readers.AssertEqualAsync();
        await readers.Subtask.PauseAsync();
        await second.CatchUpAsync(first);

        await first.StopAsync();
        await readers.FailOverAsync(second);
        Assert.Equal("Warning AO-CAP-8119", await readers.FeedSaysAsync("errant transactions"));
        await readers.AcceptAsync("unlogged-changes", first, second);
        await readers.Feed.UntilAsync(feed => IsOn(feed, second) && feed.Code is "AO-CAP-8109");
        await second.ExecuteAsync("CREATE USER another");
        Assert.Equal("AO-WRK-4245", await readers.TaskSaysAsync("errant transactions"));
        readers.Subtask.Accept("unlogged-changes");
        await readers.Subtask.PauseAsync();
        await first.RestartAsync();
        await readers.FailOverAsync(first);

        await readers.Feed.UntilAsync(feed => IsOn(feed, first) && feed.State is FeedState.Normal);
        await readers.InsertAsync(2, 3);
        await readers.Feed.Feeds.SnapshotAsync(Rig.Feed, [$"{readers.Subtask.Name}.t"]);
        await readers.AssertEqualAsync();
        await readers.Subtask.KillAsync();
        Assert.Equal("warning", await readers.TaskSaysAsync("Since the copy, errant"));
    }

#if !MYSQL
    [Theory]
    [InlineData("DO 0")]
    [InlineData("FLUSH LOCAL LOGS")]
    public async Task An_errant_transaction_in_the_domain_of_the_primary_is_named_by_both(string later)
    {
        await using LocalServer first = await StartAsync(), second = await StartAsync();
        await second.ReplicateAsync(first);
        await using Readers readers = await Readers.LiveAsync(target.Server, first, second);
        await second.CatchUpAsync(first);
        await second.ExecuteAsync($"INSERT {readers.Subtask.Name}.t VALUES (900, 1)");
        await readers.InsertAsync(1, 2);
        await second.CatchUpAsync(first);
        await second.ExecuteAsync(later);
        await readers.InsertAsync(3, 2);
        await readers.AssertEqualAsync();
        await second.CatchUpAsync(first);
        await readers.PauseAsync();

        await first.KillAsync();
        await second.PromoteAsync();
        await readers.FailOverAsync(second);
        await readers.InsertAsync(5);
        await readers.Feed.Feeds.ResumeAsync(Rig.Feed);

        Assert.Equal("AO-WRK-4245", await readers.TaskSaysAsync("errant transactions, such as"));
        Assert.Equal("Warning AO-CAP-8119", await readers.FeedSaysAsync("errant transactions, such as"));
    }
#endif

    [Fact]
    public async Task A_feed_says_so_when_it_reads_a_former_primary()
    {
        await using LocalServer first = await StartAsync(), second = await StartAsync();
        await second.ReplicateAsync(first);
        await using Readers readers = await Readers.LiveAsync(target.Server, first, second);
        await second.CatchUpAsync(first);

        await second.PromoteAsync();
        await second.ExecuteAsync($"INSERT {readers.Subtask.Name}.t VALUES (1, 1)");

        Assert.Equal("Warning AO-CAP-8109", await readers.FeedSaysAsync($"{Address(second)}: It has newer"));
    }

    [Fact]
    public async Task Through_restores_failovers_renames_and_kills_both_are_right_or_have_stopped() =>
        await Seeds.ForEachAsync(SeedCount, async seed =>
        {
            var random = new Random(seed);
            await using LocalServer one = await StartAsync(), other = await StartAsync();
            (LocalServer primary, LocalServer replica) = (one, other);
            await replica.ReplicateAsync(primary);
            await using Readers readers = await Readers.LiveAsync(target.Server, one, other);
            int next = 1;
            for (int step = 0; step < 5; step++)
            {
                await WriteAsync();
                switch (random.Next(4))
                {
                    case 0:
                        await readers.Subtask.WriteAsync(
                            "RENAME TABLE t TO u; UPDATE u SET v = v + 1; RENAME TABLE u TO t");
                        break;
                    case 1:
                        await primary.KillAsync();
                        await primary.RestartAsync();
                        break;
                    case 2:
                        await replica.CatchUpAsync(primary);
                        await FailOverAsync(readers, primary, replica);
                        (primary, replica) = (replica, primary);
                        await replica.RestartAsync();
                        await replica.ReplicateAsync(primary);
                        break;
                    default:
                        await readers.Subtask.KillAsync();
                        await readers.AssertEqualAsync();
                        break;
                }
            }

            // Up to here nothing was lost, so neither may stop. From here on, each may have read what is lost.
            await readers.AssertEqualAsync();
            Assert.Empty(readers.Subtask.Status.Warnings);
            await replica.CatchUpAsync(primary);
            await replica.ExecuteAsync("STOP REPLICA");
            await primary.BackUpAsync();
            await WriteAsync();
            if (random.Next(3) > 0)
            {
                await readers.AssertEqualAsync();
            }

            await readers.PauseAsync();
            if (random.Next(2) is 0)
            {
                await replica.KillAsync();
                await primary.RestoreAsync();
            }
            else
            {
                await FailOverAsync(readers, primary, replica);
            }

            await WriteAsync();
            await readers.Feed.Feeds.ResumeAsync(Rig.Feed);
            (string? task, string? feed) = await readers.SettleAsync();
            Assert.Matches($"^({TaskCode} |$)", task ?? "");
            Assert.Matches($"^({FeedCode} |$)", feed ?? "");

            async Task WriteAsync()
            {
                int count = random.Next(1, 8);
                await readers.InsertAsync(next, count);
                await readers.Subtask.WriteAsync(
                    $"UPDATE t SET v = v + 1 WHERE id % 3 = {random.Next(3)};"
                    + $"DELETE FROM t WHERE id = {random.Next(1, next)}");
                next += count;
            }
        });

    private static Task<LocalServer> StartAsync() => TestServers.StartAsync(FeedServer.Full, "--log-slave-updates");

    private static string Address(LocalServer server) => $"{server.Host}:{server.Port}";

    private static bool IsOn(FeedView feed, LocalServer server) =>
        Address(server).Equals(feed.Host, StringComparison.Ordinal);

    private static async Task FailOverAsync(Readers readers, LocalServer from, LocalServer to)
    {
        await from.KillAsync();
        await to.PromoteAsync();
        await readers.FailOverAsync(to);
        await readers.Feed.Feeds.ResumeAsync(Rig.Feed);
    }
}
