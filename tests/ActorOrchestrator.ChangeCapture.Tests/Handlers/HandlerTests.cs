using Microsoft.Extensions.DependencyInjection;

namespace ActorOrchestrator.ChangeCapture.Tests.Handlers;

/// <summary>Goal: scopes, failures and declarations of handlers. Method: the tester, or a feed from etcd.</summary>
public sealed class HandlerTests
{
    [Fact]
    public async Task Each_batch_has_a_scope_that_is_flushed_unless_a_call_has_failed()
    {
        await using ServiceProvider services = Declare(feed => feed.Handle<Row, Recorder>("a*"));
        (Calls calls, FeedTester tester) = (services.GetRequiredService<Calls>(), new(services, "app"));
        await tester.SendSnapshotAsync<Row>("s.a1");
        calls.Then = (_, _) => throw new SinkException("never", isFinal: true, new IOException("cause"));

        SinkException failure = await Assert.ThrowsAsync<SinkException>(() => tester.SendTruncateAsync("s.a2"));

        Assert.Equal(["end s.a1", "flush", "dispose", "truncate s.a2", "dispose"], calls.All);
        Assert.True(failure.IsFinal);
        Assert.Matches("^Recorder failed .*s.a2.*never.*cause", failure.Message);
    }

    [Fact]
    public async Task The_tester_splits_a_change_of_the_key()
    {
        await using ServiceProvider services = Declare(feed => feed.Handle<Row, Recorder>("a"));

        await new FeedTester(services, "app").SendTransactionAsync(
            Change.Update(new Row(1), new Row(1)).ToUntyped("s.a"),
            Change.Update(new Row(1), new Row(2)).ToUntyped("s.a"));

        Assert.Equal(
            ["Update s.a 1", "Delete s.a 1", "Insert s.a 2", "commit"], services.GetRequiredService<Calls>().Events);
    }

    [Fact]
    public async Task A_handler_that_blocks_is_named_and_canceled_and_is_retried_only_after_it_has_returned()
    {
        await using App app = await App.StartAsync(o => o
            .AddFeed(FeedDefinition.Parse("name: app\nsource: { type: etcd, prefix: /s/ }\nsink: { type: app }"))
            .AddHandlers("app", feed => feed.Handle<Pair, Pairs>("etcd.kv").WithTimeout(TimeSpan.FromSeconds(1))));
        await using var etcd = TestClient.Connect(app.Etcd);
        await app.CalledAsync("end etcd.kv");
        using var release = new ManualResetEventSlim();
        CancellationToken token = default;
        app.Calls.Then = async (_, cancel) =>
        {
            token = cancel;
            release.Wait(RealTime.Patience, CancellationToken.None);
        };

        await etcd.Kv.PutAsync("/s/a", "1");
        await app.ReasonAsync("Pairs is still busy on a change of etcd.kv");
        await RealTime.UntilAsync(() => token.IsCancellationRequested);
        Assert.Equal(["end etcd.kv", "1"], app.Calls.All);
        release.Set();

        await app.CalledAsync("commit");
        Assert.Equal(["end etcd.kv", "1", "1", "commit"], app.Calls.All);
    }

    [Theory]
    [InlineData("!a", null, "is an exclusion")]
    [InlineData("a, b", null, "unexpected character")]
    [InlineData(null, null, "has no tables")]
    [InlineData("a", "tables: [s.b]", "tables cannot be set")]
    [InlineData("a", "snapshots: none", "snapshots")]
    public void An_invalid_declaration_is_refused_at_once(string? table, string? settings, string error)
    {
        Exception refusal = Assert.ThrowsAny<Exception>(
            () => Declare(feed => _ = table is null ? feed : feed.Stream<Row>(table), settings));

        Assert.Contains(error, refusal.Message, StringComparison.Ordinal);
    }

    private static ServiceProvider Declare(Action<FeedBuilder> routes, string? settings = null) =>
        new ServiceCollection().AddSingleton<Calls>()
            .AddChangeCapture("c", o => o.AddMySqlFeed("app", "Server=127.0.0.1;Uid=u;Database=s", routes, settings))
            .BuildServiceProvider(validateScopes: true);

    private sealed record Pair(string Value);

    private sealed class Pairs(Calls calls) : IChangeHandler<Pair>
    {
        public Task HandleAsync(Change<Pair> change, CancellationToken cancel) =>
            calls.AddAsync(change.Row.Value, cancel);

        Task IChangeHandler.OnTransactionEndAsync(ChangeOrigin transaction, CancellationToken cancel) =>
            calls.AddAsync("commit", cancel);

        Task IChangeHandler.OnSnapshotEndAsync(string table, CancellationToken cancel) =>
            calls.AddAsync($"end {table}", cancel);
    }
}
