using ActorOrchestrator.Activations;
using ActorOrchestrator.ChangeCapture.Tests.Support;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;

namespace ActorOrchestrator.ChangeCapture.Tests.Handlers;

/// <summary>Goal: a feed that is declared in code loses nothing through failures and deploys. Method: hosts that share
/// an etcd, on a real server.</summary>
[Trait(Tier.Name, Tier.Slow)]
public sealed class DeclaredFeedTests(ServerFixture fixture) : IClassFixture<ServerFixture>, IAsyncLifetime
{
    private App _store = null!;

    public async Task InitializeAsync()
    {
        await fixture.Server.ExecuteAsync(
            "CREATE OR REPLACE DATABASE s; CREATE TABLE s.a (id BIGINT KEY); CREATE TABLE s.b LIKE s.a");
        _store = await App.StartAsync(_ => { });
    }

    public Task DisposeAsync() => _store.DisposeAsync().AsTask();

    [Fact]
    public async Task A_handler_gets_several_tables_in_binlog_order_with_their_boundaries()
    {
        await SqlAsync("INSERT a VALUES (1)");
        await using App app = await StartAsync(Both, "rules: [{ table: s.a, where: id < 100 }]");
        await app.CalledAsync("end s.b");

        await SqlAsync(
            "BEGIN; INSERT a VALUES (2); INSERT b VALUES (3); INSERT a VALUES (4); "
            + "INSERT a SELECT seq FROM seq_100_to_9000; COMMIT; DELETE FROM a WHERE id = 100; TRUNCATE b");
        await app.CalledAsync("commit", 2);
        await app.Feeds.SnapshotAsync("app", ["s.b"]);
        await app.CalledAsync("end s.b", 2);

        Assert.Equal(
            [
                "Snapshot s.a 1", "end s.a", "end s.b", "Insert s.a 2", "Insert s.b 3", "Insert s.a 4", "commit",
                "truncate s.b", "commit", "end s.b",
            ],
            app.Calls.Events);
    }

    [Fact]
    public async Task The_next_process_gets_an_interrupted_transaction_from_its_start()
    {
        await using (App first = await StartAsync(OnlyA))
        {
            first.Calls.Then = (call, _) => call is "commit" ? throw new IOException("disk full") : Task.CompletedTask;
            await first.CalledAsync("end s.a");
            await SqlAsync("INSERT a SELECT seq FROM seq_1_to_9000");
            FeedView blocked = await first.ReasonAsync("in OnTransactionEndAsync. IOException: disk full");
            Assert.InRange(blocked.Changes, 1, 8_999);
            Assert.Matches("(?s)disk full.* at .*DeclaredFeedTests", first.Log);
        }

        await using App next = await StartAsync(OnlyA);
        await next.CalledAsync("commit");

        Assert.Equal([.. Enumerable.Range(1, 9_000).Select(id => $"Insert s.a {id}"), "commit"], next.Calls.Events);
    }

    [Fact]
    public async Task A_row_that_cannot_be_mapped_waits_for_corrected_code_and_an_unhandled_truncate_too()
    {
        await using (App first = await StartAsync(OnlyA))
        {
            await first.CalledAsync("end s.a");
            await SqlAsync("INSERT a VALUES (5000000000); TRUNCATE a");
            Assert.Matches("s.a.id.*--skip", (await first.ReasonAsync("OverflowException")).Reason);
        }

        await using App next = await StartAsync(feed => feed.Handle<Wide, Plain<Wide>>("a").Stream<Row>("typo"));
        await next.ReasonAsync("OnTruncateAsync");

        Assert.Equal(["Wide { Id = 5000000000 }"], next.Calls.Events);
        Assert.Matches("no table of the feed matches s.typo", next.Log);
    }

