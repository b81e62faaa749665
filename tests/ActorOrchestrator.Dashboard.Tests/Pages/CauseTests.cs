using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace ActorOrchestrator.Dashboard.Tests.Pages;

/// <summary>
/// Goal: an alert leads to its entity, whose page tells its state, its errors and their causes as they are.
/// Method: real entities throw exceptions with inner exceptions.
/// </summary>
[Trait(Tier.Name, Tier.Slow)]
public sealed class CauseTests(Ledger ledger, Browser browser) : IClassFixture<Ledger>, IClassFixture<Browser>
{
    [Fact]
    public async Task An_alert_leads_to_the_entity_and_that_to_the_stack_trace_and_the_inner_exception()
    {
        await ledger.RejectAsync("accounts", "ann", 1);
        await using Tab tab = await browser.OpenAsync(ledger.App, "");

        await tab.Main.Locator(".concerns li", new() { HasText = "dead letter" }).GetByRole(AriaRole.Link).ClickAsync();
        await Expect(tab.Rows("Dead letters").Locator("td").First).ToHaveTextAsync("none");
        await tab.Button("Stack trace").ClickAsync();

        await Expect(tab.Dialog).ToContainTextAsync("Ledger.Account.Book(");
        await Expect(tab.Dialog).ToContainTextAsync("Inner exception: System.IO.IOException: The disk is full.");
    }

    [Fact]
    public async Task The_failing_reminders_of_a_kind_are_retried()
    {
        await ledger.Accounts.CallAsync("bob", new Ledger.FailLater());
        await ledger.FailedAsync("bob", attempts: 1);
        await using Tab tab = await browser.OpenAsync(ledger.App, "entities");

        await InboxTests.DoAsync(tab, "Retry now", "accounts", " retried now");

        await ledger.FailedAsync("bob", attempts: 2);
    }

    [Fact]
    public async Task Names_and_states_are_shown_as_they_were_written_and_an_unknown_id_is_no_entity()
    {
        await ledger.Accounts.CallAsync("eve ", new Ledger.Note("Müller 東京"));
        await using Tab tab = await browser.OpenAsync(ledger.App, "entities");

        await tab.Link("\"eve␣\"").ClickAsync();
        await tab.ShowsAsync("Müller 東京");

        await tab.GoAsync("entities?kind=accounts&id=eve");
        await tab.ShowsAsync("This entity does not exist");
        await Expect(tab.Button("Delete accounts/eve")).ToHaveCountAsync(0);
    }

    [Fact]
    public async Task A_failing_reminder_is_reported_again_by_the_next_owner_of_its_partition()
    {
        await ledger.Accounts.CallAsync("kim", new Ledger.FailLater());
        await ledger.FailedAsync("kim", attempts: 1);

        await ledger.RestartAsync();

        await ledger.FailedAsync("kim", attempts: 2);
        await using Tab tab = await browser.OpenAsync(ledger.App, "entities?q=kim");
        await Expect(tab.Rows("With errors or waiting commands")).ToContainTextAsync(["The disk is full."]);
    }
}
