using static Microsoft.Playwright.Assertions;

namespace ActorOrchestrator.Dashboard.Tests.Pages;

/// <summary>
/// Goal: a confirmed command does what its preview showed, or asks again.
/// Method: the cluster changes while the dialog is open.
/// </summary>
[Trait(Tier.Name, Tier.Slow)]
public sealed class ConfirmationTests(Ledger ledger, Browser browser) : IClassFixture<Ledger>, IClassFixture<Browser>
{
    [Theory]
    [InlineData("accounts", "entities?kind=accounts&id=ann", "Discard all", "accounts/ann")]
    [InlineData("accounts", "entities?kind=accounts", "Discard dead letters", "accounts")]
    [InlineData("refunds", "jobs?job=refunds/ann", "Discard all", "refunds/ann")]
    [InlineData("refunds", "jobs?kind=refunds", "Discard dead letters", "refunds")]
    public async Task Dead_letters_that_arrive_after_the_preview_are_not_discarded(
        string kind, string page, string label, string of)
    {
        await ledger.App.PostAsync("jobs/inbox/all/discard?kind=accounts");
        await ledger.Refunds.DeleteAsync("ann");
        await ledger.RejectAsync(kind, "ann", 1);
        await using Tab tab = await browser.OpenAsync(ledger.App, page);
        await tab.Button($"{label} {of}").ClickAsync();
        await Expect(tab.Dialog).ToContainTextAsync($"1 dead letter of {of} will be deleted");

        await ledger.RejectAsync(kind, "ann", 2);
        await tab.Button(label).ClickAsync();

        await Expect(tab.Dialog.Locator(".good")).ToBeVisibleAsync();
        Assert.Equal(2, await ledger.DeadLettersAsync(kind, "ann"));
        await Expect(tab.Dialog).ToContainTextAsync("newer than the preview are left alone");
    }

    [Fact]
    public async Task A_command_whose_preview_has_changed_asks_again()
    {
        await ledger.Accounts.CallAsync("bob", new Ledger.Note("open"));
        await using Tab tab = await browser.OpenAsync(ledger.App, "entities?kind=accounts&id=bob");
        await tab.Button("Delete accounts/bob").ClickAsync();
        await Expect(tab.Dialog).ToContainTextAsync("will be deleted");

        await ledger.RejectAsync("accounts", "bob", 1);
        await tab.Button("Delete").ClickAsync();

        await Expect(tab.Dialog).ToContainTextAsync("It keeps 1 dead letter, whose retry would recreate it.");
        Assert.NotNull((await ledger.App.GetAsync("entities/status?kind=accounts&id=bob"))["state"]);
        await tab.Button("Delete").ClickAsync();
        await Expect(tab.Dialog).ToContainTextAsync("accounts/bob is deleted.");
        Assert.Contains(
            "can recreate a deleted entity",
            await ledger.App.PostAsync("jobs/inbox/all/retry?kind=accounts&dryRun=true"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_deletion_of_an_entity_with_a_failing_command_is_refused_instead_of_happening_later()
    {
        await ledger.Accounts.EnqueueAsync("eve", new Ledger.Fail(IsPermanent: false), id: "stuck");
        await ledger.FailedAsync("eve", attempts: 1);
        await using Tab tab = await browser.OpenAsync(ledger.App, "entities?kind=accounts&id=eve");

        await tab.Button("Delete accounts/eve").ClickAsync();

        await Expect(tab.Dialog).ToContainTextAsync("while its command stuck keeps failing. Discard it first.");
        Assert.Equal(
            "409 AO-JOB-0331", await ledger.App.TryAsync(HttpMethod.Delete, "entities?kind=accounts&id=eve"));
    }

    [Fact]
    public async Task A_refused_key_keeps_its_typed_value_and_a_dialog_ends_with_its_page()
    {
        await ledger.Store.Etcd.Kv.PutAsync("/app/taken", "1");
        await using Tab tab = await browser.OpenAsync(ledger.App, "journal");
        await tab.GoAsync("keys");
        await tab.Button("New key").ClickAsync();
        await tab.Dialog.Locator("input").FillAsync("/app/taken");
        await tab.Dialog.Locator("textarea").FillAsync("typed");

        await tab.Button("Preview").ClickAsync();
        await Expect(tab.Dialog).ToContainTextAsync("/app/taken already exists.");
        await tab.Button("Edit again").ClickAsync();
        await Expect(tab.Dialog.Locator("textarea")).ToHaveValueAsync("typed");

        await tab.Page.GoBackAsync();
        await Expect(tab.Dialog).ToHaveCountAsync(0);
    }
}
