using Microsoft.Playwright;

namespace ActorOrchestrator.Dashboard.Tests.Pages;

/// <content>The page that tries routes.</content>
public sealed partial class ContentTests
{
    [Fact]
    public async Task Every_route_can_be_tried_and_a_command_is_a_preview_unless_that_is_turned_off()
    {
        Dictionary<string, string> values = new()
        {
            ["code"] = "AO-API-9501",
            ["endpoint"] = cluster.Store.Address,
            ["feed"] = "audit",
            ["id"] = "acme",
            ["key"] = "/shop/settings",
            ["kind"] = "tenants",
            ["lock"] = SeededCluster.OrdersLock,
            ["member"] = "n2",
            ["operation"] = "none",
            ["reactor"] = "dm-worker",
            ["schedule"] = "none",
            ["source"] = "east",
            ["task"] = "orders",
            ["to"] = (await cluster.App.GetAsync("store"))["members"].Rows("id"),
            ["worker"] = "n3",
        };
        await using Tab tab = await browser.OpenAsync(cluster.App, "api");
        ILocator routes = tab.Page.Locator("details.route");
        await Assertions.Expect(routes).ToHaveCountAsync(72);

        List<string> refused = [];
        foreach (ILocator route in await routes.AllAsync())
        {
            await route.Locator("summary").PressAsync("Enter");
            foreach (ILocator field in await route.Locator("input[required]").AllAsync())
            {
                await field.FillAsync(values[(await field.GetAttributeAsync("name"))!]);
            }

            await route.Locator("button").PressAsync("Enter");
            string answer = await route.Locator(".answer").InnerTextAsync();
            string wanted = answer.StartsWith("GET", StringComparison.Ordinal) ? "\n200\n" : "\"outcome\": \"preview\"";
            refused.AddRange(answer.Contains(wanted, StringComparison.Ordinal)
                ? []
                : [string.Join(' ', answer.Split("/api/v1/")[1].Split('\n').Take(2))]);
        }

        // There is no operation, entity or schedule, an empty body is no file, and tasks use the source.
        Assert.Equal(
            [
                "changefeeds/audit?dryRun=true 400", "changefeeds?dryRun=true 400",
                "entities/backlog?kind=tenants 404", "entities/ids?kind=tenants 404",
                "entities/status?kind=tenants&id=acme 404", "entities?kind=tenants&id=acme&dryRun=true 404",
                "operations/none/cancel?dryRun=true 409", "schedules/none 404", "schedules/none/run?dryRun=true 404",
                "schedules/none?dryRun=true 404", "sources/east?dryRun=true 400", "sources/east?dryRun=true 409",
                "sources?dryRun=true 400", "tasks/orders?dryRun=true 400", "tasks?dryRun=true 400",
            ],
            refused.Order(StringComparer.Ordinal));
        Assert.Equal("n1, n2", (await cluster.App.GetAsync("cluster/tenures")).Rows("member"));
    }
}
