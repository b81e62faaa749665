using System.Text.Json.Nodes;
using ActorOrchestrator.DataMigration;

namespace ActorOrchestrator.Dashboard.Tests.Api;

/// <summary>
/// Goal: each command of the control planes does what it says, and its preview does nothing.
/// Method: a seeded cluster, which each test leaves as it was but for the lock that it ends.
/// </summary>
public sealed class CommandTests(SeededCluster cluster) : IClassFixture<SeededCluster>
{
    private App App => cluster.App;

    [Fact]
    public async Task A_task_is_paused_resumed_and_stopped_and_its_lock_is_forced()
    {
        string orders = Uri.EscapeDataString(SeededCluster.OrdersLock);
        Assert.StartsWith("east executes ALTER TABLE", await App.PostAsync($"locks/{orders}/unlock?dryRun=true"),
            StringComparison.Ordinal);
        (await App.GetAsync("locks")).Where("task", "orders");
        await App.PostAsync($"locks/{orders}/unlock");
        await App.UntilAsync(
            "tasks/orders/subtasks", all => all.Rows("stage", "lock"), "running -, running -, running -");

        Assert.Equal("Task orders on west is paused until it is resumed.",
            await App.PostAsync("tasks/orders/pause?source=west"));
        await App.UntilAsync("tasks/orders/subtasks", all => all.Rows("stage"), "running, running, paused");
        await App.PostAsync("tasks/orders/resume");
        await App.UntilAsync("tasks/orders/subtasks", all => all.Rows("stage"), "running, running, running");

        // The page asks again if the preview differs from the one that was confirmed.
        string preview = await App.PostAsync("tasks/orders/stop?dryRun=true");
        Assert.Equal(preview, await App.PostAsync("tasks/orders/stop?dryRun=true"));
        await App.PostAsync("tasks/orders/stop");
        await App.UntilAsync("tasks", all => all.Rows("task"), "customers");
        await new MigrationClient(cluster.Store.Etcd).AskAsync(cluster.Shards.Merge("orders", "pessimistic"));
        await App.UntilAsync("tasks", all => all.Rows("task"), "customers, orders");
        Assert.NotEqual(preview, await App.PostAsync("tasks/orders/stop?dryRun=true"), StringComparer.Ordinal);

        await App.PostAsync("tasks/orders/stop");
        await App.UntilAsync("tasks", all => all.Rows("task"), "customers");
    }

    [Fact]
    public async Task A_table_that_waits_in_an_optimistic_lock_needs_a_decision()
    {
        string unlock = $"locks/{Uri.EscapeDataString(SeededCluster.CustomersLock)}/unlock";
        await App.UntilAsync("locks", all => $"{all[0]!["state"]}", "detected");

        Assert.Equal("400 AO-API-9504", await App.TryAsync(HttpMethod.Post, unlock));
        Assert.Equal("400 AO-API-9504", await App.TryAsync(HttpMethod.Post, $"{unlock}?execute=false&source=west"));
        Assert.StartsWith("`shard`.`customers` of north skips ALTER", await App.PostAsync($"{unlock}?execute=false"),
            StringComparison.Ordinal);
        await App.UntilAsync("locks", all => all.AsArray().Any(one => (bool)one!["hasConflict"]!), false);
    }

    [Fact]
    public async Task One_feed_is_returned_by_its_name() =>
        Assert.Equal("search", $"{(await App.GetAsync("changefeeds/search"))["feed"]}");

    [Theory]
    [InlineData("sources/east")]
    [InlineData("sources/east?dryRun=true")]
    [InlineData("sources/none")]
    public async Task A_source_that_a_task_uses_or_that_is_missing_is_not_removed(string path) =>
        Assert.StartsWith("409 AO-SCH", await App.TryAsync(HttpMethod.Delete, path), StringComparison.Ordinal);

    [Fact]
    public async Task Sources_are_moved_by_transfer_rebalance_and_drain()
    {
        Assert.StartsWith("409 AO-SCH", await App.TryAsync(
            HttpMethod.Post, "sources/east/transfer?worker=none&dryRun=true"), StringComparison.Ordinal);
        Assert.Contains(
            "is carrying it out", await App.PostAsync("sources/east/transfer?worker=n2"), StringComparison.Ordinal);
        await SettledAsync("bound 0", "n1");
        JsonNode transfer = (await App.GetAsync("operations")).Where("kind", "transfer-source");
        Assert.StartsWith("409", await App.TryAsync(HttpMethod.Post, $"operations/{transfer["operation"]}/cancel"),
            StringComparison.Ordinal);

        JsonNode move = Assert.Single((await App.GetAsync("rebalance")).AsArray())!;
        await App.PostAsync($"rebalance?move={move["source"]}={move["to"]}");
        await SettledAsync("bound 1", "n1");
        Assert.Single((await App.GetAsync("journal?search=1 source will move")).AsArray());

        await App.PostAsync("workers/n3/cordon");
        Assert.Equal(
            "false false, false false, true false", (await App.GetAsync("workers")).Rows("isCordoned", "isDraining"));
        Assert.False((bool)(await App.GetAsync("sources/east/placement")).Where("worker", "n3")["mayServe"]!);
        await App.PostAsync("workers/n3/drain");
        await SettledAsync("bound 0", "n3");
        await App.PostAsync("workers/n3/uncordon");
        Assert.Equal("false, false, false", (await App.GetAsync("workers")).Rows("isCordoned"));
        Assert.All((await App.GetAsync("journal?subject=source:west")).AsArray(), one =>
            Assert.Equal("source:west", $"{one!["subject"]}"));

        async Task SettledAsync(string load, string worker)
        {
            await App.UntilAsync("workers", all => $"bound {all.Where("worker", worker)["used"]}", load);
            await App.UntilAsync("operations", all => all.AsArray().All(one => $"{one!["state"]}" is "done"), true);
            await App.UntilAsync("tasks", all => all.AsArray().All(one => $"{one!["summary"]}" is "Running"), true);
        }
    }

