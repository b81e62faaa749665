using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace ActorOrchestrator.Dashboard.Tests.Pages;

/// <summary>
/// Goal: what users have stored is text on every page, whatever it holds.
/// Method: a member, a column, a default, keys and values are markup; no element may come of them.
/// </summary>
[Trait(Tier.Name, Tier.Slow)]
public sealed class TextTests(TextTests.MarkupCluster cluster, Browser browser)
    : IClassFixture<TextTests.MarkupCluster>, IClassFixture<Browser>
{
    private const string Markup = "</pre><img src=x onerror=alert(1)><script>alert(2)</script>&amp;";
    private const string Member = "z<img src=x>#?&%";

    [Theory]
    [InlineData("overview", Markup)]
    [InlineData("election", Member)]
    [InlineData("trees", Member)]
    [InlineData("sources?source=west", Member)]
    [InlineData("tasks", Member)]
    [InlineData("locks", Markup)]
    [InlineData("locks", "<img src=y>")]
    [InlineData("journal", Markup)]
    [InlineData("<img src=x>", "img")]
    public async Task Names_and_statements_are_text_and_do_not_widen_a_phone(string page, string text)
    {
        await using Tab tab = await browser.OpenAsync(cluster.App, page);
        await tab.Page.SetViewportSizeAsync(360, 740);

        await tab.ShowsAsync(text);

        await Expect(tab.Main.Locator("img, script")).ToHaveCountAsync(0);
        Assert.Equal(360, await tab.Page.EvaluateAsync<int>("document.documentElement.scrollWidth"));
    }

    [Theory]
    [InlineData("<img src=x onerror=alert(1)>", Markup, Markup)]
    [InlineData("javascript:alert(1)#?&%2F+ .", "  two\n lines ", "  two\n lines ")]
    [InlineData("big", """{"id":12345678901234567890,"a":"x, \"{y}\": z","e":[]}""",
        "{\n  \"id\": 12345678901234567890,\n  \"a\": \"x, \\\"{y}\\\": z\",\n  \"e\": []\n}")]
    [InlineData("escaped", """["M\u00FCller \u6771\uD83D\uDE00 \u0022\u202E\\u0041"]""",
        "[\n  \"Müller 東😀 \\\"\\u202E\\\\u0041\"\n]")]
    public async Task A_key_and_its_value_are_shown_as_they_are(string key, string value, string shown)
    {
        await cluster.Store.Etcd.Kv.PutAsync($"/shop/text/{key}", value);
        await using Tab tab = await browser.OpenAsync(cluster.App, "keys?prefix=/shop/text/");

        await tab.Link(key).ClickAsync();

        Assert.Equal(shown, await tab.Page.Locator("pre.value").TextContentAsync());
        await Expect(tab.Main.Locator("img, script")).ToHaveCountAsync(0);
    }

    [Fact]
    public async Task The_error_of_a_subtask_comes_first_and_is_text()
    {
        cluster.Shards.Append("west", [new { op = "<img src=z>" }]);
        await using Tab tab = await browser.OpenAsync(cluster.App, "tasks");

        await Expect(tab.Rows("Subtasks of orders").First).ToContainTextAsync("westfailed");
        await tab.ShowsAsync("<img src=z>", "AO-WRK-4212", "ao dm task resume orders");
        await Expect(tab.Main).Not.ToContainTextAsync("<task>");

        // ao and the library read the worker's report, so the name must be in there.
        string stored = string.Concat((await cluster.Store.Etcd.Kv.GetAsync(KeyRange.Prefix("/dm/default/"))).Kvs
            .Select(key => key.Value.ToStringUtf8()));
        Assert.Contains("ao dm task resume orders", stored, StringComparison.Ordinal);
        await tab.GoAsync("overview");

        await tab.ShowsAsync("task orders: On west", "<img src=z>", "action required");
        await Expect(tab.Main.Locator("img, script")).ToHaveCountAsync(0);
    }

    [Fact]
    public async Task A_command_reaches_a_member_whatever_its_name_holds()
    {
        await using Tab tab = await browser.OpenAsync(cluster.App, "trees");

        await tab.Button($"Resync dm-worker at {Member}").ClickAsync();
        await tab.Dialog.GetByRole(AriaRole.Button, new() { Name = "Resync" }).ClickAsync();

        await Expect(tab.Dialog).ToContainTextAsync("Resynced all keys");
    }

    [Fact]
    public async Task A_copied_cell_is_not_a_formula()
    {
        await cluster.Store.Etcd.Kv.PutAsync("=1+1", "");
        await using App app = await cluster.Store.WatchAsync("/shop/", o => o.KeyPrefixes.Add("="));
        await using Tab tab = await browser.OpenAsync(app, "keys?prefix=%3D");

        await tab.Button("Copy as TSV : Keys").ClickAsync();
        await tab.ShowsAsync("Copied");

        Assert.Contains("\n'=1+1\t", await tab.Page.EvaluateAsync<string>("navigator.clipboard.readText()"),
            StringComparison.Ordinal);
    }

    public sealed class MarkupCluster : SeededCluster
    {
        protected override string Default => Markup;

        protected override string Column => "<img src=y>";

        protected override string Third => Member;
    }
}
