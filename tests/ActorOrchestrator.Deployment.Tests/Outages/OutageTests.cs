using System.Net;
using System.Text.Json.Nodes;

namespace ActorOrchestrator.Deployment.Tests.Outages;

/// <summary>
/// Goal: in each outage the page, the exit code, the health endpoint, the shipped rules and the log say the same.
/// Method: one site of real processes goes through a table of outages; a real Prometheus scrapes it.
/// </summary>
public sealed class OutageTests
{
    private const string TaskWarns = "warning task orders";
    private const string FeedWarns = "warning changefeed shop";

    [Fact]
    public async Task All_surfaces_agree_in_every_outage_and_every_rule_and_panel_has_seen_one()
    {
        await using var site = new Site();
        await site.StartAsync();
        HashSet<string> fired = new(StringComparer.Ordinal);
        foreach (Outage outage in Table(site))
        {
            await outage.Cause();
            await AgreeAsync(site, outage);
            fired.UnionWith(outage.Rules ?? []);
        }

        await site.UntilHealthNamesAsync("error: store etcd");
        Assert.Empty(Prometheus.Rules.Except(fired.Concat(RuleTests.Covered), StringComparer.Ordinal));
        await site.Prometheus.AssertPanelsHaveDataAsync(query => !RuleTests.Covers(query));
    }

    private static Outage[] Table(Site site) => [.. OfWork(site), .. OfCluster(site)];

    private static Outage[] OfWork(Site site) =>
    [
        new("none", () => site.Source.ExecuteAsync("INSERT east.t VALUES (1)"), [], 0, "Healthy", [], "unit sync"),
        new("source frozen", () => FreezeSourceAsync(site), [FeedWarns, TaskWarns], 0, "Degraded", null,
            $"waits: {site.Source.Host}:{site.Source.Port} does not answer"),
        new("source down", site.Source.KillAsync, [FeedWarns, TaskWarns], 0, "Degraded",
            ["AoTaskRetries", "AoFeedRetries"], "on east is retrying"),
        new("source back", () => site.Source.RestartAsync(), [], 0, "Healthy", [], "Task orders has ended ("),
        new("target frozen", () => FreezeTargetAsync(site), [TaskWarns], 0, "Degraded", ["AoTaskBehind"],
            "It is waiting for the target to commit."),
        new("target and sink down", () => LoseEndsAsync(site), [FeedWarns, TaskWarns], 0, "Degraded",
            ["AoTaskRetries", "AoFeedRetries"], "AO-CAP-8203"),
        new("duplicate key, and the sink refuses", () => ConflictAsync(site),
            ["error changefeed shop", "error task orders"], 5, "Degraded",
            ["AoTaskStands", "AoFeedFailed"], "AO-TGT-4710 Task orders on east has failed"),
        new("lock", () => RepairAndAlterAsync(site), [TaskWarns], 0, "Degraded", ["AoLockWaits"],
            "on east waits: for the lock"),
        new("lock resolved", () => site.Source.ExecuteAsync("ALTER TABLE west.t ADD c INT"), [], 0, "Healthy", [],
            "has applied the DDL", "has read a DDL, AlterTable of east.t", "lock:orders"),
    ];

    private static Outage[] OfCluster(Site site) =>
    [
        new("one member dead", site.Nodes[1].KillAsync, ["warning member n1"], 0, "Degraded",
            ["AoMemberLost"], "Member n1: The member stopped unexpectedly"),
        new("no leader", () => EvictAsync(site), ["error election Election"], 5, "Degraded",
            ["AoMemberDown", "AoNoLeader"]),
        new("all dead", () => site.Nodes[0].KillAsync(),
            ["error changefeed shop", "error election Election", "error task orders", "warning member n0",
                "warning source east", "warning source west"],
            3, "none", ["AoNoMembers"]),
        new("one back, and a store that fills", () => Task.WhenAll(site.StartNodeAsync(0), site.FillStoreAsync()),
            ["warning store etcd"], 0, "Degraded", ["AoMemberDown", "AoStoreFull"]),
        new("etcd down", site.Stores[1].KillAsync, ["error store etcd", "warning store etcd"], 3, "Unhealthy",
            ["AoMemberDown", "AoStoreFull", "AoStoreNoLeader"], "AO-SES-1501"),
    ];

    private static async Task FreezeSourceAsync(Site site)
    {
        // The dumps give up 15 s after their last event, and the wait is to be seen before that.
        await site.Source.ExecuteAsync("INSERT west.t VALUES (-1)");
        await RealTime.UntilAsync(async () => await site.Target.ScalarAsync("SELECT MIN(id) FROM shop.t") is "-1");
        Signals.Send(site.Source.ProcessId!.Value, Signals.Stop);
    }

    private static Task FreezeTargetAsync(Site site)
    {
        Signals.Send(site.Target.ProcessId!.Value, Signals.Stop);
        return site.Source.ExecuteAsync("INSERT west.t VALUES (-2)");
    }

