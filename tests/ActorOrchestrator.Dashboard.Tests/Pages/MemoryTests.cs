using System.Globalization;
using System.Text.Json;
using Microsoft.Playwright;
using Xunit.Abstractions;

namespace ActorOrchestrator.Dashboard.Tests.Pages;

/// <summary>
/// Goal: a page that stays open while leaders die keeps its memory.
/// Method: the dashboard looks 40 times a second, so that its lists are full soon; leaders lose their leases, and the
/// pages are visited in turn. <c>AO_SOAK_MINUTES=60</c> takes a real hour at the real pace instead.
/// </summary>
[Trait(Tier.Name, Tier.Slow)]
public sealed class MemoryTests(SeededCluster cluster, Browser browser, ITestOutputHelper output)
    : IClassFixture<SeededCluster>, IClassFixture<Browser>
{
    private static readonly ImmutableArray<string> Pages =
        ["election", "trees", "tasks", "locks", "changefeeds", "sources", "store", "keys", "journal", "overview"];

    private static readonly int? Minutes =
        int.TryParse(
            Environment.GetEnvironmentVariable("AO_SOAK_MINUTES"), CultureInfo.InvariantCulture, out int minutes)
            ? minutes
            : null;

    [Fact]
    public async Task A_page_that_stays_open_while_leaders_die_keeps_its_memory()
    {
        await using App app = await cluster.Store.WatchAsync(
            "/dm/default/",
            o => (o.FeedCluster, o.Interval) = ("default", TimeSpan.FromMilliseconds(Minutes is null ? 25 : 1000)));
        await using Tab tab = await browser.OpenAsync(app, "overview");
        ICDPSession devTools = await tab.Page.Context.NewCDPSessionAsync(tab.Page);
        var stay = TimeSpan.FromSeconds(Minutes is null ? 0.3 : 6);

        // A round takes a minute at the real pace. The first third warms up, and fills the charts.
        List<(long Bytes, long Nodes, long Listeners)> used = [];
        for (int round = 0; round < (Minutes ?? 12); round++)
        {
            foreach ((int step, string page) in Pages.Index())
            {
                if (step % 5 == 0 && await cluster.Store.LeaderAsync("/dm/default/") is { } leader)
                {
                    await cluster.Store.Etcd.Lease.RevokeAsync(leader.Lease);
                }

                await tab.GoAsync(page);
                await Task.Delay(stay);
            }

            await tab.ShowsAsync("Live", "Reactor status");
            used.Add(await MeasureAsync(devTools));
            output.WriteLine(
                $"{round + 1}: {used[^1]}, {(await app.GetAsync("cluster/tenures")).AsArray().Count} tenures");
        }

        // The least of several: a measurement can fall into the middle of a render.
        (long Bytes, long Nodes, long Listeners)[][] thirds = [.. used.Chunk((used.Count + 2) / 3)];
        Assert.True((await app.GetAsync("cluster/tenures")).AsArray().Count >= used.Count);
        Assert.InRange(thirds[2].Min(one => one.Bytes), 1, thirds[1].Min(one => one.Bytes) + 1_500_000);
        Assert.InRange(thirds[2].Min(one => one.Nodes), 1, thirds[1].Max(one => one.Nodes) + 200);
        Assert.InRange(thirds[2].Min(one => one.Listeners), 1, thirds[1].Max(one => one.Listeners) + 20);
    }

    private static async Task<(long, long, long)> MeasureAsync(ICDPSession devTools)
    {
        await devTools.SendAsync("HeapProfiler.collectGarbage");
        JsonElement heap = (await devTools.SendAsync("Runtime.getHeapUsage"))!.Value;
        JsonElement dom = (await devTools.SendAsync("Memory.getDOMCounters"))!.Value;
        return (
            (long)heap.GetProperty("usedSize").GetDouble(), dom.GetProperty("nodes").GetInt64(),
            dom.GetProperty("jsEventListeners").GetInt64());
    }
}
