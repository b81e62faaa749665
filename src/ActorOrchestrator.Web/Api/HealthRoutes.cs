using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Diagnostics.HealthChecks;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Net.Http.Headers;

namespace ActorOrchestrator.Dashboard.Api;

/// <summary>The health of the process: one word, or on request each check. A reason can name an entity or a table, so
/// only a known caller gets it.</summary>
internal static class HealthRoutes
{
    /// <param name="app">Where they are added.</param>
    /// <param name="tableOf">Formats the checks for <c>?verbose</c>.</param>
    public static void Map(IEndpointRouteBuilder app, Func<NodeHealth, DateTimeOffset, string> tableOf)
    {
        Map(app, "/livez", "live", tableOf);
        Map(app, "/readyz", "ready", tableOf);
        Map(app, "/healthz", tag: null, tableOf);
    }

    /// <summary>Adds them to a dashboard whose host has health checks.</summary>
    public static void MapIfRegistered(RouteGroupBuilder dashboard)
    {
        if (((IEndpointRouteBuilder)dashboard).ServiceProvider.GetService<HealthCheckService>() is not null)
        {
            // A route of the host with the same path takes precedence.
            Map(dashboard.MapGroup("").WithOrder(1), (health, _) => string.Concat(health.Checks.Select(LineOf)));
        }

        static string LineOf(NodeCheck check) =>
            $"{check.Name}: {check.Status} {check.Code} {check.Reason}".TrimEnd() + "\n";
    }

    private static void Map(
        IEndpointRouteBuilder app, string path, string? tag, Func<NodeHealth, DateTimeOffset, string> tableOf)
    {
        var options = new HealthCheckOptions { Predicate = check => tag is null || check.Tags.Contains(tag) };
        Func<HttpContext, HealthReport, Task> writeWord = options.ResponseWriter;
        options.ResponseWriter = async (http, report) =>
        {
            if (IsJson(http.Request))
            {
                await WriteJsonAsync(http, await HealthOfAsync(http, report));
            }
            else if (http.Request.Query.ContainsKey("verbose"))
            {
                await WriteTableAsync(http, await HealthOfAsync(http, report), tableOf);
            }
            else
            {
                await writeWord(http, report);
            }
        };
        app.MapHealthChecks(path, options).WithMetadata(new PageRoutes.HasNoData());
    }

    private static async Task<NodeHealth> HealthOfAsync(HttpContext http, HealthReport report)
    {
        var health = NodeHealth.Of(report);
        return await Callers.Of(http).KnowsAsync(http)
            ? health
            : health with { Checks = [.. health.Checks.Select(check => check with { Reason = null })] };
    }

    /// <summary>A client that accepts both equally gets text, as it always has.</summary>
    private static bool IsJson(HttpRequest request)
    {
        IList<MediaTypeHeaderValue> accepted = request.GetTypedHeaders().Accept;
        return "json".Equals(request.Query["format"], StringComparison.OrdinalIgnoreCase)
            || Quality("application/json") > Quality("text/plain");

        // The most specific range decides.
        double Quality(string type) => accepted
            .Where(new MediaTypeHeaderValue(type).IsSubsetOf)
            .OrderBy(range => range.MatchesAllTypes ? 2 : range.MatchesAllSubTypes ? 1 : 0)
            .Select(range => range.Quality ?? 1)
            .FirstOrDefault();
    }

    private static Task WriteJsonAsync(HttpContext http, NodeHealth health) =>
        http.Response.WriteAsJsonAsync(health, HealthJson.Default.NodeHealth);

    private static Task WriteTableAsync(
        HttpContext http, NodeHealth health, Func<NodeHealth, DateTimeOffset, string> tableOf)
    {
        DateTimeOffset now = DashboardDefaults.ClockOf(http.RequestServices).GetUtcNow();
        http.Response.ContentType = "text/plain; charset=utf-8";
        http.Response.Headers.XContentTypeOptions = "nosniff"; // A reason can look like a page.
        return http.Response.WriteAsync($"{health.Status}\n\n{tableOf(health, now)}");
    }
}