    private static async Task LoseEndsAsync(Site site)
    {
        await site.Target.KillAsync();
        site.AnswerHookWith(HttpStatusCode.ServiceUnavailable);
        await site.Source.ExecuteAsync("INSERT east.t VALUES (2)");
    }

    private static async Task ConflictAsync(Site site)
    {
        site.AnswerHookWith(HttpStatusCode.BadRequest);
        await site.Target.RestartAsync();
        await RealTime.UntilAsync(async () => await site.Target.ScalarAsync("SELECT MAX(id) FROM shop.t") is "2");
        await site.Target.ExecuteAsync("INSERT shop.t VALUES (3)");
        await site.Source.ExecuteAsync("INSERT east.t VALUES (3)");
    }

    private static async Task RepairAndAlterAsync(Site site)
    {
        (int exit, string said) = await site.RunAsync("task", "resume", "orders", "--wait");
        Assert.True(exit is 1 && said.Contains("has failed again", StringComparison.Ordinal), said);
        (_, said) = await site.RunAsync("task", "show", "orders", "--tables", "--file");
        Assert.Contains("On east it has failed with AO-TGT-4710", said, StringComparison.Ordinal);
        Assert.Contains("east `east`.`t` → `shop`.`t`", said, StringComparison.Ordinal);
        Assert.DoesNotContain(site.Target.Password, said, StringComparison.Ordinal);
        Assert.Contains("orders  failed", (await site.RunAsync("task", "list")).Output, StringComparison.Ordinal);
        Assert.Contains("east    failed", (await site.RunAsync("dm", "status")).Output, StringComparison.Ordinal);
        (_, said) = await site.RunAsync("dm", "status", "-o", "plain");
        Assert.Contains("\teast\tpaused\t", said, StringComparison.Ordinal);
        (_, said) = await site.RunAsync("task", "pause", "orders", "--dry-run");
        Assert.Contains("has failed, and is paused", said, StringComparison.Ordinal);

        site.AnswerHookWith(HttpStatusCode.OK);
        await site.Target.ExecuteAsync("DELETE FROM shop.t WHERE id = 3");
        await site.DoAsync("task", "resume", "orders", "--wait");
        await site.DoAsync("feed", "resume", "shop");
        await site.DoAsync("feed", "apply", site.FeedFile, "--wait");
        await site.Source.ExecuteAsync("ALTER TABLE east.t ADD c INT");
    }

    private static async Task EvictAsync(Site site)
    {
        await site.DoAsync("member", "forget", "n1");
        await site.DoAsync("leader", "evict", "n0", "--yes");
    }

    private static async Task AgreeAsync(Site site, Outage outage)
    {
        string expected = $"[{string.Join(", ", outage.Alerts)}], {outage.Health}";
        string found = "";
        await RealTime.UntilAsync(
            async () =>
            {
                found = $"[{Names((await site.GetAsync("cluster"))["concerns"]!)}], {await site.HealthAsync()}";
                string[] firing = await site.Prometheus.FiringAsync();
                string[] missing =
                [
                    .. (outage.Rules ?? []).Except(firing, StringComparer.Ordinal),
                    .. outage.Log.Where(line => !site.Log.Contains(line, StringComparison.Ordinal)),
                ];
                found += string.Concat(missing.Select(one => $"; no {one}"));
                found += string.Concat(
                    firing.Except(outage.Rules ?? firing, StringComparer.Ordinal).Select(one => $"; also {one}"));
                if (!found.Equals(expected, StringComparison.Ordinal))
                {
                    return false;
                }

                (int exit, string said) = await site.RunAsync("status", "--alerts", "-o", "json", "--timeout=5s");
                found += $"; ao status ends with {exit}: {said}";
                return exit == outage.Exit && (JsonNode.Parse(said) is not JsonArray alerts
                    || Names(alerts).Equals(string.Join(", ", outage.Alerts), StringComparison.Ordinal));
            },
            () => $"Found {found}\n{site.Log}", TimeSpan.FromMilliseconds(500), $"{outage.Name}: {expected}");

        static string Names(JsonNode alerts) => string.Join(", ", alerts.AsArray()
            .Select(one => $"{one!["severity"]} {one["area"]} {one["subject"]}").Distinct(StringComparer.Ordinal)
            .Order(StringComparer.Ordinal));
    }

    /// <param name="Name">For the message of a failure.</param>
    /// <param name="Cause">Leads to it from the row before.</param>
    /// <param name="Alerts">All of the page and of <c>ao status</c>.</param>
    /// <param name="Exit">Of <c>ao status</c>.</param>
    /// <param name="Health">Of every living node.</param>
    /// <param name="Rules">All rules that fire; null if they depend on how long it lasts.</param>
    /// <param name="Log">Texts in the log of a node.</param>
    private sealed record Outage(
        string Name, Func<Task> Cause, string[] Alerts, int Exit, string Health, string[]? Rules, params string[] Log);
}
