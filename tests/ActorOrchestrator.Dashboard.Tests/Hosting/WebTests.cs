using System.Text.Json.Nodes;
using ActorOrchestrator.Web;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace ActorOrchestrator.Dashboard.Tests.Hosting;

/// <summary>
/// Goal: the Web package alone serves a jobs service, with the dashboard's access rules and without tasks or feeds.
/// Method: real hosts with one job that fails; this assembly references both packages, as a program may.
/// </summary>
public sealed class WebTests(Browser browser) : IAsyncLifetime, IClassFixture<Browser>
{
    private Store _store = null!;

    public async Task InitializeAsync() => _store = await Store.StartAsync();

    public async Task DisposeAsync() => await _store.DisposeAsync();

    [Fact]
    public async Task A_jobs_service_serves_its_jobs_the_store_alerts_and_health()
    {
        await using App app = await StartAsync();

        await app.UntilAsync("jobs", all => all["jobs"].Rows("id", "state"), "acme retrying");
        await app.UntilAsync("cluster", all => all["concerns"].Rows("area", "subject"), "job tenants/acme");
        await app.UntilAsync(
            "../../healthz?format=json",
            health => $"{health["checks"].Where("name", "actororchestrator-app-alerts")["status"]}", "degraded");
        Assert.Single((await app.GetAsync("store"))["members"]!.AsArray());
        Assert.Equal("a", $"{(await app.GetAsync("status"))["member"]}");
        Assert.Contains(
            "actororchestrator-app-alerts: Degraded", await app.Http.GetStringAsync("../../healthz?verbose"),
            StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_page_shows_jobs_and_has_no_navigation_for_tasks_or_feeds()
    {
        await using App app = await StartAsync();
        await using Tab tab = await browser.OpenAsync(app, "");

        await tab.ShowsAsync("tenants/acme");
        ILocator menu = tab.Page.GetByRole(AriaRole.Navigation, new() { Name = "Pages" });
        await Expect(menu).ToContainTextAsync("Jobs");
        Assert.DoesNotMatch("Sources|Tasks|locks|feeds", await menu.InnerTextAsync());
    }

    [Theory]
    [InlineData("/dm/eu/")]
    [InlineData("/cdc/eu/")]
    public async Task There_are_no_routes_or_counts_of_tasks_and_feeds_whatever_the_root_is(string root)
    {
        await using App app = await App.StartAsync(
            (builder, _) => builder.Services.AddSingleton(_store.Etcd).AddActorOrchestratorWeb(o => o.Root = root),
            isWebOnly: true);

        JsonNode cluster = await app.GetAsync("cluster");
        JsonObject paths = (await app.GetAsync("../../openapi/v1.json"))["paths"]!.AsObject();

        Assert.Equal((null, null), (cluster["migration"], cluster["changefeeds"]));
        Assert.Equal(
            ["cluster", "errors", "keys", "jobs", "entities", "schedules", "store"],
            paths.Select(path => path.Key.Split('/')[3]).Distinct());
        Assert.Equal("404", await app.TryAsync(HttpMethod.Get, "tasks"));
        Assert.Equal("404", await app.TryAsync(HttpMethod.Post, "tasks/orders/pause"));
        Assert.Equal("404", await app.TryAsync(HttpMethod.Get, "changefeeds"));
    }

    [Fact]
    public async Task By_default_it_is_read_only_and_serves_only_its_own_machine()
    {
        await using App app = await StartAsync();
        (string, string) proxied = ("X-Forwarded-For", "192.0.2.1");

        Assert.Equal("403 AO-API-9501", await app.TryAsync(HttpMethod.Post, "jobs/pause?kind=tenants&id=acme"));
        Assert.Equal("401 AO-API-9502", await app.TryAsync(HttpMethod.Get, "jobs", proxied));
    }

    [Fact]
    public async Task Options_come_from_the_section_of_the_dashboard_and_are_validated()
    {
        await using App app = await StartAsync(("AllowCommands", "true"));

        await app.PostAsync("jobs/pause?kind=tenants&id=acme");

        await app.UntilAsync("jobs", all => all["jobs"].Rows("state"), "paused");
        await Assert.ThrowsAsync<OptionsValidationException>(() => StartAsync(("MemberPath", "ao")));
    }

    [Fact]
    public async Task A_host_that_mixes_the_calls_of_both_packages_is_told_which_to_use()
    {
        Exception webFirst = Assert.Throws<InvalidOperationException>(
            () => new ServiceCollection().AddActorOrchestratorWeb().AddActorOrchestratorDashboard());
        Exception webLast = Assert.Throws<InvalidOperationException>(
            () => new ServiceCollection().AddActorOrchestratorDashboard().AddActorOrchestratorWeb());
        WebApplicationBuilder builder = WebApplication.CreateSlimBuilder();
        builder.Services.AddActorOrchestratorWeb();
        await using WebApplication app = builder.Build();
        Exception wrongMap = Assert.Throws<InvalidOperationException>(() => app.MapActorOrchestratorDashboard());

        Assert.Contains("Keep AddActorOrchestratorDashboard", webFirst.Message, StringComparison.Ordinal);
        Assert.Equal(webFirst.Message, webLast.Message);
        Assert.Contains("Call MapActorOrchestratorWeb instead", wrongMap.Message, StringComparison.Ordinal);
    }

    private async Task<App> StartAsync(params (string Name, string Value)[] settings)
    {
        App app = await App.StartAsync(
            (builder, _) =>
            {
                builder.Configuration.AddInMemoryCollection(settings.Select(setting =>
                    KeyValuePair.Create($"ActorOrchestratorDashboard:{setting.Name}", (string?)setting.Value)));
                builder.Services.AddHealthChecks().AddActorOrchestrator();
                builder.Services.AddActorOrchestrator("app", o =>
                {
                    o.MemberId = "a";
                    o.UseEtcd(_store.Address).AddJobs<string, string>(
                        "tenants", _ => throw new InvalidOperationException("The job fails."),
                        kind => kind.RestartDelay = TimeSpan.FromHours(1));
                });
            },
            isWebOnly: true);
        await app.Services.GetRequiredService<IJobs<string>>().PutAsync("acme", "");
        return app;
    }
}
