using System.Security.Claims;
using ActorOrchestrator.Web;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;

namespace ActorOrchestrator.Dashboard.Tests.Hosting;

/// <summary>
/// Goal: only a policy on the dashboard itself that asks for more than a login replaces the token.
/// Method: an application in Production with a fallback policy maps the dashboard once for each way to protect it. A
/// header names the signed-in user.
/// </summary>
public sealed class OwnPolicyTests
{
    private const string NeedsToken = "customer 401, operator 401, customer with the token 200";
    private const string ForOperators = "customer 403, operator 200, customer with the token 403";

    private static readonly ImmutableArray<Way> Ways =
    [
        new("fallback", NeedsToken, outer => Map(outer)),
        new("bare", NeedsToken, outer => Map(outer).RequireAuthorization()),
        new("named-login", NeedsToken, outer => Map(outer).RequireAuthorization("signed-in")),
        new("inline-login", NeedsToken, outer => Map(outer).RequireAuthorization(p => p.RequireAuthenticatedUser())),
        new("asserted-login", NeedsToken, outer => Map(outer).RequireAuthorization(
            p => p.RequireAssertion(asked => asked.User.Identity?.IsAuthenticated is true))),
        new("any-name", NeedsToken, outer => Map(outer).RequireAuthorization(p => p.RequireClaim(ClaimTypes.Name))),
        new("inherited-policy", NeedsToken, outer => Map(outer.RequireAuthorization("members"))),
        new("inherited-and-bare", NeedsToken, outer =>
            Map(outer.RequireAuthorization("members")).RequireAuthorization()),
        new("inherited-anonymous", NeedsToken, outer => Map(outer.AllowAnonymous())),
        new("named", ForOperators, outer => Map(outer).RequireAuthorization("operators")),
        new("inline", ForOperators, outer => Map(outer).RequireAuthorization(p => p.RequireRole("operator"))),
        new("roles", ForOperators, outer =>
            Map(outer).RequireAuthorization(new AuthorizeAttribute { Roles = "operator" })),
        new("assertion-that-needs-a-claim", ForOperators, outer => Map(outer).RequireAuthorization(
            p => p.RequireAssertion(asked => asked.User.FindFirst(ClaimTypes.Role)!.Value is "operator"))),
        new("named-below-anonymous", "customer 401, operator 200, customer with the token 200", outer =>
            Map(outer.AllowAnonymous()).RequireAuthorization("operators")),
    ];

    [Fact]
    public async Task A_customer_who_has_only_signed_in_reads_nothing_without_the_token()
    {
        using var secret = new SecretFile();
        await using Store store = await Store.StartAsync();
        await using App app = await StartAsync(store, secret);
        (string, string) customer = ("User", "customer"), token = ("Authorization", $"Bearer {secret.Token}");
        List<string> answers = [];

        foreach (Way way in Ways)
        {
            answers.Add($"{way.Name}: customer {await StatusAsync(way, customer)}, "
                + $"operator {await StatusAsync(way, ("User", "operator"))}, "
                + $"customer with the token {await StatusAsync(way, customer, token)}");
        }

        Assert.Empty(answers.Except(Ways.Select(way => $"{way.Name}: {way.Answers}"), StringComparer.Ordinal));

        async Task<int> StatusAsync(Way way, params (string, string)[] headers) =>
            (int)(await app.SendAsync(HttpMethod.Get, $"/{way.Name}/ao/data", null, headers)).Status;
    }

    // Compiling the whole API so many times would take seconds, so each dashboard has this route in its place.
    private static RouteGroupBuilder Map(RouteGroupBuilder outer)
    {
        RouteGroupBuilder dashboard = outer.MapActorOrchestratorWeb("/ao");
        dashboard.MapGet("data", () => "{}");
        return dashboard;
    }

    private static Task<App> StartAsync(Store store, SecretFile secret) => App.StartAsync(
        (builder, _) =>
        {
            builder.Services.AddSingleton(store.Etcd)
                .AddActorOrchestratorWeb(o => (o.Root, o.IsMemberOnly) = ("/shop/", true));
            builder.Services.AddAuthentication().AddCookie(cookie => cookie.Events.OnRedirectToAccessDenied = denied =>
            {
                denied.Response.StatusCode = StatusCodes.Status403Forbidden;
                return Task.CompletedTask;
            });
            builder.Services.AddAuthorizationBuilder()
                .AddFallbackPolicy("signed-in", policy => policy.RequireAuthenticatedUser())
                .AddPolicy("members", policy => policy.RequireRole("customer", "operator"))
                .AddPolicy("operators", policy => policy.RequireRole("operator"));
        },
        (web, _) =>
        {
            web.Use((http, next) =>
            {
                string user = $"{http.Request.Headers["User"]}";
                http.User = new ClaimsPrincipal(
                    new ClaimsIdentity([new(ClaimTypes.Name, user), new(ClaimTypes.Role, user)], "header"));
                return next(http);
            });
            web.UseAuthorization();
            foreach (Way way in Ways)
            {
                way.Protect(web.MapGroup(way.Name));
            }
        },
        isWebOnly: true, secret: secret);

    private sealed record Way(string Name, string Answers, Action<RouteGroupBuilder> Protect);
}
