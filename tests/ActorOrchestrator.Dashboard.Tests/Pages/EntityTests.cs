using System.Text.Json.Nodes;
using ActorOrchestrator.Dashboard.Tests.Api;
using Microsoft.Extensions.DependencyInjection;
using static Microsoft.Playwright.Assertions;

namespace ActorOrchestrator.Dashboard.Tests.Pages;

/// <summary>
/// Goal: operators find an entity, see its state, inbox and errors, and can repair and delete it.
/// Method: a member runs real entities that reject negative deposits.
/// </summary>
[Trait(Tier.Name, Tier.Slow)]
public sealed class EntityTests(Browser browser) : IClassFixture<Browser>
{
    private const string Markup = "<img src=x onerror=alert(1)>/?&";

    [Fact]
    public async Task An_alert_leads_to_an_entity_which_is_repaired_and_another_is_found_and_deleted()
    {
        await using Store store = await Store.StartAsync();
        await using App member = await App.StartAsync((builder, _) => builder.Services.AddActorOrchestrator(
            "app", o => o.UseEtcd(store.Address).AddEntities<Account, Balance>("accounts")));
        IEntities<Balance> accounts = member.Services.GetRequiredService<IEntities<Balance>>();
        await Task.WhenAll(Enumerable.Range(100, 52).Select(id => accounts.CallAsync($"c{id}", id)));
        await accounts.EnqueueAsync(Markup, -1, id: "negative");
        await accounts.CallAsync(Markup, 5);
        await accounts.EnqueueAsync(Markup, "no handler", id: "blocking");
        await using App dashboard = await store.WatchAsync("/app/", o => o.AllowCommands = true);
        await CheckContractsAsync(dashboard);
        await using Tab tab = await browser.OpenAsync(dashboard, "");

        await tab.Link("entity accounts").First.ClickAsync();
        await tab.Button("Next").ClickAsync();
        await Expect(tab.Rows("Entities")).ToHaveCountAsync(3);
        await tab.Link(Markup).First.ClickAsync();
        await Expect(tab.Rows("Dead letters")).ToContainTextAsync(["Negative."]);
        await tab.ShowsAsync("\"********\"");
        await Expect(tab.Page.Locator("main img")).ToHaveCountAsync(0);
        await InboxTests.AuditAsync(tab, "entities");
        await InboxTests.DoAsync(tab, "Discard", "blocking", "1 waiting command");
        Assert.Equal(6, await accounts.CallAsync<int>(Markup, 1));

        await tab.Page.GetByLabel("Id of an entity").FillAsync("c100");
        await tab.PressAsync("Enter");
        Assert.Equal("403 AO-API-9501", await member.TryAsync(HttpMethod.Delete, "entities?kind=accounts&id=c100"));
        await InboxTests.DoAsync(tab, "Delete", "accounts/c100", "accounts/c100 is deleted.");
        await tab.ShowsAsync("This entity does not exist");
    }

    private static async Task CheckContractsAsync(App dashboard)
    {
        JsonNode document = await dashboard.GetAsync(ContractTests.Document);
        foreach (string path in (string[])["entities", "entities/ids", "entities/backlog", "entities/status"])
        {
            JsonNode response = document["paths"]![$"/api/v1/{path}"]!["get"]!["responses"]!["200"]!;
            JsonNode answer = await dashboard.GetAsync($"{path}?kind=accounts&id=c100");
            Assert.Empty(
                ContractTests.Faults(answer, response["content"]!["application/json"]!["schema"]!, document, path));
        }
    }

    private sealed record Balance(int Cents, string Password = "hunter2");

    private sealed class Account : EntityActor<Balance>
    {
        public Account()
            : base(new Balance(0)) => Command<int, int>(cents =>
            {
                State = cents < 0 ? throw new PermanentFailureException("Negative.") : new(State.Cents + cents);
                return State.Cents;
            });
    }
}
