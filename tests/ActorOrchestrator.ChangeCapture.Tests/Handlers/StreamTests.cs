using Akka.Actor;
using Akka.Streams;
using Akka.Streams.Dsl;

namespace ActorOrchestrator.ChangeCapture.Tests.Handlers;

/// <summary>Goal: a batch is done only when a stream has acknowledged all of it. Method: real streams.</summary>
public sealed class StreamTests
{
    [Fact]
    public async Task A_new_materialization_continues_at_the_first_unacknowledged_change()
    {
        await using App app = await StartAsync(RealTime.Patience);
        Task batch = app.Tester.SendSnapshotAsync<Row>("s.a", new(1), new(2), new(3), new(4));
        IImmutableList<PendingChange<Row>> first = await TakeAsync(app, 3);
        first[2].Acknowledge();
        first[0].Acknowledge();
        first[0].Acknowledge();

        IImmutableList<PendingChange<Row>> second = await TakeAsync(app, 3);
        Assert.Equal([2, 3, 4], second.Select(pending => pending.Change.Row.Id));
        Assert.Equal((true, false), (first[1].IsRevoked, second[0].IsRevoked));
        first[1].Acknowledge();
        second[2].Acknowledge();
        second[1].Acknowledge();

        IImmutableList<PendingChange<Row>> third = await TakeAsync(app, 3);
        Assert.False(batch.IsCompleted);
        third.Reverse().ToList().ForEach(pending => pending.Acknowledge());
        await batch;
    }

    [Fact]
    public async Task A_stalled_stream_says_why_and_its_changes_are_revoked()
    {
        await using App app = await StartAsync(TimeSpan.FromSeconds(1));
        Assert.Matches("ChangeSource<Row> has no consumer", await StallAsync());

        TaskCompletionSource<PendingChange<Row>> emitted = new();
        Task grouped = app.Get<ChangeSource<Row>>().Source.Select(emitted.TrySetResult).Grouped(10)
            .RunForeach(_ => { }, app.Get<ActorSystem>());
        await RealTime.Eventually(async () => Assert.Matches("GroupedWithin instead of Grouped", await StallAsync()));
        Assert.True((await RealTime.Expect(emitted.Task, "a change")).IsRevoked);

        _ = TakeAsync(app, 1);
        Exception replaced = await Assert.ThrowsAnyAsync<Exception>(() => RealTime.Expect(grouped, "the failure"));
        Assert.Matches("only one consumer", replaced.Message);

        async Task<string> StallAsync() =>
            (await Assert.ThrowsAsync<SinkException>(() => app.Tester.SendSnapshotAsync("s.a", new Row(1)))).Message;
    }

    [Fact]
    public async Task A_feed_that_moves_away_revokes_its_changes_and_sends_them_to_the_next_process()
    {
        await using App first = await App.StartAsync(o => Feed(o, "first"));
        await using var etcd = TestClient.Connect(first.Etcd);
        await etcd.Kv.PutAsync("/s/a", "1");
        PendingChange<Pair> unacknowledged = await NextAsync(first);

        await using App second = await App.StartAsync(o => Feed(o, "second"), first);

        Assert.Equal("1", (await NextAsync(second)).Change.Row.Value);
        await RealTime.UntilAsync(() => unacknowledged.IsRevoked);

        // A graceful stop does not wait for the stream that has ended.
        await second.Feeds.PauseAsync("app");
        await RealTime.Eventually(() => Assert.Matches("is stopping, and its stream has no consumer", second.Log));

        static void Feed(ChangeCaptureOptions o, string sink) => o
            .AddHandlers(sink, feed => feed.Stream<Pair>("etcd.kv"))
            .AddFeed(FeedDefinition.Parse($"name: app\nsource: {{ type: etcd, prefix: /s/ }}\nsink:\n  type: {sink}"));

        static Task<PendingChange<Pair>> NextAsync(App app) => RealTime.Expect(
            app.Get<ChangeSource<Pair>>().Source.RunWith(Sink.First<PendingChange<Pair>>(), app.Get<ActorSystem>()),
            "a change");
    }

    private static Task<App> StartAsync(TimeSpan timeout) =>
        App.StartAsync(o => o.AddHandlers("app", feed => feed.Stream<Row>("s.a").WithTimeout(timeout)));

    private static Task<IImmutableList<PendingChange<Row>>> TakeAsync(App app, int count) => RealTime.Expect(
        app.Get<ChangeSource<Row>>().Source.Take(count)
            .RunWith(Sink.Seq<PendingChange<Row>>(), app.Get<ActorSystem>().Materializer()),
        "the changes");

    private sealed record Pair(string Value);
}