    [Fact]
    public async Task New_code_gets_the_rows_from_before_its_migration_as_the_migration_has_left_them()
    {
        await using (App old = await StartAsync(OnlyA))
        {
            await old.CalledAsync("end s.a");
        }

        await SqlAsync("""
            INSERT a VALUES (1); ALTER TABLE a ADD level INT NOT NULL DEFAULT 5, ADD tag TEXT NOT NULL, ADD n INT;
            ALTER TABLE a ALTER level DROP DEFAULT, RENAME COLUMN id TO number; UPDATE a SET n = 7;
            ALTER TABLE a MODIFY n INT NOT NULL; ALTER TABLE a DROP level; DELETE FROM a
            """);
        await using App next = await StartAsync(feed => feed.Handle<Migrated, Plain<Migrated>>("a"));

        // A column that is missing for another reason is still an error.
        await next.ReasonAsync("(Delete). KeyNotFoundException");
        Assert.Equal([$"{new Migrated(1, 5, "", 0)}", $"{new Migrated(1, 5, "", 7)}"], next.Calls.Events[..2]);
    }

    [Fact]
    public async Task Nullable_members_also_get_renamed_columns_the_time_of_a_migration_and_no_error_before_a_backfill()
    {
        await using (App old = await StartAsync(OnlyA))
        {
            await old.CalledAsync("end s.a");
        }

        await SqlAsync("""
            INSERT a VALUES (1); SET time_zone = '+02:00', timestamp = 86400.5678;
            ALTER TABLE a RENAME COLUMN id TO number, ADD due DATETIME(2) NOT NULL DEFAULT NOW(2),
              ADD tenant CHAR(36) NOT NULL, ADD day TEXT NOT NULL;
            SET timestamp = DEFAULT; UPDATE a SET day = 'Friday'
            """);
        await using App next = await StartAsync(feed => feed.Handle<Optional, Plain<Optional>>("a"));

        var row = new Optional(1, DateTime.UnixEpoch.AddHours(26).AddMilliseconds(560), Guid.Empty, null);
        await next.CalledAsync($"{row with { Day = DayOfWeek.Friday }}");
        Assert.Equal($"{row}", next.Calls.Events[0]);
    }

    [Fact]
    public async Task An_old_replica_neither_runs_nor_reverts_a_feed_with_a_new_table_until_it_is_removed()
    {
        await using (App old = await StartAsync(OnlyA))
        {
            await old.CalledAsync("end s.a");
            await using App canary = await StartAsync(Both);
            await canary.CalledAsync("end s.b");
        }

        await using App restarted = await StartAsync(OnlyA);
        await RealTime.Eventually(() => Assert.Matches("cannot run the feed.*no handler for s.b", restarted.Log));
        await SqlAsync("INSERT b VALUES (1); DELETE FROM b");
        await restarted.ReasonAsync("all of its tables: s.a, s.b.");
        await using (App next = await StartAsync(Both))
        {
            await next.CalledAsync("commit", 2);
            Assert.Equal(["Insert s.b 1", "commit", "Delete s.b 1", "commit"], next.Calls.Events);
        }

        await using App last = await StartAsync(feed => OnlyA(feed.RemoveTable("b")));
        await SqlAsync("INSERT b VALUES (2); INSERT a VALUES (3)");
        await last.UntilAsync(_ => last.Calls.All.Concat(restarted.Calls.All).Contains("Insert s.a 3"));
    }

    [Fact]
    public async Task After_a_rollback_the_feed_waits_until_an_operator_excludes_the_new_table()
    {
        await using App app = await StartAsync(OnlyA);
        await app.CalledAsync("end s.a");
        await using (App next = await StartAsync(Both))
        {
            await next.CalledAsync("end s.b");
        }

        await SqlAsync("INSERT b VALUES (1); INSERT a VALUES (2)");
        await app.ReasonAsync("ao feed exclude");
        await Assert.ThrowsAsync<FeedException>(() => app.Feeds.ExcludeAsync("app", "s.typo"));
        await app.Feeds.ExcludeAsync("app", "s.b");

        await app.CalledAsync("Insert s.a 2");
        await app.UntilAsync(feed => feed.Notes.Any(note => note.Contains("s.b", StringComparison.Ordinal)));
    }

