using ActorOrchestrator.ChangeCapture;
using ActorOrchestrator.DataMigration;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace ActorOrchestrator.Dashboard.Tests.Support;

/// <summary>
/// A real cluster in this process. n1, n2 and n3 merge the tables of three sources, and n2 leads, since n1 has
/// resigned. The task orders waits for west to reach a schema change; in the task customers, north contradicts east.
/// A capture runs the feed audit; the feed search waits for a sink that no capture has. One job is paused.
/// </summary>
public class SeededCluster : IAsyncLifetime
{
    public const string OrdersLock = "orders-`shop`.`orders`";
    public const string CustomersLock = "customers-`shop`.`customers`";

    private IHost _capture = null!;

    internal Store Store { get; private set; } = null!;

    internal Shards Shards { get; private set; } = null!;

    /// <summary>The members, in the order of their names.</summary>
    internal List<App> Nodes { get; } = [];

    /// <summary>The dashboard of n1, which may change things.</summary>
    internal App App => Nodes[0];

    /// <summary>The member that answers no request, although it keeps its lease.</summary>
    internal string? Silent { get; set; }

    /// <summary>The default of a new column.</summary>
    protected virtual string Default => "none";

    /// <summary>The name of the column that sources disagree on.</summary>
    protected virtual string Column => "tier";

    /// <summary>The name of the third member.</summary>
    protected virtual string Third => "n3";

    public async Task InitializeAsync()
    {
        Store = await Store.StartAsync();
        Shards = new Shards(Store.Folder);
        foreach (string name in (string[])["n1", "n2", Third])
        {
            Nodes.Add(await StartNodeAsync(name));
            await App.UntilAsync(
                "cluster", all => all["members"]!.AsArray().Count(one => one!["place"] is not null), Nodes.Count);
        }

        await App.UntilAsync("status", status => (bool)status["isLeader"]!, true);
        await App.PostAsync("leader/resign");
        await StartFeedsAsync();
        await StartTasksAsync();
        await Store.Etcd.Kv.PutAsync("/dm/default/__ao__/jobs/plan/spec/tenants/acme", "{\"paused\":true}\n{}");
        await Store.Etcd.Kv.PutAsync("/shop/settings", """{"currency":"EUR","shards":3,"open":true}""");
        await Store.Etcd.Kv.PutAsync("/shop/settings", """{"currency":"EUR","shards":4,"open":true}""");
        await Store.Etcd.Kv.PutAsync("/shop/stock/tea", "12");
        await App.UntilAsync(
            "changefeeds", feeds => feeds.Rows("feed", "state", "changes"), "audit normal 3, search pending 0");
    }

    public async Task DisposeAsync()
    {
        await _capture.StopAsync();
        _capture.Dispose();
        await Task.WhenAll(Nodes.Select(node => node.DisposeAsync().AsTask()));
        await Store.DisposeAsync();
    }

    internal Task<App> StartNodeAsync(string name) => App.StartAsync((builder, address) => builder.Services
        .AddActorOrchestrator("migration", o =>
        {
            (o.Advanced.Address, o.Advanced.RestartInterval) = (address, TimeSpan.FromSeconds(1));
            o.UseEtcd(Store.Address).AddMigrationMaster().AddMigrationWorker(
                new MigrationWorkerOptions(name, Path.Combine(Store.Folder, $"worker-{Nodes.Count}")) { Capacity = 2 });
        })
        .AddActorOrchestratorDashboard(o =>
        {
            (o.AllowCommands, o.FeedCluster) = (true, "default");
            o.KeyPrefixes.Add("/shop/");
        }),
        (app, _) => app.Use((http, next) =>
            name.Equals(Silent, StringComparison.Ordinal) ? Results.StatusCode(503).ExecuteAsync(http) : next(http)));

    private async Task StartTasksAsync()
    {
        var client = new MigrationClient(Store.Etcd);
        await App.UntilAsync("workers", workers => workers.AsArray().Count(one => $"{one!["stage"]}" is "free"), 3);
        foreach (MigrationCommand command in Shards.Create())
        {
            Assert.IsType<MigrationReply.Accepted>(await client.AskAsync(command, TimeSpan.FromMinutes(1)));
        }

        await App.UntilAsync("sources", sources => sources.Rows("state"), "served, served, served");
        Assert.IsType<MigrationReply.Accepted>(await client.AskAsync(Shards.Merge("orders", "pessimistic")));
        Assert.IsType<MigrationReply.Accepted>(await client.AskAsync(Shards.Merge("customers", "optimistic")));
        await App.UntilAsync("tasks", tasks => tasks.Rows("task"), "customers, orders");
        await App.UntilAsync("tasks/orders/subtasks", all => all.Rows("unit", "rows"), "sync 20, sync 20, sync 20");
        await App.UntilAsync("tasks/customers/subtasks", all => all.Rows("unit", "rows"), "sync 10, sync 10, sync 10");

        Shards.Alter("east", $"ALTER TABLE orders ADD COLUMN note VARCHAR(200) DEFAULT '{Default}'");
        Shards.Alter("east", $"ALTER TABLE customers ADD COLUMN `{Column}` INT DEFAULT 0");
        await App.UntilAsync("locks", locks => locks.Rows("task", "state"), "customers none, orders waiting");
        Shards.Alter("north", $"ALTER TABLE orders ADD COLUMN note VARCHAR(200) DEFAULT '{Default}'");
        Shards.Alter("north", $"ALTER TABLE customers ADD COLUMN `{Column}` VARCHAR(200) DEFAULT '{Default}'");
        await App.UntilAsync("locks", locks => locks.Rows("state"), "detected, waiting");
        await App.UntilAsync(
            "locks", locks => locks[1]!["sources"]!.AsArray().Count(one => one!["since"] is not null), 2);
    }

    private async Task StartFeedsAsync()
    {
        HostApplicationBuilder builder = Host.CreateEmptyApplicationBuilder(null);
        builder.Services.AddChangeCapture(
            "default", o => o.UseEtcd(Store.Address).Configure(own => own.MemberId = "c1"));
        _capture = builder.Build();
        await _capture.StartAsync();
        var feeds = new FeedClient(Store.Etcd);
        await feeds.ApplyAsync(FeedDefinition.Parse($$"""
            name: audit
            source: { type: etcd, prefix: /shop/ }
            sink: { type: file, folder: '{{Path.Combine(Store.Folder, "audit")}}' }
            """));
        await feeds.ApplyAsync(FeedDefinition.Parse("""
            name: search
            source: { type: etcd, prefix: /shop/stock/ }
            sink: { type: index }
            """));
        await App.UntilAsync("changefeeds", all => all.Rows("state", "snapshot"), "normal -, pending -");
    }
}
