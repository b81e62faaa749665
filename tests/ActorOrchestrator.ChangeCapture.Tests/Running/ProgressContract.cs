using System.Text.Json;
using ActorOrchestrator.ChangeCapture.Tests.Support;

namespace ActorOrchestrator.ChangeCapture.Tests.Running;

/// <summary>Goal: a slow sink gets everything once, and tables do not share a topic. Method: a capture in a host, on a
/// real server.</summary>
[Trait(Tier.Name, Tier.Slow)]
public sealed class ProgressContract(FeedServer fixture) : IClassFixture<FeedServer>
{
    private LocalServer Server => fixture.Server;

    [Fact]
    public async Task A_pause_inside_a_snapshot_or_a_transaction_repeats_nothing()
    {
        const int Rows = 700;
        await Writers.FillAsync(Server, "p", Rows);
        await using Receiver hook = await Receiver.StartAsync();
        hook.Answer = async _ =>
        {
            await Task.Delay(100);
            return 204;
        };
        await using Rig rig = await Rig.StartAsync(
            $"{Rig.Source(Server)}tables: [p.t]\nsink: {{ type: http, url: '{hook.Url}', max-changes: 10 }}");

        await PauseBeforeAsync(Rows);
        await Server.ExecuteAsync("UPDATE p.t SET v = 1");
        await PauseBeforeAsync(2 * Rows);

        string[] rows = [.. hook.Requests.SelectMany(request => JsonElement.Parse(request.Body).EnumerateArray())
            .Select(one => $"{one.GetProperty("after")}")];
        Assert.Equal((2 * Rows, 2 * Rows), (rows.Length, rows.Distinct().Count()));
        Assert.Distinct(hook.Requests.Select(request => request.Headers["webhook-id"]));

        async Task PauseBeforeAsync(int end)
        {
            await rig.UntilAsync(feed => feed.Changes > end - Rows + 60);
            await rig.PauseAsync();
            Assert.InRange((await rig.Feeds.GetAsync(Rig.Feed)).Changes, 0, end - 1);
            await rig.Feeds.ResumeAsync(Rig.Feed);
            await rig.UntilAsync(feed => feed is { Snapshot: null, Delay.Ticks: 0 } && feed.Changes >= end);
        }
    }

    [Fact]
    public async Task A_snapshot_ends_while_writers_stay_ahead_of_the_sink()
    {
        const int Rows = 2_100;
        await Writers.FillAsync(Server, "s", Rows);
        await Server.ExecuteAsync("CREATE TABLE s.busy LIKE s.t; INSERT s.busy SELECT * FROM s.t WHERE a < 100");
        await using Rig rig = await Rig.StartAsync($"{Rig.Source(Server)}tables: [s.*]\nsnapshot: none");
        await rig.LiveAsync();
        await rig.PauseAsync();
        await Server.ExecuteAsync(string.Concat(Enumerable.Repeat("UPDATE s.busy SET v = v + 1;", 20)));
        await rig.Feeds.SnapshotAsync(Rig.Feed, ["s.t"]);

        // Whenever it has got a backlog's end, the next backlog waits already.
        rig.Consumer.Before = batch => Server.ExecuteAsync(string.Concat(Enumerable.Repeat(
            "UPDATE s.busy SET v = v + 1; UPDATE s.t SET v = v + 1 WHERE a = 299;", 1 + (batch.Length / 700))));
        await rig.Feeds.ResumeAsync(Rig.Feed);
        await rig.UntilAsync(feed => feed is { Snapshot: null, Changes: > Rows });
        rig.Consumer.Before = _ => Task.CompletedTask;

        Change[] all = rig.Consumer.Changes;
        Assert.InRange(Array.FindLastIndex(all, one => one.Kind is ChangeKind.Snapshot), Rows - 7, 25_000);
        var values = all.Where(one => one.Table.Name is "t")
            .ToLookup(one => (one.Row![0], one.Row[1]), one => one.Row!.Get<int>("v"));
        Assert.Equal(Rows, values.Count);
        Assert.All(values, key => Assert.Equal(key.Order(), key));
    }

    [Fact]
    public async Task A_table_that_would_share_a_topic_stops_the_feed_until_names_are_escaped()
    {
        await Server.ExecuteAsync("CREATE DATABASE n; CREATE TABLE n.订单 (id INT PRIMARY KEY)");
        await using Receiver hook = await Receiver.StartAsync();
        string feed = $"{Rig.Source(Server)}tables: [n.*]\nformat: row\nsink: {{ type: http, url: '{hook.Url}' }}\n";
        await using Rig rig = await Rig.StartAsync(feed);
        await rig.LiveAsync();

        await Server.ExecuteAsync("CREATE TABLE n.用户 LIKE n.订单; INSERT n.用户 VALUES (1)");
        FeedView failed = await rig.UntilAsync(one => one.State is FeedState.Failed);
        await rig.ApplyAsync($"{feed}topic-names: escaped");
        await rig.UntilAsync(one => one.Changes is 1);

        Assert.StartsWith(
            "`n`.`订单` and `n`.`用户` would share the topic shop.n.__.", failed.Reason, StringComparison.Ordinal);
        Assert.Equal(
            "shop.n._u7528_u6237",
            JsonElement.Parse(Assert.Single(hook.Requests).Body)[0].GetProperty("topic").GetString());
    }
}
