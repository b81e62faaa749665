using static Microsoft.Playwright.Assertions;

namespace ActorOrchestrator.Dashboard.Tests.Pages;

/// <summary>
/// Goal: what a page says about a task stays true while its workers fail.
/// Method: a seeded cluster loses one worker step by step.
/// </summary>
[Trait(Tier.Name, Tier.Slow)]
public sealed class StatusTests(SeededCluster cluster, Browser browser)
    : IClassFixture<SeededCluster>, IClassFixture<Browser>
{
    [Fact]
    public async Task A_task_is_not_running_while_its_worker_is_silent_or_gone_and_its_lock_is_not_resolved_by_a_stop()
    {
        App app = cluster.App;
        await using Tab tab = await browser.OpenAsync(app, "tasks?q=n1");
        cluster.Silent = "n3";
        await tab.ShowsAsync("ordersnot responding", "customersnot responding");
        cluster.Silent = null;

        await app.PostAsync("workers/n1/cordon");
        await app.PostAsync("workers/n2/cordon");
        await tab.GoAsync("sources?source=west");
        await Expect(tab.Rows("Placement").Last).ToContainTextAsync("noIt is cordoned.");
        await tab.Button("Drain n3").ClickAsync();
        await Expect(tab.Dialog).ToContainTextAsync("It keeps west until another worker is eligible.");

        await cluster.Nodes[2].DisposeAsync();
        cluster.Nodes.RemoveAt(2);
        await tab.GoAsync("tasks?q=no worker");
        await tab.ShowsAsync("ordersno worker");
        await Expect(tab.Button("Pause orders")).ToBeVisibleAsync();
        await Expect(tab.Button("Resume orders")).ToHaveCountAsync(0);

        await app.PostAsync("tasks/customers/stop");
        await tab.GoAsync("journal");
        await tab.ShowsAsync($"Lock {SeededCluster.CustomersLock} was removed with its task.");
    }
}