    [Fact]
    public async Task A_failed_flush_names_its_transaction_and_the_others_are_delivered()
    {
        await using App app = await StartAsync(OnlyA);
        await app.CalledAsync("end s.a");
        await app.Feeds.PauseAsync("app");
        await app.Feeds.WaitAsync("app");
        await SqlAsync("INSERT a VALUES (1); INSERT a VALUES (2); INSERT a VALUES (3)");
        string refused = (await fixture.Server.ScalarAsync("SELECT @@gtid_binlog_pos"))!;
        await SqlAsync(string.Concat(Enumerable.Range(4, 20).Select(id => $"INSERT a VALUES ({id});")));
        app.Calls.Then = async (call, _) =>
        {
            IEnumerable<string> scope = app.Calls.All.Reverse().TakeWhile(earlier => earlier is not "dispose");
            Assert.False(call is "flush" && scope.Contains("Insert s.a 3", StringComparer.Ordinal));
        };

        await app.Feeds.ResumeAsync("app");

        Assert.Matches($"(?s)FlushAsync.*changes of s.a.*--skip {refused}`", (await app.ReasonAsync("--skip")).Reason);
        app.Calls.All.Clear();
        await app.Feeds.ResumeAsync("app", FeedStart.Skipping(refused));
        await app.UntilAsync(feed => feed.State is FeedState.Normal && app.Calls.All.Contains("Insert s.a 23"));
    }

    [Fact]
    public async Task A_feed_from_a_file_is_blocked_at_a_table_without_a_handler()
    {
        await SqlAsync("INSERT b VALUES (1)");
        var file = FeedDefinition.Parse($"name: app\n{Rig.Source(fixture.Server)}tables: [s.*]\nsink: {{ type: own }}");

        await using App app = await App.StartAsync(o => o.AddFeed(file).AddHandlers("own", OnlyA), _store);

        Assert.Equal(0, (await app.ReasonAsync("no handler for s.b")).Changes);
    }

    [Fact]
    public async Task The_ids_of_a_handler_are_held_until_the_checkpoint_has_passed_its_batch()
    {
        await using App app = await StartAsync(OnlyA);
        await using var etcd = TestClient.Connect(_store.Etcd);
        await app.CalledAsync("end s.a");
        IdHold? hold = null;
        app.Calls.Then = (call, _) =>
        {
            hold = call is "Insert s.a 1" ? RetriedWork.HoldOf("id") : hold;
            return hold is null ? Task.CompletedTask : throw new IOException("unavailable");
        };
        await SqlAsync("INSERT a VALUES (1)");
        await app.ReasonAsync("unavailable");
        Assert.True(await HoldsAsync());

        app.Calls.Then = (_, _) => Task.CompletedTask;

        await RealTime.UntilAsync(async () => !await HoldsAsync());

        async Task<bool> HoldsAsync()
        {
            var read = new TxnRequest { Success = { hold!.Reads() } };
            return hold.Holds((await etcd.Kv.TxnAsync(read)).Responses.Select(one => one.ResponseRange));
        }
    }

    private static void OnlyA(FeedBuilder feed) => feed.Handle<Row, Recorder>("s.a");

    private static void Both(FeedBuilder feed) => feed.Handle<Row, Recorder>("a").Handle<Row, Recorder>("b");

    private Task SqlAsync(string sql) => fixture.Server.ExecuteAsync($"USE s; {sql}");

    private Task<App> StartAsync(Action<FeedBuilder> routes, string? settings = null) => App.StartAsync(
        o => o.AddMySqlFeed("app", $"{fixture.Server.ConnectionString};Database=s", routes, settings), _store);

    private sealed record Wide(long Id);

    private sealed record Optional(long? Number, DateTime? Due, Guid? Tenant, DayOfWeek? Day, long Id = 1)
    {
        public int? Millisecond => Due?.Millisecond;
    }

    private sealed record Migrated(long Number, int Level, string Tag, int N);
}
