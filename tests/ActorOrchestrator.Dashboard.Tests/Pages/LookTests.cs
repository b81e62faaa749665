using Microsoft.Playwright;

namespace ActorOrchestrator.Dashboard.Tests.Pages;

/// <summary>
/// Goal: every page can be read by everybody, in light and dark, from a phone to 4K.
/// Method: axe audits each in Chromium. Pictures go to artifacts/pages; <c>AO_REWRITE=1</c> renews those of the docs.
/// </summary>
[Trait(Tier.Name, Tier.Slow)]
public sealed class LookTests(LookTests.BusyCluster cluster, Browser browser)
    : IClassFixture<LookTests.BusyCluster>, IClassFixture<Browser>
{
    // The first two have both color schemes and both layouts.
    private static readonly ImmutableArray<(int Width, int Height, ColorScheme Scheme)> Screens =
    [
        (1280, 800, ColorScheme.Light), (360, 740, ColorScheme.Dark), (1280, 800, ColorScheme.Dark),
        (360, 740, ColorScheme.Light), (3840, 2160, ColorScheme.Light),
    ];

    [Theory]
    [InlineData("overview", "", "Reactor status")]
    [InlineData("election", "", "resigned")]
    [InlineData("trees", "", "Tick status:")]
    [InlineData("jobs", "?job=tenants/acme", "Nothing was saved.")]
    [InlineData("keys", "?prefix=/shop/&key=/shop/settings", "Changes since")]
    [InlineData("sources", "?source=east", "assigned")]
    [InlineData("tasks", "", "waiting for lock")]
    [InlineData("locks", "", "Merged table")]
    [InlineData("changefeeds", "", "Durable up to")]
    [InlineData("store", "", "Raft term")]
    [InlineData("journal", "", "source:east")]
    [InlineData("api", "", "/api/v1/locks")]
    public async Task A_page_has_contrast_and_names_and_fits_its_window(string page, string query, string text)
    {
        await using Tab tab = await browser.OpenAsync(cluster.App, page + query);
        await tab.ShowsAsync(text);
        await Assertions.Expect(tab.Page.Locator(".loading")).ToHaveCountAsync(0);

        List<string> faults = [];
        bool usesAllScreens = TestRun.IsLong || TestRun.IsRewriting || page is "overview" or "locks";
        foreach ((int width, int height, ColorScheme scheme) in usesAllScreens ? Screens : Screens[..2])
        {
            string name = $"{page}-{width}-{scheme}".ToLowerInvariant();
            await tab.Page.SetViewportSizeAsync(width, height);
            await tab.Page.EmulateMediaAsync(new() { ColorScheme = scheme });
            await tab.Page.ScreenshotAsync(
                new() { Path = Checkout.PathOf($"artifacts/pages/{name}.png"), FullPage = true });
            faults.AddRange((await tab.AuditAsync()).Select(fault => $"{name}: {fault}"));
            if (TestRun.IsRewriting
                && name is "overview-1280-light" or "locks-1280-light" or "election-1280-dark" or "trees-1280-dark")
            {
                await tab.Page.ScreenshotAsync(new()
                {
                    Path = Checkout.PathOf($"docs/images/dashboard-{page}.png"),
                    FullPage = true,
                    Clip =
                        new() { Width = width, Height = page is "locks" ? 1_300 : page is "overview" ? 1_020 : height },
                });
            }
        }

        Assert.True(faults is [], string.Join('\n', faults));
    }

    /// <summary>Rows and keys keep coming, so that the charts have something to show.</summary>
    public sealed class BusyCluster : SeededCluster, IAsyncLifetime
    {
        private readonly CancellationTokenSource _stop = new();
        private Task _traffic = Task.CompletedTask;

        async Task IAsyncLifetime.InitializeAsync()
        {
            await InitializeAsync();
            _traffic = WriteAsync();
            await Task.Delay(TimeSpan.FromSeconds(TestRun.IsRewriting ? 20 : 0));
            await Store.Etcd.Kv.DeleteAsync((await Store.LeaderAsync("/dm/default/")).Key.ToStringUtf8());
            await App.UntilAsync("cluster/tenures", all => all.Rows("ending"), "resigned, keyDeleted, -");
            await Task.Delay(TimeSpan.FromSeconds(TestRun.IsRewriting ? 25 : 0));
        }

        async Task IAsyncLifetime.DisposeAsync()
        {
            await _stop.CancelAsync();
            await _traffic;
            await DisposeAsync();
        }

        private async Task WriteAsync()
        {
            for (int step = 0; !_stop.IsCancellationRequested; step++)
            {
                Shards.Insert("west", "orders", 30 + (int)(20 * Math.Sin(step / 12.0)));
                await Store.Etcd.Kv.PutAsync("/shop/stock/tea", $"{step}");
                await Task.Delay(250);
            }
        }
    }
}
