using ActorOrchestrator.ChangeCapture.Tests.Support;
using ActorOrchestrator.Inboxes;

namespace ActorOrchestrator.ChangeCapture.Tests.Handlers.Deploys;

/// <summary>Goal: a change that waits in an inbox during a deploy gets what migrations have given its row, and no value
/// is made up. Method: an old version that only stores changes, and then a new one that runs the entities.</summary>
[Trait(Tier.Name, Tier.Slow)]
public sealed class WaitingChangeTests(ServerFixture fixture) : IClassFixture<ServerFixture>, IAsyncLifetime
{
    private App _store = null!;

    public async Task InitializeAsync()
    {
        await fixture.Server.ExecuteAsync("CREATE OR REPLACE DATABASE s; CREATE TABLE s.a (id INT KEY, note TEXT)");
        _store = await App.StartAsync(_ => { });
    }

    public Task DisposeAsync() => _store.DisposeAsync().AsTask();

    [Theory]
    [InlineData("ALTER TABLE a ADD priority INT NOT NULL DEFAULT 7, RENAME COLUMN note TO comment", 7)]
    [InlineData("ALTER TABLE a ADD p INT DEFAULT 7, CHANGE note comment TEXT; ALTER TABLE a CHANGE p priority INT", 7)]
    [InlineData("ALTER TABLE a ADD priority INT, CHANGE note comment TEXT; ALTER TABLE a MODIFY priority INT NOT NULL",
        0)]
    public async Task It_gets_the_names_and_values_of_later_migrations(string migration, int priority)
    {
        await StoreAsync("a", "INSERT a VALUES (1, 'fragile')", changes: 1);
        await SqlAsync($"DELETE FROM a; {migration}");

        await using App next = await StartNextAsync("a");

        await ReceivedAsync(next, "1", $"Insert fragile {priority};Delete fragile {priority};");
    }

    [Fact]
    public async Task An_unread_column_is_known_only_where_it_has_kept_the_value_of_its_migration()
    {
        await StoreAsync(
            "a",
            "ALTER TABLE a ADD p INT NOT NULL DEFAULT 7; INSERT a VALUES (1, 'kept', 7), (2, 'set', 8); DELETE FROM a",
            changes: 4);
        await SqlAsync("ALTER TABLE a RENAME COLUMN note TO comment, RENAME COLUMN p TO priority");

        await using App next = await StartNextAsync("a");

        await ReceivedAsync(next, "1", "Insert kept 7;Delete kept 7;");
        await RefusedAsync(next, "2");
    }

    [Theory]
    [InlineData("a", "ALTER TABLE a ADD IF NOT EXISTS priority INT NOT NULL DEFAULT 7")]
    [InlineData("a*", "CREATE TABLE a2 (id INT KEY, comment TEXT); ALTER TABLE a2 ADD priority INT NOT NULL DEFAULT 7")]
    public async Task A_column_that_its_table_had_already_gets_no_value(string rule, string migration)
    {
        await SqlAsync("ALTER TABLE a ADD priority INT");
        await StoreAsync(rule, "INSERT a VALUES (2, 'set', 8)", changes: 1);
        await SqlAsync($"ALTER TABLE a RENAME COLUMN note TO comment; {migration}; INSERT a VALUES (1, 'new', 9)");

        await using App next = await StartNextAsync(rule);

        await RealTime.Eventually(async () => Assert.NotNull(await next.Get<IEntities<string>>().GetStateAsync("1")));
        await RefusedAsync(next, "2");
    }

    private static Task ReceivedAsync(App app, string id, string changes) => RealTime.Eventually(async () =>
        Assert.Equal(changes, await app.Get<IEntities<string>>().GetStateAsync(id)));

    /// <summary>Waits for a failure that is not about the renamed column, so the migrations were known by then.
    /// </summary>
    private static async Task RefusedAsync(App app, string id)
    {
        IEntities<string> orders = app.Get<IEntities<string>>();
        await RealTime.Eventually(async () => Assert.Contains(
            "without a column for Order.Priority. ", (await orders.GetInboxAsync(id)).LastError,
            StringComparison.Ordinal));
        Assert.Null(await orders.GetStateAsync(id));
    }

    private Task SqlAsync(string sql) => fixture.Server.ExecuteAsync($"USE s; {sql}");

    private async Task StoreAsync(string rule, string sql, int changes)
    {
        await using App old = await StartAsync(
            feed => feed.RouteToEntities(rule, "orders", (Old.Order row) => $"{row.Id}"),
            o => o.AddEntityClient<string>("orders"));
        await old.UntilAsync(feed => feed is { State: FeedState.Normal, Snapshot: null });
        await SqlAsync(sql);
        await old.UntilAsync(feed => feed.Changes >= changes);
    }

    private Task<App> StartNextAsync(string rule) => StartAsync(
        feed => feed.RouteToEntities(rule, "orders", (Next.Order row) => $"{row.Id}"),
        o => o.AddEntities<Next.Entity, string>("orders", orders =>
        {
            orders.Partitions = 2;
            orders.RedeliveryDelay = TimeSpan.FromMilliseconds(100);
        }));

    private Task<App> StartAsync(Action<FeedBuilder> routes, Action<OrchestratorOptions> entities) => App.StartAsync(
        o => o.AddMySqlFeed("app", $"{fixture.Server.ConnectionString};Database=s", routes), _store, entities);

    private static class Old
    {
        public sealed record Order(int Id, string Note);
    }

    private static class Next
    {
        public sealed record Order(int Id, string Comment, int Priority);

        public sealed class Entity : EntityActor<string>
        {
            public Entity()
                : base("") => Command<Change<Order>>(change =>
            {
                State += $"{change.Kind} {change.Row.Comment} {change.Row.Priority};";
            });
        }
    }
}
