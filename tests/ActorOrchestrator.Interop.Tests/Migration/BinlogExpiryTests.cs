using System.Text.Json.Nodes;
using ActorOrchestrator.Cli;
using ActorOrchestrator.Cli.LocalServers;
using ActorOrchestrator.Interop.Tests.Cli;
using ActorOrchestrator.Interop.Tests.Snapshots;

namespace ActorOrchestrator.Interop.Tests.Migration;

/// <summary>
/// Goal: a task that is paused and forgotten has an alert before its source purges the binlog.
/// Method: a node and a real database that keeps its binlog for seconds.
/// </summary>
[Collection(Lanes.Work)]
[Trait(Tier.Name, Tier.Slow)]
public sealed class BinlogExpiryTests : IDisposable
{
    private readonly AoShell _ao = new();

    public void Dispose() => _ao.Dispose();

    [Fact]
    public async Task The_alert_of_a_paused_task_outlasts_a_restart_of_its_node_and_ends_when_it_has_caught_up()
    {
        await using LocalServer db = await Databases.StartAsync(ServerKind.MariaDb);
        await db.ExecuteAsync("SET GLOBAL binlog_expire_logs_seconds = 6");
        await db.ExecuteAsync("CREATE DATABASE shop; CREATE TABLE shop.t (id INT PRIMARY KEY)");
        await using ServerProcess etcd = await ServerProcess.StartAsync();
        string login = $"{{ host: {db.Host}, port: {db.Port}, user: {db.User}, password: '{db.Password}' }}";
        await File.WriteAllTextAsync(_ao.In("source.yaml"), $"source-id: east\nfrom: {login}");
        await File.WriteAllTextAsync(_ao.In("task.yaml"), $$"""
            name: t
            task-mode: all
            target-database: {{login}}
            mysql-instances: [{ source-id: east, block-allow-list: shop, route-rules: [copy] }]
            block-allow-list: { shop: { do-dbs: [shop] } }
            routes: { copy: { schema-pattern: shop, target-schema: copy } }
            """);
        await using (AoNode first = await StartNodeAsync(etcd))
        {
            await RunAsync(etcd, "source add source.yaml --wait", "task start task.yaml --wait");
            await RunAsync(etcd, "task wait t --caught-up", "task pause t --yes --wait");
            await UntilAlertsAsync(etcd, "AO-MST-4321");
            await first.StopAsync();
        }

        await using AoNode second = await StartNodeAsync(etcd);
        await UntilAlertsAsync(etcd, "AO-MST-4321");
        await RunAsync(etcd, "task resume t --wait");
        await UntilAlertsAsync(etcd, "");
    }

    private Task<AoNode> StartNodeAsync(ServerProcess etcd) => AoNode.StartAsync(
        new EtcdAddress(etcd.Endpoint), "a", ImmutableDictionary<string, string>.Empty, "--data", _ao.In("node"));

    private async Task RunAsync(ServerProcess etcd, params string[] commands)
    {
        foreach (string command in commands)
        {
            (int exit, string output) = await _ao.TryAsync($"{command} --endpoints {etcd.Endpoint}");
            Assert.True(exit == ExitCodes.Done, $"ao {command}: {output}");
        }
    }

    private async Task UntilAlertsAsync(ServerProcess etcd, string codes)
    {
        string alerts = "";
        await RealTime.UntilAsync(
            async () =>
            {
                (_, alerts) = await _ao.TryAsync($"status --alerts -o json --endpoints {etcd.Endpoint}");
                return alerts.StartsWith('[') && codes.Equals(
                    string.Join(' ', JsonNode.Parse(alerts)!.AsArray().Select(alert => $"{alert!["code"] ?? "none"}")),
                    StringComparison.Ordinal);
            },
            () => alerts, TimeSpan.FromMilliseconds(250));
    }
}
