using System.Collections.Concurrent;

namespace ActorOrchestrator.ChangeCapture.Tests.Handlers;

/// <summary>Goal: each job gets its changes in order. Method: the tester, and real jobs on an embedded etcd.</summary>
public sealed class JobRouteTests : IAsyncLifetime
{
    private const int InboxLimit = 8;

    private readonly ConcurrentQueue<(string Job, string Change)> _handled = [];
    private App _app = null!;

    private IJobs<string> Jobs => _app.Get<IJobs<string>>();

    public async Task InitializeAsync() => _app = await App.StartAsync(
        o => o.AddHandlers("app", feed => feed
            .RouteToJobs("s.items", "owners", (Item item) => item.Owner, item => $"from {item.Id}")
            .RouteToJobs("s.rows", "owners", (Row _) => "ann", _ => "from a row")),
        jobs: o => o.AddJobs<string>("owners", RunAsync, jobs => jobs.InboxLimit = InboxLimit));

    public Task DisposeAsync() => _app.DisposeAsync().AsTask();

    [Fact]
    public async Task A_row_that_changes_its_key_leaves_one_job_and_enters_another()
    {
        const string Odd = "../ü %2F\n👍";
        Item[] versions = [new(1, null), new(1, "ann"), new(1, "ann", "x"), new(1, Odd), new(1, null)];

        await _app.Tester.SendTransactionAsync(
        [
            Insert(versions[0]),
            .. versions.Zip(versions[1..], (before, after) => Change.Update(before, after).ToUntyped("s.items")),
            Change.Insert(new Row(9)).ToUntyped("s.rows"), Insert(new(2, "ann")),
        ]);

        Assert.Equal(["Insert 1", "Update 1", "Delete 1", "row", "Insert 2"], await HandledAsync("ann"));
        Assert.Equal(["Insert 1", "Delete 1"], await HandledAsync(Odd));
        Assert.Equal(2, (await Jobs.ListAsync()).Length);
        Assert.Equal("\"from 1\"", (await Jobs.GetStatusAsync("ann"))!.Value);
    }

    [Fact]
    public async Task A_redelivery_is_ignored_but_another_row_with_the_same_number_is_not()
    {
        foreach (int id in (int[])[1, 1, 2])
        {
            await _app.Tester.SendTransactionAsync(Insert(new(id, "ann"), ts: 5));
        }

        Assert.Equal(["Insert 1", "Insert 2"], await HandledAsync("ann"));
    }

    [Fact]
    public async Task If_only_the_older_ids_have_expired_the_newer_changes_are_repeated_too()
    {
        Change[] changes = [Insert(new(1, "ann"), ts: 5), Change.Delete(new Item(1, "ann")).ToUntyped("s.items")];
        await _app.Tester.SendTransactionAsync(changes);
        await ExpireOldestIdAsync();

        await _app.Tester.SendTransactionAsync(changes);

        Assert.Equal(["Insert 1", "Delete 1", "Insert 1", "Delete 1"], await HandledAsync("ann"));
    }

    [Fact]
    public async Task A_full_inbox_holds_the_batch_and_a_small_change_does_not_overtake_a_large_one()
    {
        await Jobs.PutAsync("ann", "");
        await Jobs.PauseAsync("ann");
        await RealTime.UntilAsync(async () => (await Jobs.GetStatusAsync("ann"))!.State is JobState.Paused, () => "");
        Item[] items = [.. Enumerable.Range(1, 12).Select(id => new Item(id, "ann", new('x', id is 7 ? 2_000 : 0)))];

        Task batch = _app.Tester.SendSnapshotAsync("s.items", items);
        await RealTime.Eventually(async () => Assert.Equal(6, (await Jobs.GetInboxAsync("ann"))!.Commands));
        Assert.False(batch.IsCompleted);
        await Jobs.ResumeAsync("ann");
        await batch;

        Assert.Equal(items.Select(item => $"Snapshot {item.Id}"), await HandledAsync("ann"));
    }

    [Fact]
    public async Task A_change_that_no_inbox_can_take_blocks_those_behind_it()
    {
        foreach ((Item item, string error) in new (Item, string)[]
        {
            (new(1, "ann", new('x', 70_000)), "Change<Item> has 70"), (new(1, ""), "has 0 characters"),
            (new(1, new('x', 300)), "has 300 characters"),
        })
        {
            SinkException failure = await Assert.ThrowsAsync<SinkException>(
                () => _app.Tester.SendTransactionAsync(Insert(item), Insert(new(2, item.Owner))));
            Assert.Matches($"s.items.*{error}", failure.Message);
        }

        Assert.Empty(await Jobs.ListAsync());
    }

    [Fact]
    public async Task A_change_that_outweighs_an_empty_inbox_is_not_reported_as_a_full_inbox()
    {
        Task batch = _app.Tester.SendTransactionAsync(Insert(new(1, "ann", new('x', 5_000))));

        SinkException failure = await Assert.ThrowsAsync<SinkException>(() => batch.WaitAsync(RealTime.Patience));
        Assert.Contains("counts as 16, and the InboxLimit of owners is 8", failure.Message, StringComparison.Ordinal);
    }

    private static Change Insert(Item item, long ts = 0) => (Change.Insert(item) with { Ts = ts }).ToUntyped("s.items");

    private async Task ExpireOldestIdAsync()
    {
        await using var etcd = TestClient.Connect(_app.Etcd);
        RangePage ids = await etcd.Kv.RangePagesAsync(KeyRange.Prefix("/jobs/__ao__/jobs/seen/")).SingleAsync();
        await etcd.Kv.DeleteAsync(ids.Kvs.MinBy(id => id.CreateRevision)!.Key.ToStringUtf8());
    }

    private async Task RunAsync(IJob<string> job)
    {
        while (await job.ReceiveAsync() is { } delivery)
        {
            _handled.Enqueue((job.Id, delivery.Message is Change<Item> item ? $"{item.Kind} {item.Row.Id}" : "row"));
            await job.AcknowledgeAsync(delivery);
        }
    }

    private async Task<IEnumerable<string>> HandledAsync(string job)
    {
        await RealTime.Eventually(async () => Assert.Equal(0, (await Jobs.GetInboxAsync(job))?.Commands ?? 0));
        return _handled.ToLookup(one => one.Job, one => one.Change)[job];
    }

    private sealed record Item(int Id, string? Owner, string Text = "");
}
