using ActorOrchestrator.Cli.Output;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Diagnostics.HealthChecks;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Net.Http.Headers;

namespace ActorOrchestrator.Cli.Nodes.Api;

/// <summary>The health of the process: one word, or on request each check with its reason.</summary>
internal static class HealthRoutes
{
    /// <summary>Adds them.</summary>
    public static void Map(IEndpointRouteBuilder app)
    {
        Map(app, "/livez", "live");
        Map(app, "/readyz", "ready");
        Map(app, "/healthz", tag: null);
    }

    private static void Map(IEndpointRouteBuilder app, string path, string? tag)
    {
        var options = new HealthCheckOptions { Predicate = check => tag is null || check.Tags.Contains(tag) };
        Func<HttpContext, HealthReport, Task> writeWord = options.ResponseWriter;
        options.ResponseWriter = (http, report) =>
            IsJson(http.Request) ? WriteJsonAsync(http, NodeHealth.Of(report))
            : http.Request.Query.ContainsKey("verbose") ? WriteTableAsync(http, NodeHealth.Of(report))
            : writeWord(http, report);
        app.MapHealthChecks(path, options);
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

    private static Task WriteTableAsync(HttpContext http, NodeHealth health)
    {
        DateTimeOffset now = http.RequestServices.GetRequiredService<TimeProvider>().GetUtcNow();
        http.Response.ContentType = "text/plain; charset=utf-8";
        http.Response.Headers.XContentTypeOptions = "nosniff"; // A reason can look like a page.
        return http.Response.WriteAsync($"{health.Status}\n\n{TableText.Of(health.ToReport(), Screen.None, now).Text}");
    }
}
