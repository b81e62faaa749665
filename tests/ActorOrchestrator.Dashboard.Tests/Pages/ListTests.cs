using System.Buffers;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Keys;
using Google.Protobuf;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace ActorOrchestrator.Dashboard.Tests.Pages;

/// <summary>
/// Goal: a filter and the pages of a list cover all of it, and a filter never empties the tables of an item.
/// Method: there are more entities, messages, decisions and keys than one page has.
/// </summary>
[Trait(Tier.Name, Tier.Slow)]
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

        const string Ids = "entities/ids?kind=accounts&search=user-&limit=1";
        Assert.Equal(
            """{"ids":["user-168"],"remaining":2}""",
            (await ledger.App.GetAsync($"{Ids}&after=user-167")).ToJsonString());
        Assert.Empty((await ledger.App.GetAsync($"{Ids}&after=z"))["ids"]!.AsArray());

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
        Assert.InRange(total, 60, 62);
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
    public async Task Every_entry_of_an_inbox_can_be_reached_and_its_preview_says_what_it_is()
    {
        await ledger.RejectAsync("accounts", "max", 53);
        await ledger.Refunds.PutAsync("max", 0);
        await Task.WhenAll(Enumerable.Range(1, 52).Select(day => ledger.Refunds.ScheduleAsync(
            "max", $"day-{day}", new Ledger.Note("due"), DateTimeOffset.UtcNow.AddDays(day))));
        await using Tab tab = await browser.OpenAsync(ledger.App, "entities?kind=accounts&id=max&q=max");

        await tab.ShowsAsync("1 to 50 of 53");
        await tab.Button("Next").ClickAsync();
        await Expect(tab.Rows("Dead letters")).ToHaveCountAsync(3);
        await tab.Rows("Dead letters").Last.GetByRole(AriaRole.Button, new() { Name = "Discard" }).ClickAsync();
        await Expect(tab.Dialog).ToContainTextAsync("1 dead letter of accounts/max will be deleted");
        await tab.PressAsync("Escape");

        await tab.GoAsync("jobs?job=refunds/max");
        await tab.ShowsAsync("1 to 50 of 52");
        await tab.Button("Next").ClickAsync();
        await Expect(tab.Rows("Reminders")).ToContainTextAsync(["day-51", "day-52"]);
        await tab.Button("Cancel reminder day-52").ClickAsync();
        await Expect(tab.Dialog).ToContainTextAsync("1 reminder of refunds/max will be deleted");
    }

    [Fact]
    public async Task The_oldest_decision_is_found_and_a_running_operation_comes_before_newer_ones()
    {
        var keys = new DmKeys(KeyPrefix.Of("/dm/old/"));
        IEnumerable<RequestOp> decisions = Enumerable.Range(1_000, 1_001).Select(number => Put(
            keys.Journal.At($"{number}").Key, new JournalRecord(number, 1, "sch", $"source:s{number}", "It moved."),
            new StoredCodec<JournalRecord>(DmJson.Default.JournalRecord)));
        IEnumerable<RequestOp> operations = Enumerable.Range(100, 60).Select(number => Put(
            keys.Operations.At($"{number}").Key,
            new OperationRecord(new MigrationCommand.TransferSource($"s{number}", "w"), "pausing", number)
            {
                IsOver = number > 100,
            },
            new StoredCodec<OperationRecord>(DmJson.Default.OperationRecord)));
        await CommitAsync(decisions.Concat(operations));

        await using App app = await ledger.Store.WatchAsync("/dm/old/");
        await using Tab tab = await browser.OpenAsync(app, "journal?q=source:s1000");
        await Expect(tab.Rows("Decisions")).ToContainTextAsync(["source:s1000"]);

        await tab.GoAsync("tasks");
        await tab.ShowsAsync("1 to 50 of 60");
        ILocator rows = tab.Rows("Operations");
        await Expect(rows.First).ToContainTextAsync("source:s100");
        await Expect(rows.Nth(1)).ToContainTextAsync("source:s159");

        await tab.GoAsync("keys?prefix=/dm/old/");
        await tab.ShowsAsync("about 1,001 keys");

        Assert.Equal("2000", $"{(await app.GetAsync("journal?limit=1"))[0]!["id"]}");
        Assert.Equal("1001", $"{(await app.GetAsync("journal"))[0]!["id"]}");
    }

    [Fact]
    public async Task No_key_is_skipped_and_the_filter_reaches_those_of_later_pages()
    {
        await CommitAsync(Enumerable.Range(100, 205).Select(id => Op.Put($"/app/many/k{id}", "")));
        await using Tab tab = await browser.OpenAsync(ledger.App, "keys?prefix=/app/many/");

        await Expect(tab.Rows("Keys")).ToHaveCountAsync(200);
        await tab.Link("Next keys").ClickAsync();
        await Expect(tab.Rows("Keys")).ToHaveCountAsync(5);
        await tab.Page.Locator("#filter").FillAsync("k10");
        await Expect(tab.Rows("Keys")).ToHaveCountAsync(10);
        await tab.Page.Locator("#filter").FillAsync("k30");
        await Expect(tab.Rows("Keys")).ToHaveCountAsync(5);
    }

    private async Task CommitAsync(IEnumerable<RequestOp> puts)
    {
        foreach (RequestOp[] some in puts.Chunk(100))
        {
            await Txn.Of(some).CommitAsync(ledger.Store.Etcd.Kv);
        }
    }

    private static RequestOp Put<T>(EtcdKey key, T value, ICodec<T> codec)
    {
        var bytes = new ArrayBufferWriter<byte>();
        codec.Write(value, bytes);
        return Op.Put(ByteString.CopyFromUtf8($"{key}"), ByteString.CopyFrom(bytes.WrittenSpan));
    }
}
