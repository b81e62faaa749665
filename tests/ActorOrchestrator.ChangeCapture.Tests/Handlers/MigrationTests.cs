using System.ComponentModel.DataAnnotations.Schema;
using ActorOrchestrator.ChangeCapture.Tests.Support;

namespace ActorOrchestrator.ChangeCapture.Tests.Handlers;

/// <summary>Goal: no version of an application gets a made-up value or misses one, in either order of a migration and
/// a deploy. Method: hosts that share an etcd, on a real server. Each starts with the row (1, 'fragile', 5).</summary>
[Trait(Tier.Name, Tier.Slow)]
public sealed class MigrationTests(ServerFixture fixture) : IClassFixture<ServerFixture>, IAsyncLifetime
{
    private App _store = null!;

    private string ConnectionString => $"{fixture.Server.ConnectionString};Database=s";

    public async Task InitializeAsync()
    {
        await fixture.Server.ExecuteAsync(
            "CREATE OR REPLACE DATABASE s; CREATE TABLE s.a (id INT KEY, note TEXT, level INT); "
            + "INSERT s.a VALUES (1, 'fragile', 5)");
        _store = await App.StartAsync(_ => { });
    }

    public Task DisposeAsync() => _store.DisposeAsync().AsTask();

    [Fact]
    public async Task Old_code_follows_a_renamed_column_also_after_a_rollback_and_no_version_needs_a_snapshot()
    {
        await using (App old = await StartedAsync<Noted>())
        {
            await SqlAsync("ALTER TABLE a RENAME COLUMN note TO comment; INSERT a VALUES (2, 'b', 0)");
            await old.CalledAsync("Insert 2 b");
        }

        await using (App next = await StartAsync<Commented>())
        {
            await SqlAsync("INSERT a VALUES (3, 'c', 0)");
            Assert.Equal(["Insert 3 c"], await CallsUntilAsync(next, "Insert 3 c"));
        }

        await using App again = await StartAsync<Noted>();
        await SqlAsync("INSERT a VALUES (4, 'd', 0)");
        Assert.Equal(["Insert 4 d"], await CallsUntilAsync(again, "Insert 4 d"));
    }

    [Theory]
    [InlineData("ALTER TABLE a DROP note")]
    [InlineData("CREATE TABLE b (id INT KEY, level INT); DROP TABLE a; RENAME TABLE b TO a")]
    public async Task A_nullable_member_that_loses_its_column_waits_for_a_version_without_it(string migration)
    {
        await using (App old = await StartedAsync<Noted>(Rig.AcceptMovedRows))
        {
            await SqlAsync($"{migration}; INSERT a VALUES (2, 7)");
            await old.ReasonAsync("no longer has the column Note of Noted.Note");
            Assert.Equal(["Snapshot 1 fragile"], old.Calls.Events);
        }

        await using App next = await StartAsync<Leveled>(Rig.AcceptMovedRows);
        await next.CalledAsync("Insert 2 7");
    }

    [Fact]
    public async Task A_member_without_a_column_is_named_until_a_migration_adds_it_and_then_gets_the_existing_values()
    {
        await using App app = await StartedAsync<Commented>();
        await app.UntilAsync(feed => HasNote(feed, "Commented.Comment has no column Comment in s.a"));

        await SqlAsync("ALTER TABLE a ADD comment VARCHAR(9) DEFAULT 'none'");

        Assert.Equal(["Snapshot 1 ", "Snapshot 1 none"], await CallsUntilAsync(app, "Snapshot 1 none"));
        await app.UntilAsync(feed => !HasNote(feed, "Commented.Comment"));
    }

    [Fact]
    public async Task What_a_version_lacks_is_stored_before_it_gets_a_change()
    {
        await (await StartedAsync<Noted>()).DisposeAsync();
        await SqlAsync("INSERT a VALUES (2, 'b', 0)");

        await using App next = await StartAsync<Commented>();
        await next.CalledAsync("Insert 2 ");

        Assert.True(HasNote(await next.Feeds.GetAsync("app"), "Commented.Comment has no column"));
    }

    [Fact]
    public async Task A_version_that_newly_reads_a_column_gets_its_existing_values()
    {
        await (await StartedAsync<Noted>()).DisposeAsync();

        await using App next = await StartAsync<Leveled>();

        await next.CalledAsync("Snapshot 1 5");
    }

    [Fact]
    public async Task Without_snapshots_the_status_asks_for_one()
    {
        await using (App old = await StartAsync<Noted>("snapshot: none"))
        {
            await old.UntilAsync(feed => feed.State is FeedState.Normal);
        }

        await using App next = await StartAsync<Leveled>("snapshot: none");

        await next.UntilAsync(feed => HasNote(feed, "lacks the existing values of s.a.level"));
    }

