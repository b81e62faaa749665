using System.IO.Compression;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace ActorOrchestrator.Dashboard.Tests.Pages;

/// <summary>
/// Goal: each page says what the cluster does, and all of it can be reached without a mouse.
/// Method: Chromium on a seeded cluster that no test here changes.
/// </summary>
[Trait(Tier.Name, Tier.Slow)]
public sealed partial class ContentTests(SeededCluster cluster, Browser browser)
    : IClassFixture<SeededCluster>, IClassFixture<Browser>
{
    [Fact]
    public async Task The_overview_tells_who_leads_what_waits_and_what_is_not_well()
    {
        await using Tab tab = await browser.OpenAsync(cluster.App, "");

        await Expect(tab.Page.Locator(".tile"))
            .ToContainTextAsync(["4 warnings", "Members32 tasks · 2 feeds", "Leadern2for"]);
        await Expect(tab.Rows("Members")).ToContainTextAsync(["n1 place 2 in line", "n2 leader", "n3 next in line"]);
        await Expect(tab.Rows("Members").Nth(1)).ToContainTextAsync("dm-master Nothing has changed.");
        await Expect(tab.Rows("Tasks")).ToContainTextAsync(["customerswaiting100 %", "orderswaiting"]);
        await Expect(tab.Rows("Changefeeds")).ToContainTextAsync(["searchwaiting", "auditrunning"]);
        await Expect(tab.Rows("Events")).ToHaveCountAsync(8);
        await Expect(tab.Page.Locator(".chart .line").First).Not.ToHaveAttributeAsync("d", "");
        await tab.Button("AO-CAP-8303").First.ClickAsync();
        await Expect(tab.Dialog).ToContainTextAsync("ao node --with cdc");
    }

    [Fact]
    public async Task The_election_has_a_bar_for_each_tenure_and_says_why_it_ended()
    {
        await using Tab tab = await browser.OpenAsync(cluster.App, "election");

        await Expect(tab.Rows("Leadership terms")).ToContainTextAsync(["current leader", "resigned"]);
        await Expect(tab.Rows("Candidates")).ToContainTextAsync(["n2leader", "n3next in line", "n1place 2"]);
        ILocator bars = tab.Page.Locator(".lane i");
        await Expect(bars).ToHaveClassAsync(["good", "lead"]);
        double[] edges = await bars.EvaluateAllAsync<double[]>(
            "all => all.flatMap(({ style: s }) => [parseFloat(s.left), parseFloat(s.left) + parseFloat(s.width)])");
        Assert.Equal(edges[1], edges[2], tolerance: 0.01);
        Assert.Equal(100, edges[3], tolerance: 0.01);
    }

    [Fact]
    public async Task Trees_show_the_actors_of_every_member_the_leader_first()
    {
        await using Tab tab = await browser.OpenAsync(cluster.App, "trees");

        await Expect(tab.Main.Locator("h2")).ToHaveTextAsync(["n2", "n1", "n3"]);
        await Expect(tab.Page.Locator(".pipeline")).ToHaveCountAsync(7);
        await Expect(tab.Page.Locator(".pipeline").First.Locator("b"))
            .ToHaveTextAsync(["Watcher", "State", "Reactor", "Txn"]);
        await tab.ShowsAsync("Tick status: Nothing has changed.", "Not running: n2 leads.");
    }

    [Fact]
    public async Task Keys_are_browsed_and_two_revisions_compared_at_a_url_that_can_be_shared()
    {
        await using Tab tab = await browser.OpenAsync(cluster.App, "keys");

        await tab.Link("all").ClickAsync();
        await Expect(tab.Rows("Keys")).ToContainTextAsync(["/cdc/default/", "/dm/default/", "/shop/2 keys"]);
        await tab.Link("/shop/").ClickAsync();
        await tab.Link("settings").ClickAsync();
        await tab.Page.ReloadAsync();

        await Expect(tab.Page.Locator(".diff del")).ToHaveTextAsync("""-   "shards": 3,""");
        await Expect(tab.Page.Locator(".diff ins")).ToHaveTextAsync("""+   "shards": 4,""");
    }

    [Fact]
    public async Task Locks_are_steps_with_times_or_a_matrix_with_its_conflicting_cells()
    {
        await using Tab tab = await browser.OpenAsync(cluster.App, "tasks");
        await tab.Link($"waiting for lock {SeededCluster.OrdersLock}").First.ClickAsync();

        await Expect(tab.Page.Locator(".steps li")).ToHaveCountAsync(9);
        await Expect(tab.Page.Locator(".steps time")).ToHaveCountAsync(2);
        await Expect(tab.Page.Locator(".steps [aria-current]")).ToContainTextAsync("So far: east, north.");
        await Expect(tab.Page.Locator(".arrivals li"))
            .ToContainTextAsync(["westmissing", "eastarrivedwaiting since", "northarrived"]);
        await Expect(tab.Page.Locator(".matrix")).ToHaveCountAsync(0);

        await tab.GoAsync("locks");
        await Expect(tab.Page.Locator(".matrix td.conflict code"))
            .ToHaveTextAsync(["INT DEFAULT 0", "VARCHAR(200) DEFAULT 'none'"]);
        await Expect(tab.Page.Locator(".diff ins")).ToHaveTextAsync("+ tier VARCHAR(200) DEFAULT 'none'");
        await tab.ShowsAsync("Column `tier` (type): INT and VARCHAR are incompatible.", "ao dm lock unlock");
    }

    [Theory]
    [InlineData("sources?source=east", "Placement", "assigned")]
    [InlineData("sources", "Sources", "eastservedn1customers, orders")]
    [InlineData("sources", "Workers", "n1bound east1 of 2")]
    [InlineData("tasks", "Subtasks of orders", "eastwaitingn1")]
    [InlineData("store", "etcd members", "defaultleader")]
    [InlineData("journal?q=worker:n3", "Decisions", "worker:n3It joined.")]
    [InlineData("journal?q=task:orders", "Decisions", "The task was started on 3 sources.")]
    [InlineData("journal?q=resigned", "Events", "n1 resigned.")]
    public async Task A_table_begins_with_the_row_that_the_cluster_has(string page, string table, string row)
    {
        await using Tab tab = await browser.OpenAsync(cluster.App, page);

        await Expect(tab.Rows(table).First).ToContainTextAsync(row);
    }

    [Theory]
    [InlineData("locks?q=west", SeededCluster.OrdersLock)]
    [InlineData("changefeeds?q=running", "auditrunning")]
    [InlineData("tasks?q=n3", "orderswaiting")]
    public async Task A_filter_finds_the_words_on_the_screen_and_changes_no_state(string page, string text)
    {
        await using Tab tab = await browser.OpenAsync(cluster.App, page);

        await tab.ShowsAsync(text);
    }

    [Fact]
    public async Task The_preview_of_a_feed_refuses_a_position_that_the_command_would_refuse() => Assert.EndsWith(
        "AO-CAP-8302",
        await cluster.App.TryAsync(HttpMethod.Post, "changefeeds/audit/resume?from=garbage&dryRun=true"),
        StringComparison.Ordinal);

    [Fact]
    public async Task A_feed_that_waits_says_for_what_and_what_to_do()
    {
        await using Tab tab = await browser.OpenAsync(cluster.App, "changefeeds");

        await tab.ShowsAsync(
            "Capturec1", "Changes3", "Waiting for a capture with the sink index.", "ao node --with cdc");
    }

    [Fact]
    public async Task The_keyboard_reaches_every_page_the_filter_the_help_and_the_theme()
    {
        await using Tab tab = await browser.OpenAsync(cluster.App, "");
        await tab.ShowsAsync("Leader");
        await tab.PressAsync("Tab");
        await Expect(tab.Button("Skip to content")).ToBeFocusedAsync();
        await tab.PressAsync("Tab", "Tab", "Enter");
        await Expect(tab.Page.Locator("h1:focus")).ToHaveTextAsync("Election");

        foreach (string page in (string[])
            ["oOverview", "rActor trees", "kKeys", "tTasks", "lSchema locks", "cChangefeeds", "dStore", "jJournal",
                "aAPI", "eElection", "bJobs", "sSources"])
        {
            await tab.PressAsync("g", page[..1]);
            await Expect(tab.Page.Locator("h1:focus")).ToHaveTextAsync(page[1..]);
        }

        await tab.PressAsync("/", "w", "e", "s", "t");
        await Expect(tab.Rows("Sources")).ToHaveCountAsync(1);
        await tab.PressAsync("Escape", "?");
        await Expect(tab.Dialog).ToContainTextAsync("g lSchema locks");
        await tab.PressAsync("Escape");
        await Expect(tab.Page.Locator("h1")).ToBeFocusedAsync();
        await tab.PressAsync("t");
        await tab.Page.ReloadAsync();
        await Expect(tab.Page.Locator("body")).ToHaveCSSAsync("background-color", "rgb(14, 17, 23)");
    }

    [Fact]
    public async Task A_table_is_sorted_and_copied_by_keyboard()
    {
        await using Tab tab = await browser.OpenAsync(cluster.App, "sources");

        await tab.Button("Source").FocusAsync();
        await tab.PressAsync("Enter", "Enter");
        await Expect(tab.Rows("Sources")).ToContainTextAsync(["west", "north", "east"]);
        await tab.Button("Copy as TSV : Sources").PressAsync("Enter");
        await tab.ShowsAsync("Copied");

        Assert.StartsWith(
            "Source\tState\tWorker\tTasks\tRelay\tReason\nwest\tserved\tn3\tcustomers, orders\tnone\t",
            await tab.Page.EvaluateAsync<string>("navigator.clipboard.readText()"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_script_is_at_most_100_kB_and_40_kB_as_it_is_sent()
    {
        using var request =
            new HttpRequestMessage(HttpMethod.Get, "/ao/app.js") { Headers = { { "Accept-Encoding", "gzip" } } };
        using HttpResponseMessage response = await cluster.App.Http.SendAsync(request);
        byte[] sent = await response.Content.ReadAsByteArrayAsync();
        using var script = new MemoryStream();
        await using var gzip = new GZipStream(new MemoryStream(sent), CompressionMode.Decompress);
        await gzip.CopyToAsync(script);

        Assert.InRange(script.Length, 10_000, 100_000);
        Assert.InRange(sent.Length, 1, 40_000);
        Assert.Equal("304",
            await cluster.App.TryAsync(HttpMethod.Get, "/ao/app.js", ("If-None-Match", $"{response.Headers.ETag}")));
    }
}
