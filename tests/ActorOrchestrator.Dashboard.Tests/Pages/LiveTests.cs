using ActorOrchestrator.ChangeCapture;
using ActorOrchestrator.DataMigration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace ActorOrchestrator.Dashboard.Tests.Pages;

/// <summary>
/// Goal: the page follows the cluster, changes it only after a preview, and never shows old data as fresh.
/// Method: Chromium on small clusters whose members, store and dashboard the test stops.
/// </summary>
public sealed class LiveTests(Browser browser) : IClassFixture<Browser>, IAsyncLifetime
{
    private Store _store = null!;

    public async Task InitializeAsync() => _store = await Store.StartAsync();

    public async Task DisposeAsync() => await _store.DisposeAsync();

    [Fact]
    public async Task A_command_is_previewed_then_confirmed_and_the_page_follows()
    {
        await using App a = await _store.JoinAsync("a", o => o.AllowCommands = true);
        await a.UntilAsync("status", status => (bool)status["isLeader"]!, true);
        await using App b = await _store.JoinAsync("b", o => o.AllowCommands = true);
        await using Tab tab = await browser.OpenAsync(b, "election");
        await Expect(tab.Rows("Candidates")).ToContainTextAsync(["aleader", "bnext in line"]);

        await tab.Button("Resign a").PressAsync("Enter");
        await Expect(tab.Dialog).ToContainTextAsync("a commits its pending work and gives the leadership to the next");
        Assert.True((bool)(await a.GetAsync("status"))["isLeader"]!);
        Assert.Empty(await tab.AuditAsync());
        await tab.PressAsync("Tab", "Enter");
        await Expect(tab.Dialog).ToContainTextAsync("It has resigned.");
        await tab.PressAsync("Escape");

        await Expect(tab.Rows("Leadership terms")).ToContainTextAsync(["current leader", "resigned"]);
        await tab.GoAsync("trees");
        await tab.Button("Pause Idler at b").ClickAsync();
        await tab.Button("Pause").ClickAsync();
        await Expect(tab.Page.Locator(".holds b")).ToHaveTextAsync("Reactor");
    }

    [Fact]
    public async Task What_another_member_has_quarantined_is_shown_with_its_reason_and_can_be_released()
    {
        await using App member = await _store.JoinAsync("a", o => o.AllowCommands = true);
        await using App app = await _store.WatchAsync("/shop/", o => o.AllowCommands = true);
        await using Tab tab = await browser.OpenAsync(app, "trees");

        await _store.Etcd.Kv.PutAsync("/shop/stock/tea", "many");

        await tab.ShowsAsync("The key /shop/stock/tea is quarantined", "1 quarantined");
        Assert.Empty(await tab.AuditAsync());
        await tab.Button("Release /shop/stock/tea at a").ClickAsync();
        await tab.Button("Release").ClickAsync();
        await Expect(tab.Dialog).ToContainTextAsync("1 will be retried.");
    }

    [Fact]
    public async Task A_key_is_edited_unless_it_has_changed_since_it_was_shown()
    {
        await _store.Etcd.Kv.PutAsync("/shop/tea", "1");
        await using App app = await _store.WatchAsync("/shop/", o => o.AllowCommands = true);
        await using Tab tab = await browser.OpenAsync(app, "keys?key=/shop/tea");

        await EditAsync("2");
        await tab.Button("Put").ClickAsync();
        await Expect(tab.Page.Locator("pre.value")).ToHaveTextAsync("2");
        await tab.Button("Close").ClickAsync();
        await EditAsync("3");
        await Expect(tab.Dialog).ToContainTextAsync("is changed from 1 to 1 bytes");
        await _store.Etcd.Kv.PutAsync("/shop/tea", "theirs");
        await tab.Button("Put").ClickAsync();

        await Expect(tab.Dialog).ToContainTextAsync("has changed since it was read");
        Assert.Equal("theirs", (await _store.Etcd.Kv.GetAsync("/shop/tea"))!.Value.ToStringUtf8());

        async Task EditAsync(string value)
        {
            await tab.Button("Edit").ClickAsync();
            await tab.Page.Locator("textarea").FillAsync(value);
            await tab.Button("Preview").ClickAsync();
        }
    }

