using Microsoft.Playwright;

namespace ActorOrchestrator.Dashboard.Tests.Support;

/// <summary>The Chromium that is installed, headless. It can resolve no name but that of this machine.</summary>
public sealed class Browser : IAsyncLifetime
{
    private static readonly ImmutableArray<string> Names = ["chromium", "chromium-browser", "google-chrome"];

    private IPlaywright _driver = null!;
    private IBrowser _chromium = null!;

    public async Task InitializeAsync()
    {
        if (Dashboard.Api.PageRoutes.Absence is { } absence)
        {
            throw new MissingPrerequisiteException(absence);
        }

        string program = Environment.GetEnvironmentVariable("AO_CHROMIUM")
            ?? Names.Select(Prerequisites.Find).FirstOrDefault(path => path is not null)
            ?? throw Prerequisites.Missing("Chromium");
        Assertions.SetDefaultExpectTimeout((float)RealTime.Patience.TotalMilliseconds);
        _driver = await Playwright.CreateAsync();
        _chromium = await _driver.Chromium.LaunchAsync(new()
        {
            ExecutablePath = program,
            Args = ["--disable-gpu", "--disable-quic", "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1"],
        });
    }

    public async Task DisposeAsync()
    {
        await _chromium.DisposeAsync();
        _driver.Dispose();
    }

    /// <param name="app">Whose dashboard.</param>
    /// <param name="page">What follows <c>#/</c>.</param>
    internal async Task<Tab> OpenAsync(App app, string page)
    {
        IBrowserContext context = await _chromium.NewContextAsync(new()
        {
            ViewportSize = new() { Width = 1280, Height = 800 },
            Permissions = ["clipboard-read", "clipboard-write"],
            ReducedMotion = ReducedMotion.Reduce,
            TimezoneId = "UTC",

            // A test's certificate is self-signed.
            IgnoreHTTPSErrors = true,
        });
        context.SetDefaultTimeout((float)RealTime.Patience.TotalMilliseconds);
        var tab = new Tab(await context.NewPageAsync(), app.Address);
        await tab.Page.GotoAsync($"{app.Address}/ao#/{page}");
        return tab;
    }
}
