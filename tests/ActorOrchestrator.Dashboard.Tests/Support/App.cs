using System.Net;
using System.Text.Json.Nodes;
using ActorOrchestrator.Web;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace ActorOrchestrator.Dashboard.Tests.Support;

/// <summary>An ASP.NET Core application with a dashboard at <c>/ao</c>, on a free port of this machine.</summary>
internal sealed class App : IAsyncDisposable
{
    private readonly WebApplication _app;

    private App(WebApplication app, string address)
    {
        (_app, Address) = (app, address);
        Http = new HttpClient(new SocketsHttpHandler { UseProxy = false, AllowAutoRedirect = false })
        {
            BaseAddress = new Uri($"{address}/ao/api/v1/"),
        };
    }

    public string Address { get; }

    /// <summary>Relative to the API.</summary>
    public HttpClient Http { get; }

    public IServiceProvider Services => _app.Services;

    /// <param name="add">Gets the host, and the address that it will have.</param>
    /// <param name="map">Gets the application, and the routes of the dashboard.</param>
    /// <param name="address">Null for a free one.</param>
    /// <param name="isWebOnly">Whether it calls the Web package instead of the Dashboard package.</param>
    /// <param name="secret">With it, the application runs in Production; without it, in Development.</param>
    public static async Task<App> StartAsync(
        Action<WebApplicationBuilder, string> add, Action<WebApplication, RouteGroupBuilder>? map = null,
        string? address = null, bool isWebOnly = false, SecretFile? secret = null)
    {
        address ??= $"http://127.0.0.1:{FreePorts.Take(1)[0]}";
        WebApplicationBuilder builder = WebApplication.CreateSlimBuilder(
            new WebApplicationOptions { EnvironmentName = secret is null ? "Development" : "Production" });
        builder.Logging.ClearProviders();
        builder.Configuration.Sources.Clear();
        builder.Configuration.AddInMemoryCollection([new(ClusterSecret.Setting, secret?.Path)]);

        // In Development, ASP.NET Core answers a parameter that it cannot bind with its own page.
        builder.Services.PostConfigure<RouteHandlerOptions>(routes => routes.ThrowOnBadRequest = false);
        var interval = TimeSpan.FromMilliseconds(500);
        _ = isWebOnly
            ? builder.Services.AddActorOrchestratorWeb(o => o.Interval = interval)
            : builder.Services.AddActorOrchestratorDashboard(o => o.Interval = interval);
        add(builder, address);
        WebApplication app = builder.Build();
        app.Urls.Add(address);
        RouteGroupBuilder routes =
            isWebOnly ? app.MapActorOrchestratorWeb("/ao") : app.MapActorOrchestratorDashboard("/ao");
        map?.Invoke(app, routes);
        await app.StartAsync();
        return new App(app, address);
    }

    public async Task<JsonNode> GetAsync(string path)
    {
        (HttpStatusCode status, JsonNode answer) = await SendAsync(HttpMethod.Get, path);
        Assert.True(status is HttpStatusCode.OK, $"GET {path}: {answer}");
        return answer;
    }

    /// <summary>Sends a command that must be accepted.</summary>
    /// <returns>The sentence of the answer.</returns>
    public async Task<string> PostAsync(string path)
    {
        (HttpStatusCode status, JsonNode answer) = await SendAsync(HttpMethod.Post, path);
        Assert.True(status is HttpStatusCode.OK, $"POST {path}: {answer}");
        return $"{answer["text"]}";
    }

    /// <summary>The status of an answer, and its code if it is a refusal.</summary>
    public async Task<string> TryAsync(HttpMethod method, string path, params (string Name, string Value)[] headers)
    {
        (HttpStatusCode status, JsonNode answer) = await SendAsync(method, path, body: null, headers);
        return $"{(int)status} {(answer as JsonObject)?["code"]}".TrimEnd();
    }

    public async Task<(HttpStatusCode Status, JsonNode Answer)> SendAsync(
        HttpMethod method, string path, byte[]? body = null, params (string Name, string Value)[] headers)
    {
        using var request =
            new HttpRequestMessage(method, path) { Content = body is null ? null : new ByteArrayContent(body) };
        Array.ForEach(headers, header => request.Headers.Add(header.Name, header.Value));
        using HttpResponseMessage response = await Http.SendAsync(request);
        string text = await response.Content.ReadAsStringAsync();
        return (response.StatusCode, text is "" ? new JsonObject() : JsonNode.Parse(text)!);
    }

    /// <summary>Reads a route until what is made of its answer is as expected.</summary>
    public async Task UntilAsync<T>(string path, Func<JsonNode, T> read, T expected)
    {
        T? found = default;
        await RealTime.UntilAsync(
            async () => Equals(found = read(await GetAsync(path)), expected),
            () => $"It gives {found}.", TimeSpan.FromMilliseconds(100), $"{path} gives {expected}");
    }

    public async ValueTask DisposeAsync()
    {
        Http.Dispose();
        await _app.StopAsync();
        await _app.DisposeAsync();
    }
}

/// <summary>Reads answers of the API.</summary>
internal static class Json
{
    /// <summary>Some fields of each item of a list: fields between spaces, items between commas.</summary>
    public static string Rows(this JsonNode? list, params string[] fields) => string.Join(
        ", ", list!.AsArray().Select(item => string.Join(' ', fields.Select(field => $"{item![field] ?? "-"}"))));

    /// <summary>The only item of a list with such a field.</summary>
    public static JsonNode Where(this JsonNode? list, string field, string value) =>
        Assert.Single(list!.AsArray(), item => value.Equals($"{item![field]}", StringComparison.Ordinal))!;
}