    [Fact]
    public async Task A_page_that_only_reads_has_no_buttons_and_no_pages_for_what_is_not_there()
    {
        await using App app = await _store.JoinAsync("a");
        await using Tab tab = await browser.OpenAsync(app, "election");

        await tab.ShowsAsync("read-only", "aleader");

        await Expect(tab.Button("Resign a")).ToHaveCountAsync(0);
        await Expect(tab.Page.Locator(".side nav a"))
            .ToHaveTextAsync(["Overview", "Election", "Actor trees", "Keys", "Store", "Journal", "API"]);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Slow)]
    public async Task An_empty_page_says_which_command_to_run()
    {
        await using App app = await _store.WatchAsync("/dm/default/", o => o.FeedCluster = "default");
        await using Tab tab = await browser.OpenAsync(app, "");

        foreach ((string page, string command) in ((string, string)[])
        [
            ("overview", "ao node"), ("sources", "ao dm source add FILE"), ("tasks", "ao dm task start FILE"),
            ("locks", "ao dm journal"), ("changefeeds", "ao feed apply FILE"), ("keys", "ao kv put"),
            ("trees", "ao node"),
        ])
        {
            await tab.GoAsync(page);
            await tab.ShowsAsync(command);
        }
    }

    [Fact]
    [Trait(Tier.Name, Tier.Slow)]
    public async Task Without_its_server_the_page_keeps_its_data_tells_its_age_and_recovers()
    {
        await using App member = await _store.JoinAsync("a");
        App app = await _store.WatchAsync("/shop/");
        await using Tab tab = await browser.OpenAsync(app, "");
        await tab.ShowsAsync("Live", "Leadera");

        await app.DisposeAsync();
        await tab.ShowsAsync("Stale", " s old. The dashboard server is not responding.", "Leadera");
        await Expect(tab.Page.Locator(".freshness")).Not.ToContainTextAsync("Live");
        Assert.Empty(await tab.AuditAsync());

        await using App again = await _store.WatchAsync("/shop/", address: app.Address);
        await tab.ShowsAsync("Live");
        await using App other = await _store.JoinAsync("b");
        await tab.GoAsync("journal"); // The overview shows only the newest events, and a busy machine adds some.
        await Expect(tab.Rows("Events").Filter(new() { HasText = "b joined." })).ToHaveCountAsync(1);
        await Expect(tab.Rows("Events").Filter(new() { HasText = "Its session has started." })).ToHaveCountAsync(2);
    }

    [Fact]
    public async Task Without_etcd_the_page_is_stale_and_tools_get_no_old_data()
    {
        await using App app = await _store.WatchAsync("/dm/default/");
        await using Tab tab = await browser.OpenAsync(app, "tasks");
        await tab.ShowsAsync("Live", "There are no tasks.");

        await _store.StopAsync();

        await tab.ShowsAsync("Stale", "s old. etcd cannot be read", "There are no tasks.");
        Assert.StartsWith("503", await app.TryAsync(HttpMethod.Get, "tasks"), StringComparison.Ordinal);
        await _store.ResumeAsync();
        await tab.ShowsAsync("Live");
    }

    [Fact]
    [Trait(Tier.Name, Tier.Slow)]
    public async Task A_token_is_not_called_rejected_while_the_server_has_not_answered()
    {
        using var secret = new SecretFile();
        await using App app =
            await App.StartAsync((builder, address) => _store.Join(builder.Services, "a", address), secret: secret);
        await using Tab tab = await browser.OpenAsync(app, "");
        await tab.Page.GetByLabel("Token").FillAsync(secret.Token);
        await tab.Page.RouteAsync("**/api/v1/cluster", route => route.FulfillAsync(new() { Status = 503 }));

        await tab.PressAsync("Enter");

        await tab.ShowsAsync("The server responded with status 503.");
        await Expect(tab.Main).Not.ToContainTextAsync("rejected");
    }

    [Fact]
    [Trait(Tier.Name, Tier.Slow)]
    public async Task The_badge_of_a_lost_member_leads_to_it()
    {
        await using App member = await _store.JoinAsync("a");
        await member.UntilAsync("status", status => (bool)status["isLeader"]!, true);
        await _store.Etcd.Kv.PutAsync("/shop/__ao__/roster/gone", """{"id":"gone"}""");
        await using Tab tab = await browser.OpenAsync(member, "");

        await tab.Link("member gone").ClickAsync();

        await Expect(tab.Main.Locator(".card")).ToContainTextAsync("gonelost");
    }

    [Fact]
    [Trait(Tier.Name, Tier.Slow)]
    public async Task The_terms_of_the_feeds_cluster_are_not_listed_as_those_of_the_migration()
    {
        await using App capture = await App.StartAsync((builder, address) => builder.Services.AddChangeCapture(
            "default", o => o.UseEtcd(_store.Address).Configure(own => own.Advanced.Address = address)));
        await capture.UntilAsync("events", all => all.AsArray().Any(one => one!["leader"] is not null), true);
        await using App master = await App.StartAsync((builder, address) => builder.Services.AddActorOrchestrator(
            "migration", o => o.UseEtcd(_store.Address).AddMigrationMaster().MemberId = "m1"));
        await master.UntilAsync("status", status => (bool)status["isLeader"]!, true);
        await using App app = await _store.WatchAsync("/dm/default/", o => o.ShowsTasksAndFeeds = true);
        await app.UntilAsync("cluster/events", all => all.Rows("kind").Contains("sessionStarted"), true);

        await using Tab tab = await browser.OpenAsync(app, "election");

        await Expect(tab.Rows("Leadership terms")).ToHaveCountAsync(1);
    }

    [Fact]
    public async Task A_link_signs_in_and_the_page_drops_its_data_when_the_token_ends()
    {
        using var secret = new SecretFile();
        await using App app =
            await App.StartAsync((builder, address) => _store.Join(builder.Services, "a", address), secret: secret);
        await using Tab tab = await browser.OpenAsync(app, "journal");
        await tab.ShowsAsync("requires a token");

        await tab.Page.GotoAsync("about:blank");
        await tab.Page.GotoAsync($"{app.Address}/ao/#token={secret.Token}");
        await tab.ShowsAsync("Live");
        Assert.Equal($"{app.Address}/ao/", await tab.Page.EvaluateAsync<string>("location.href"));
        await tab.GoAsync("journal");
        await tab.ShowsAsync("Its session has started.");

        secret.Write("2");
        await tab.ShowsAsync("The last token was rejected.");
        await Expect(tab.Page.Locator("body")).Not.ToContainTextAsync("Its session has started.");
        await Expect(tab.Page.Locator("body")).Not.ToContainTextAsync("/shop/");

        await tab.Page.GetByLabel("Token").FillAsync($" {secret.Token} ");
        await tab.PressAsync("Enter");
        await tab.ShowsAsync("Live", "Its session has started.");
    }
}