    [Fact]
    public async Task A_feed_is_paused_resumed_and_removed()
    {
        await App.PostAsync("changefeeds/audit/remove?dryRun=true");
        await App.PostAsync("changefeeds/audit/pause");
        await App.UntilAsync("changefeeds", all => all.Rows("state"), "stopped, pending");
        Assert.EndsWith(
            "AO-CAP-8302",
            await App.TryAsync(HttpMethod.Post, "changefeeds/audit/resume?skip=0-1-5"),
            StringComparison.Ordinal);
        await App.PostAsync("changefeeds/audit/resume?from=999999999");
        await App.UntilAsync("changefeeds/audit", one => $"{one["code"]}", "AO-CAP-8113");
        await App.PostAsync("changefeeds/audit/resume");
        await App.UntilAsync("changefeeds", all => all.Rows("state"), "normal, pending");
        await App.PostAsync("changefeeds/search/remove");

        Assert.Equal("audit", (await App.GetAsync("changefeeds")).Rows("feed"));
    }

    [Fact]
    public async Task The_password_of_a_source_is_in_no_answer()
    {
        var server = new DatabaseServer("127.0.0.1", 1, "root")
        {
            Password = new Secret("hunter2"),
            Security = new TlsSettings(Key: new Secret("hunter3")),
        };
        var source = new SourceConfig("db") { Flavor = "mysql", Enable = false, From = new() { Server = server } };
        Assert.IsType<MigrationReply.Accepted>(
            await new MigrationClient(cluster.Store.Etcd).AskAsync(new MigrationCommand.AddSource(source)));
        await App.UntilAsync("sources", all => $"{all[0]!["from"]}", "127.0.0.1:1");
        RangeResponse stored = await cluster.Store.Etcd.Kv.GetAsync(KeyRange.Prefix("/dm/"));
        Assert.DoesNotContain(stored.Kvs, pair =>
            pair.Value.ToStringUtf8().Contains("hunter", StringComparison.Ordinal));
        string[] holders =
        [
            .. from pair in stored.Kvs
               where pair.Value.ToStringUtf8().Contains("$secret", StringComparison.Ordinal)
               select $"keys/value?key={Uri.EscapeDataString(pair.Key.ToStringUtf8())}",
        ];

        Assert.NotEmpty(holders);
        foreach (string route in (string[])[.. holders, "sources", "journal", "operations", "cluster/events"])
        {
            Assert.DoesNotContain("hunter", $"{await App.GetAsync(route)}", StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task A_name_in_a_path_may_hold_a_slash() => Assert.Equal(
        "There is no task a/b.", $"{(await App.SendAsync(HttpMethod.Get, "tasks/a%2Fb/subtasks")).Answer["title"]}");

    [Theory]
    [InlineData("GET", "tasks/none/subtasks", "404 AO-API-9503")]
    [InlineData("GET", "changefeeds/none", "404 AO-API-9503")]
    [InlineData("GET", "errors/AO-XYZ-1", "404 AO-API-9503")]
    [InlineData("GET", "cluster/series?since=yesterday", "400 AO-API-9504")]
    [InlineData("GET", "keys/value", "400 AO-API-9504")]
    [InlineData("POST", "tasks/orders/1", "400 AO-API-9504")]
    [InlineData("POST", "leader/resign?dryRun=yes", "400 AO-API-9504")]
    [InlineData("POST", "cluster/members/n9/resign", "404 AO-API-9503")]
    [InlineData("POST", "cluster/members/n2/pause", "400 AO-API-9504")]
    [InlineData("POST", "cluster/members/n2/pause?reactor=none", "404 AO-API-9503")]
    [InlineData("POST", "changefeeds/none/pause", "404 AO-API-9503")]
    [InlineData("POST", "store/defragment?endpoint=http://127.0.0.1:1", "404 AO-API-9503")]
    [InlineData("POST", "store/move-leader?to=1", "404 AO-API-9503")]
    public async Task Bad_input_is_refused_with_a_code(string method, string path, string answer) =>
        Assert.Equal(answer, await App.TryAsync(new HttpMethod(method), path));
}
