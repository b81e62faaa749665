using System.Collections.Concurrent;
using Microsoft.Playwright;

namespace ActorOrchestrator.Dashboard.Tests.Support;

/// <summary>An open page. When it is closed, it must have called no other host, thrown nothing, and broken no rule of
/// its content security policy.</summary>
internal sealed class Tab : IAsyncDisposable
{
    private readonly ConcurrentQueue<string> _faults = new();

    public Tab(IPage page, string origin)
    {
        Page = page;
        page.PageError += (_, error) => _faults.Enqueue(error);
        page.Dialog += (_, alert) => _faults.Enqueue($"A script has opened {alert.Message}.");
        page.Request += (_, request) =>
            Note(!request.Url.StartsWith(origin + "/ao", StringComparison.Ordinal), $"A request to {request.Url}.");

        // Chromium logs each refusal of the API, which tests provoke.
        page.Console += (_, line) => Note(
            line.Type is "error" && !line.Text.StartsWith("Failed to load resource", StringComparison.Ordinal),
            line.Text);
    }

    public IPage Page { get; }

    public ILocator Main => Page.Locator("main");

    public ILocator Dialog => Page.GetByRole(AriaRole.Dialog);

    public ILocator Button(string name) => Page.GetByRole(AriaRole.Button, new() { Name = name, Exact = true });

    public ILocator Link(string name) => Main.GetByRole(AriaRole.Link, new() { Name = name, Exact = true });

    public ILocator Rows(string table) =>
        Page.GetByRole(AriaRole.Table, new() { Name = table, Exact = true }).Locator("tbody tr");

    public Task GoAsync(string page) => Page.EvaluateAsync("page => { location.hash = '#/' + page }", page);

    /// <summary>Waits until the page shows all of the texts.</summary>
    public async Task ShowsAsync(params string[] texts)
    {
        foreach (string text in texts)
        {
            await Assertions.Expect(Main).ToContainTextAsync(text);
        }
    }

    public async Task PressAsync(params string[] keys)
    {
        foreach (string key in keys)
        {
            await Page.Keyboard.PressAsync(key);
        }
    }

    /// <summary>What axe finds against WCAG 2.2 AA and its best practices, contrast among them; and whether the page is
    /// wider than the window.</summary>
    public async Task<string[]> AuditAsync()
    {
        if (!await Page.EvaluateAsync<bool>("'axe' in window"))
        {
            await Page.EvaluateAsync(await File.ReadAllTextAsync(
                Checkout.PathOf("src/ActorOrchestrator.Web/Page/node_modules/axe-core/axe.min.js")) + ";0");
        }

        return await Page.EvaluateAsync<string[]>("""
            async () => {
              const found = await axe.run({ preload: false, rules: { 'target-size': { enabled: true } } })
              const { scrollWidth, clientWidth } = document.documentElement
              return [
                ...found.violations.flatMap(rule => rule.nodes.map(one => `${one.html} ${one.failureSummary}`)),
                ...found.passes.some(rule => rule.id === 'color-contrast') ? [] : ['No contrast was measured.'],
                ...scrollWidth > clientWidth ? [`The page is ${scrollWidth} px wide, the window ${clientWidth}.`] : [],
              ]
            }
            """);
    }

    public async ValueTask DisposeAsync()
    {
        await Page.Context.DisposeAsync();
        Assert.True(_faults.IsEmpty, string.Join('\n', _faults));
    }

    private void Note(bool isFault, string text)
    {
        if (isFault)
        {
            _faults.Enqueue(text);
        }
    }
}
