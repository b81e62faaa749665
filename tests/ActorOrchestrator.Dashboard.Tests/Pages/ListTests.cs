using static Microsoft.Playwright.Assertions;

namespace ActorOrchestrator.Dashboard.Tests.Pages;

/// <summary>
/// Goal: a filter and the pages of a list cover all of it, and a filter never empties the tables of an item.
/// Method: there are more entities and keys than one page has.
/// </summary>
public sealed class ListTests(Ledger ledger, Browser browser) : IClassFixture<Ledger>, IClassFixture<Browser>
{
    [Fact]
    public async Task Entities_are_found_by_their_prefix_and_their_pages_keep_the_focus_and_survive_a_reload()
    {
        await Task.WhenAll(
            Enumerable.Range(100, 70).Select(id => ledger.Accounts.CallAsync($"user-{id}", new Ledger.Note("open"))));
        await using Tab tab = await browser.OpenAsync(ledger.App, "entities?q=user-16");
        await Expect(tab.Rows("Entities")).ToHaveCountAsync(10);

        await tab.Page.Locator("#filter").FillAsync("user-");
        await tab.Button("Next").PressAsync("Enter");
        await Expect(tab.Rows("Entities")).ToHaveCountAsync(20);
        await Expect(tab.Button("Next")).ToBeFocusedAsync();
        await tab.Page.ReloadAsync();
        await tab.ShowsAsync("51 to 70 of 70");
        await tab.Button("Previous").ClickAsync();
        await Expect(tab.Rows("Entities").First).ToHaveTextAsync("user-100");

        await ledger.Accounts.CallAsync("user-0", new Ledger.Note("new"));
        await Expect(tab.Rows("Entities").First).ToHaveTextAsync("user-0");
    }

    [Fact]
    public async Task Every_entity_with_a_dead_letter_can_be_reached()
    {
        const string Table = "With errors or waiting commands";
        await Task.WhenAll(Enumerable.Range(100, 60)
            .Select(id => ledger.Accounts.EnqueueAsync($"bad-{id}", new Ledger.Fail(IsPermanent: true))));
        await ledger.App.UntilAsync("entities", kinds => kinds.Rows("commands"), "0");
        await using Tab tab = await browser.OpenAsync(ledger.App, "entities?q=bad-");

        await tab.ShowsAsync("1 to 50 of 60");
        await tab.Button("Next").ClickAsync();
        await Expect(tab.Rows(Table)).ToHaveCountAsync(10);
        await tab.Page.Locator("#filter").FillAsync("bad-159");
        await Expect(tab.Rows(Table)).ToContainTextAsync(["bad-159"]);

        // Without a search, only the entries of the page are read.
        int total = (await ledger.App.GetAsync("entities/backlog?kind=accounts&limit=100")).AsArray().Count;
        Assert.InRange(total, 60, 61);
        Assert.Single((await ledger.App.GetAsync($"entities/backlog?kind=accounts&offset={total - 1}")).AsArray());

        // An outage must not store a stack trace in every message: each of the two partitions keeps 20.
        IEnumerable<KeyValue> stored =
            (await ledger.Store.Etcd.Kv.GetAsync(KeyRange.Prefix("/app/__ao__/jobs/entity/inbox/"))).Kvs;
        Assert.InRange(stored.Count(entry => entry.Value.ToStringUtf8().Contains("stackTrace")), 20, 40);
    }

    [Theory]
    [InlineData("accounts", "entities?kind=accounts&id=zoe&q=zoe")]
    [InlineData("refunds", "jobs?job=refunds/zoe&q=zoe")]
    public async Task The_filter_that_has_found_an_item_leaves_its_tables_alone(string kind, string page)
    {
        await ledger.RejectAsync(kind, "zoe", 1);

        await using Tab tab = await browser.OpenAsync(ledger.App, page);

        await Expect(tab.Rows("Dead letters")).ToHaveCountAsync(1);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Slow)]
    public async Task No_key_is_skipped_and_the_filter_reaches_those_of_later_pages()
    {
        await Task.WhenAll(Enumerable.Range(100, 205)
            .Select(async id => await ledger.Store.Etcd.Kv.PutAsync($"/app/many/k{id}", "")));
        await using Tab tab = await browser.OpenAsync(ledger.App, "keys?prefix=/app/many/");

        await Expect(tab.Rows("Keys")).ToHaveCountAsync(200);
        await tab.Link("Next keys").ClickAsync();
        await Expect(tab.Rows("Keys")).ToHaveCountAsync(5);
        await tab.Page.Locator("#filter").FillAsync("k10");
        await Expect(tab.Rows("Keys")).ToHaveCountAsync(10);
        await tab.Page.Locator("#filter").FillAsync("k30");
        await Expect(tab.Rows("Keys")).ToHaveCountAsync(5);
    }
}
