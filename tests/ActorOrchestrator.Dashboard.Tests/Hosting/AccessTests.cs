using System.Security.Claims;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;

namespace ActorOrchestrator.Dashboard.Tests.Hosting;

/// <summary>
/// Goal: nothing is published or changed unless the application says so, and no other site's page changes anything.
/// Method: requests with the headers that proxies and browsers send; a header names the user.
/// </summary>
public sealed class AccessTests : IAsyncLifetime
{
    private const string Put = "keys/value?key=/shop/a";

    private Store _store = null!;

    public async Task InitializeAsync() => _store = await Store.StartAsync();

    public async Task DisposeAsync() => await _store.DisposeAsync();

    [Fact]
    public async Task By_default_every_route_that_changes_something_is_refused()
    {
        await using App app = await _store.JoinAsync("a");
        (string Method, string Path)[] changes =
        [
            .. from path in (await app.GetAsync("/ao/openapi/v1.json"))["paths"]!.AsObject()
               from method in path.Value!.AsObject()
               where method.Key is not "get"
               select (method.Key, path.Key),
        ];

        Assert.Equal(34, changes.Length);
        foreach ((string method, string path) in changes)
        {
            Assert.Equal((path, "403 AO-API-9501"), (path, await app.TryAsync(HttpMethod.Parse(method), $"/ao{path}")));
        }
    }

    [Theory]
    [InlineData("Host", "localhost:1", "200")]
    [InlineData("Host", "[::1]", "200")]
    [InlineData("Host", "rebind.example", "401 AO-API-9502")]
    [InlineData("X-Forwarded-For", "192.0.2.1", "401 AO-API-9502")]
    [InlineData("Pretend-From", "192.0.2.1", "401 AO-API-9502")]
    public async Task In_Development_it_serves_its_own_machine_without_a_token(
        string header, string value, string answer)
    {
        await using App undecided = await StartAsync(_ => { });
        await using App open = await StartAsync(_ => { }, routes => routes.AllowAnonymous());

        Assert.Equal(answer, await undecided.TryAsync(HttpMethod.Get, "cluster", (header, value)));
        Assert.Equal("200", await open.TryAsync(HttpMethod.Get, "cluster", (header, value)));
    }

    [Theory]
    [InlineData(null, null, "200")]
    [InlineData("own", null, "200")]
    [InlineData("https://public.example", "same-origin", "200")]
    [InlineData("http://other.example", null, "403 AO-CLI-9203")]
    [InlineData("http://127.0.0.1:1", null, "403 AO-CLI-9203")]
    [InlineData("null", null, "403 AO-CLI-9203")]
    [InlineData("own", "same-site", "403 AO-CLI-9203")]
    [InlineData(null, "cross-site", "403 AO-CLI-9203")]
    public async Task Of_all_pages_only_its_own_may_change_something(string? origin, string? site, string answer)
    {
        await using App app = await StartAsync(o => o.AllowCommands = true);
        (string Name, string Value)[] headers =
            [("Origin", origin is "own" ? app.Address : origin ?? ""), ("Sec-Fetch-Site", site ?? "")];

        Assert.Equal(
            answer, await app.TryAsync(HttpMethod.Put, Put, [.. headers.Where(header => header.Value is not "")]));
        Assert.Equal(answer is "200", await _store.Etcd.Kv.GetAsync("/shop/a") is not null);
    }

    [Fact]
    public async Task The_policies_of_the_host_decide_who_looks_and_who_changes()
    {
        await using App app = await StartAsync(
            o => (o.AllowCommands, o.CommandPolicy) = (true, "operators"),
            routes => routes.RequireAuthorization("staff"));
        (string, string) reader = ("User", "reader"), operatorUser = ("User", "operator");

        string[] script = Dashboard.Api.PageRoutes.Absence is null ? ["/ao/app.js"] : []; // Only Node.js builds it.
        foreach (string path in (string[])["cluster", "/ao/", "/ao/openapi/v1.json", .. script])
        {
            Assert.Equal("302", await app.TryAsync(HttpMethod.Get, path));
        }

        Assert.False((bool)(await app.SendAsync(HttpMethod.Get, "cluster", null, reader)).Answer["allowsCommands"]!);
        Assert.True(
            (bool)(await app.SendAsync(HttpMethod.Get, "cluster", null, operatorUser)).Answer["allowsCommands"]!);
        Assert.Equal("403 AO-API-9511", await app.TryAsync(HttpMethod.Put, Put, reader));
        Assert.Equal("200", await app.TryAsync(HttpMethod.Put, Put, operatorUser, ("X-Forwarded-For", "192.0.2.1")));
    }

    [Fact]
    public async Task The_page_may_load_nothing_from_elsewhere_and_may_not_be_framed()
    {
        await using App app = await StartAsync(_ => { });

        using HttpResponseMessage page = await app.Http.GetAsync("/ao/");

        string policy = Assert.Single(page.Headers.GetValues("Content-Security-Policy"));
        Assert.All(
            (string[])["default-src 'none'", "script-src 'self';", "frame-ancestors 'none'"],
            rule => Assert.Contains(rule, policy, StringComparison.Ordinal));
    }

    private Task<App> StartAsync(Action<DashboardOptions> configure, Action<RouteGroupBuilder>? protect = null) =>
        App.StartAsync(
            (builder, _) =>
            {
                builder.Services.AddSingleton(_store.Etcd).AddActorOrchestratorDashboard(o => o.Root = "/shop/")
                    .AddActorOrchestratorDashboard(configure).AddAuthentication().AddCookie(cookie =>
                        cookie.Events.OnRedirectToLogin = login =>
                        {
                            login.Response.Redirect(login.RedirectUri);
                            return Task.CompletedTask;
                        });
                builder.Services.AddAuthorizationBuilder()
                    .AddPolicy("staff", policy => policy.RequireClaim(ClaimTypes.Name, "reader", "operator"))
                    .AddPolicy("operators", policy => policy.RequireUserName("operator"));
            },
            (web, routes) =>
            {
                web.Use((http, next) =>
                {
                    http.User = http.Request.Headers["User"] is [{ } user]
                        ? new ClaimsPrincipal(new ClaimsIdentity([new Claim(ClaimTypes.Name, user)], "header"))
                        : http.User;
                    http.Connection.RemoteIpAddress = http.Request.Headers["Pretend-From"] is [{ } address]
                        ? System.Net.IPAddress.Parse(address)
                        : http.Connection.RemoteIpAddress;
                    return next(http);
                });
                web.UseAuthorization();
                protect?.Invoke(routes);
            });
}