    [Fact]
    public async Task After_two_columns_swap_their_names_a_member_has_the_column_of_its_name_in_all_rows()
    {
        await (await StartedAsync<Noted>()).DisposeAsync();
        await SqlAsync(
            "INSERT a VALUES (2, 'b', 6); ALTER TABLE a RENAME COLUMN note TO level, RENAME COLUMN level TO note");

        await using App next = await StartAsync<Noted>();

        // The review of the row type and the statement each ask for a snapshot.
        Assert.Equal(
            ["Insert 2 6", "Snapshot 1 5", "Snapshot 2 6"],
            (await CallsUntilAsync(next, "Snapshot 2 6")).Distinct(StringComparer.Ordinal));
    }

    [Fact]
    public async Task The_feed_waits_at_the_rename_of_a_table_and_the_next_version_gets_all_its_deletes()
    {
        await using (App old = await StartedAsync<Noted>())
        {
            await SqlAsync("RENAME TABLE a TO between_; DELETE FROM between_; INSERT between_ VALUES (2, 'b', 0)");
            await old.ReasonAsync("s.a was renamed to s.between_");
        }

        await SqlAsync("ALTER TABLE between_ RENAME COLUMN note TO comment, RENAME b; DELETE FROM b");
        await using App next =
            await StartAsync(feed => feed.RemoveTable("a").Handle<Commented, Handler<Commented>>("b"));

        Assert.Equal(["Delete 1 fragile", "Insert 2 b", "Delete 2 b"], await CallsUntilAsync(next, "Delete 2 b"));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_member_follows_its_renamed_column_into_a_renamed_table(bool hasSeenColumn)
    {
        const string Column = "ALTER TABLE a RENAME COLUMN note TO comment; INSERT a VALUES (2, 'b', 0)";
        await using (App old = await StartedAsync<Noted>())
        {
            if (hasSeenColumn)
            {
                await SqlAsync(Column);
                await CallsUntilAsync(old, "Insert 2 b");
            }
        }

        await SqlAsync($"{(hasSeenColumn ? "DO 0" : Column)}; RENAME TABLE a TO b; INSERT b VALUES (3, 'c', 0)");
        await using App next = await StartAsync(feed => feed.RemoveTable("a").Handle<Noted, Handler<Noted>>("b"));

        await next.CalledAsync("Insert 3 c");
        await next.CalledAsync("Snapshot 1 fragile");
    }

    [Fact]
    public async Task A_version_that_is_ahead_of_the_rename_of_a_table_waits_for_it_and_loses_no_delete()
    {
        await (await StartedAsync<Noted>()).DisposeAsync();
        await using App next = await StartAsync(feed => feed.RemoveTable("a").Handle<Noted, Handler<Noted>>("b"));
        await next.ReasonAsync("replaces s.a with s.b, which does not exist");

        await SqlAsync("DELETE FROM a; RENAME TABLE a TO b");

        await next.CalledAsync("Delete 1 fragile");
    }

    [Fact]
    public async Task A_version_that_is_one_rename_behind_still_gets_the_deletes_before_its_own()
    {
        await (await StartedAsync<Noted>()).DisposeAsync();
        await SqlAsync("DELETE FROM a; RENAME TABLE a TO b; RENAME TABLE b TO c");

        await using App next = await StartAsync(feed => feed.RemoveTable("a").Handle<Noted, Handler<Noted>>("b"));

        await next.CalledAsync("Delete 1 fragile");
        await next.ReasonAsync("s.b was renamed to s.c");
    }

    [Fact]
    public async Task A_rollback_of_the_rename_of_the_only_table_loses_no_delete()
    {
        await SqlAsync("RENAME TABLE a TO b");
        await using (App next = await StartAsync(feed => feed.Handle<Noted, Handler<Noted>>("b")))
        {
            await next.UntilAsync(feed => feed is { Changes: > 0, Snapshot: null });
        }

        await SqlAsync("DELETE FROM b; RENAME TABLE b TO a");
        await using App old = await StartAsync<Noted>();
        await old.Feeds.ExcludeAsync("app", "s.b");

        await old.CalledAsync("Delete 1 fragile");
    }

    [Fact]
    public async Task A_table_that_is_rotated_under_its_name_holds_up_the_feed_until_a_version_accepts_that()
    {
        await using (App old = await StartedAsync<Noted>())
        {
            await SqlAsync("CREATE TABLE n LIKE a; RENAME TABLE a TO old, n TO a; INSERT a VALUES (2, 'b', 0)");
            await old.ReasonAsync(""".Accept("s.a", "truncates")""");
        }

        await using App next = await StartAsync(
            feed => feed.Handle<Noted, Handler<Noted>>("a").Accept("a", "truncates"));
        await next.CalledAsync("Insert 2 b");
    }

    [Fact]
    public async Task A_generated_column_is_sent_again_when_its_expression_changes()
    {
        await SqlAsync("ALTER TABLE a ADD comment VARCHAR(9) AS (CONCAT('old', id)) STORED");
        await using App app = await StartedAsync<Commented>();

        await SqlAsync("ALTER TABLE a MODIFY comment VARCHAR(9) AS (CONCAT('new', id)) STORED");

        Assert.Equal(["Snapshot 1 old1", "Snapshot 1 new1"], await CallsUntilAsync(app, "Snapshot 1 new1"));
    }

    [Fact]
    public async Task Without_snapshots_a_name_that_moves_to_another_column_stops_the_feed()
    {
        await using App app = await StartAsync<Noted>("snapshot: none");
        await app.UntilAsync(feed => feed.State is FeedState.Normal);

        await SqlAsync("ALTER TABLE a RENAME COLUMN note TO level, RENAME COLUMN level TO note");

        await app.UntilAsync(feed => feed is { State: FeedState.Failed, Code: "AO-CAP-8119" });
    }

    [Theory]
    [InlineData("ALTER TABLE a DROP level, ADD level INT DEFAULT 6", "actors would keep their rows")]
    [InlineData("TRUNCATE a", "entities \"levels\" would keep them")]
    public async Task A_statement_that_may_leave_rows_in_actors_stops_the_feed(string statement, string reason)
    {
        await using App app = await App.StartAsync(
            o => o.AddMySqlFeed("app", ConnectionString, feed => feed
                .Handle<Row, Recorder>("a").RouteToEntities("a", "levels", (Leveled row) => $"{row.Level}")),
            _store, o => o.AddEntityClient<int>("levels"));
        await app.CalledAsync("end s.a");

        await SqlAsync(statement);

        Assert.Equal("AO-CAP-8119", (await app.ReasonAsync(reason)).Code);
    }

    [Fact]
    public async Task The_check_names_each_member_that_the_schema_does_not_fill()
    {
        await using App app = await StartAsync(feed => feed.Stream<Entity>("a").Stream<Noted>("a").Stream<Noted>("b"));

        Assert.Equal(
            [
                "Entity.ShipTo has no column ShipTo in s.a.", "Entity.Note has no setter for s.a.note.",
                "Entity.Level is not nullable, but s.a.level is.", "Entity.Id cannot be read from s.a.id (Integer).",
                "No table matches s.b.",
            ],
            (await app.Tester.CheckSchemaAsync(ConnectionString)).AsEnumerable());
    }

    private static bool HasNote(FeedView feed, string text) =>
        feed.Notes.Any(note => note.Contains(text, StringComparison.Ordinal));

    /// <summary>Waits until the call is made and no snapshot is left.</summary>
    private static async Task<string[]> CallsUntilAsync(App app, string call)
    {
        await app.CalledAsync(call);
        await app.Feeds.PauseAsync("app");
        await app.UntilAsync(feed => feed.State is FeedState.Stopped);
        await app.Feeds.ResumeAsync("app");
        await app.Feeds.WaitForSnapshotAsync("app");
        return app.Calls.Events;
    }

    private Task SqlAsync(string sql) => fixture.Server.ExecuteAsync($"USE s; {sql}");

    private Task<App> StartAsync(Action<FeedBuilder> routes, string? settings = null) =>
        App.StartAsync(o => o.AddMySqlFeed("app", ConnectionString, routes, settings), _store);

    private Task<App> StartAsync<T>(string? settings = null)
        where T : class => StartAsync(feed => feed.Handle<T, Handler<T>>("a"), settings);

    private async Task<App> StartedAsync<T>(string? settings = null)
        where T : class
    {
        App app = await StartAsync<T>(settings);
        await app.UntilAsync(feed => feed is { Changes: > 0, Snapshot: null });
        return app;
    }

    private sealed record Noted(int Id, string? Note);

    private sealed record Commented(int Id, string? Comment);

    private sealed record Leveled(int Id, int? Level);

    private sealed record Address([property: Column("town")] string City);

    private sealed class Handler<T>(Calls calls) : IChangeHandler<T>
        where T : class
    {
        public Task HandleAsync(Change<T> change, CancellationToken cancel) => calls.AddAsync(
            $"{change.Kind} {string.Join(' ', typeof(T).GetProperties().Select(one => one.GetValue(change.Row)))}",
            cancel);
    }

    private sealed class Entity
    {
        public Guid Id { get; set; }

        public int Level { get; set; }

        public Address? ShipTo { get; set; }

        public string Note => $"{Id}";
    }
}
