using ActorOrchestrator.Inboxes;

namespace ActorOrchestrator.ChangeCapture.Tests.Handlers;

/// <summary>Goal: each entity gets its changes in order, whatever fails. Method: the tester, and real entities on an
/// embedded etcd.</summary>
public sealed class EntityRouteTests : IAsyncLifetime
{
    private App _app = null!;

    private IEntities<string> Owners => _app.Get<IEntities<string>>();

    public async Task InitializeAsync() => _app = await App.StartAsync(
        o => o.AddHandlers("app", feed => feed.RouteToEntities("s.items", "owners", (Item item) => item.Owner)),
        jobs: o => o.AddEntities<Owner, string>("owners", owners => owners.Partitions = 2));

    public Task DisposeAsync() => _app.DisposeAsync().AsTask();

    [Fact]
    public async Task A_row_that_changes_its_owner_leaves_one_entity_and_enters_another()
    {
        await SendAsync(Change.Insert(new Item(1, "ann", 5)), Change.Update(new Item(1, "ann", 5), new(1, "bob", 6)));

        await RealTime.Eventually(async () => Assert.Equal("Insert 5;Delete 5;", await Owners.GetStateAsync("ann")));
        await RealTime.Eventually(async () => Assert.Equal("Insert 6;", await Owners.GetStateAsync("bob")));
    }

    [Fact]
    public async Task A_change_that_was_overtaken_as_a_dead_letter_is_retried_only_by_its_key()
    {
        await SendAsync(Change.Insert(new Item(1, "ann", -1)), Change.Update(new Item(1, "ann", -1), new(1, "ann", 2)));
        await RealTime.Eventually(async () => Assert.Equal("Update 2;", await Owners.GetStateAsync("ann")));
        InboxEntry dead = Assert.Single(await Owners.ListDeadLettersAsync(10));

        Assert.Equal(0, await Owners.RetryDeadLettersAsync());
        Assert.Contains("only by its key", dead.LastError, StringComparison.Ordinal);
        Assert.Equal(1, await Owners.RetryDeadLettersAsync(dead.Key));
    }

    [Theory]
    [InlineData(null, false)]
    [InlineData(5, true)]
    public void A_change_becomes_a_dead_letter_only_after_a_limit_that_the_application_has_set(int? limit, bool isDead)
    {
        var options = new JobOptions();
        if (limit is { } deliveries)
        {
            options.MaxDeliveries = deliveries;
        }

        var header = new MessageHeader(MessageHeader.Format, "Change", default) { KeepsOrder = true, Attempts = 9_999 };
        string name = InboxKeys.Commands + InboxKeys.Stamp(1, 1, 1);
        var entry = new StoredMessage(name, StoredMessage.Encode(header, []));

        StoredMessage next = Redelivery.AfterFailure(entry, "down", isPermanent: false, options, default);

        Assert.Equal(isDead, Redelivery.IsDeadLetter(next));
    }

    private Task SendAsync(params Change<Item>[] changes) =>
        _app.Tester.SendTransactionAsync([.. changes.Select(change => change.ToUntyped("s.items"))]);

    private sealed record Item(int Id, string Owner, int Value);

    private sealed class Owner : EntityActor<string>
    {
        public Owner()
            : base("") => Command<Change<Item>>(change =>
        {
            State += change.Row.Value < 0
                ? throw new PermanentFailureException("negative")
                : $"{change.Kind} {change.Row.Value};";
        });
    }
}
