using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace ActorOrchestrator.Dashboard.Tests.Pages;

/// <summary>
/// Goal: an operation that does not get on can be cancelled from the page.
/// Method: a source is transferred while its worker does not tick, so that its subtasks never say that they paused.
/// </summary>
[Trait(Tier.Name, Tier.Slow)]
public sealed class OperationTests(SeededCluster cluster, Browser browser)
    : IClassFixture<SeededCluster>, IClassFixture<Browser>
{
    [Fact]
    public async Task A_transfer_that_is_cancelled_leaves_its_source_where_it_was_and_running()
    {
        App app = cluster.App;
        await app.PostAsync("trees/dm-worker/pause");
        await app.PostAsync("sources/east/transfer?worker=n2");
        await using Tab tab = await browser.OpenAsync(app, "tasks");
        ILocator transfer = tab.Rows("Operations").Filter(new() { HasText = "transfer-source" });
        ILocator cancel = transfer.GetByRole(AriaRole.Button, new() { Name = "Cancel" });

        await cancel.ClickAsync();
        await tab.Button("Cancel").ClickAsync();
        await Expect(tab.Dialog.Locator(".good")).ToContainTextAsync("is cancelled.");
        await tab.PressAsync("Escape");
        await app.PostAsync("trees/dm-worker/resume");

        await Expect(transfer).ToContainTextAsync("cancelled");
        await Expect(cancel).ToHaveCountAsync(0);
        await app.UntilAsync("tasks", all => all.Rows("summary"), "Running, Running");
        Assert.Equal("n1", $"{(await app.GetAsync("sources")).Where("source", "east")["worker"]}");
    }
}
