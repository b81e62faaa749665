using System.Net;
using System.Text.Json.Nodes;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace ActorOrchestrator.Cli.Tests.Nodes;

/// <summary>
/// Goal: the plain health pages stay as they were released; on request they give reasons.
/// Method: a real server on a free port, with checks whose results the test chooses.
/// </summary>
public sealed class HealthRoutesTests
{
    private static readonly DateTimeOffset Noon = new(2026, 5, 1, 12, 0, 0, TimeSpan.Zero);

    [Theory]
    [InlineData(HealthStatus.Healthy, HttpStatusCode.OK)]
    [InlineData(HealthStatus.Degraded, HttpStatusCode.OK)]
    [InlineData(HealthStatus.Unhealthy, HttpStatusCode.ServiceUnavailable)]
    public async Task The_status_decides_the_code_and_is_the_whole_text(HealthStatus status, HttpStatusCode code)
    {
        await using NodeApiHost api = await StartAsync(("a", "live", new HealthCheckResult(status, "why")));

        foreach (string? accept in new[] { null, "*/*", "text/plain", "application/json, text/plain, */*" })
        {
            using HttpResponseMessage answer = await api.GetAsync("/livez", accept);

            Assert.Equal(
                (code, "text/plain", $"{status}"),
                (answer.StatusCode, $"{answer.Content.Headers.ContentType}", await answer.Content.ReadAsStringAsync()));
        }
    }

    [Fact]
    public async Task Verbose_lists_each_check_with_its_reason()
    {
        await using NodeApiHost api = await StartAsync(
            ("one", "ready", HealthCheckResult.Healthy()), ("two", "ready", Broken("no session")),
            ("three", "live", HealthCheckResult.Healthy()));

        using HttpResponseMessage answer = await api.GetAsync("/readyz?verbose", accept: null);

        string[] lines = (await answer.Content.ReadAsStringAsync()).Split('\n');
        Assert.Equal(HttpStatusCode.ServiceUnavailable, answer.StatusCode);
        Assert.Equal(
            [
                "Unhealthy", "",
                "NAME  STATUS     CODE         REASON      SINCE",
                "one   healthy    -            -           -",
            ],
            lines[..4]);
        Assert.Matches("^two   unhealthy  AO-SES-1503  no session  [0-9]+ days ago$", lines[4]);
        Assert.Equal([""], lines[5..]);
    }

    [Theory]
    [InlineData("/healthz?format=json", null)]
    [InlineData("/healthz?verbose&format=JSON", "text/plain")]
    [InlineData("/healthz", "application/json")]
    [InlineData("/healthz", "application/json, */*;q=0.5")]
    public async Task Programs_get_the_same_as_JSON(string path, string? accept)
    {
        await using NodeApiHost api = await StartAsync(
            ("one", "live", HealthCheckResult.Healthy()), ("two", "ready", Broken("no session")),
            ("other", "ready", HealthCheckResult.Degraded("from another library")));

        using HttpResponseMessage answer = await api.GetAsync(path, accept);

        Assert.Equal(
            (HttpStatusCode.ServiceUnavailable, "application/json"),
            (answer.StatusCode, answer.Content.Headers.ContentType?.MediaType));
        JsonNode health = JsonNode.Parse(await answer.Content.ReadAsStringAsync())!;
        foreach (JsonNode? check in health["checks"]!.AsArray())
        {
            Assert.True((double)check!["duration"]! >= 0);
            check["duration"] = 0;
        }

        Assert.Equal(
            """
            {"status":"unhealthy","checks":[
            {"name":"one","status":"healthy","code":null,"reason":null,"since":null,"duration":0},
            {"name":"two","status":"unhealthy","code":"AO-SES-1503","reason":"no session",
            "since":"2026-05-01T12:00:00\u002B00:00","duration":0},
            {"name":"other","status":"degraded","code":null,"reason":"from another library","since":null,"duration":0}]}
            """.ReplaceLineEndings(""),
            health.ToJsonString());
    }

    [Fact]
    public async Task What_users_have_named_and_written_stays_text()
    {
        const string Reason = "<script>x</script>\n\e[2Jthree  healthy";
        await using NodeApiHost api = await StartAsync(("a\nb", "live", Broken(Reason)));

        using HttpResponseMessage text = await api.GetAsync("/livez?verbose", accept: null);
        using HttpResponseMessage json = await api.GetAsync("/livez?format=json", accept: null);

        string[] lines = (await text.Content.ReadAsStringAsync()).Split('\n');
        Assert.Equal(5, lines.Length);
        Assert.StartsWith(
            """a\x0ab  unhealthy  AO-SES-1503  <script>x</script>\x0a\x1b[2Jthree  healthy  """, lines[3],
            StringComparison.Ordinal);
        Assert.Equal(["nosniff"], text.Headers.GetValues("X-Content-Type-Options"));
        string document = await json.Content.ReadAsStringAsync();
        Assert.DoesNotContain("<script>", document, StringComparison.Ordinal);
        Assert.Equal(Reason, (string?)JsonNode.Parse(document)!["checks"]![0]!["reason"]);
    }

    private static Task<NodeApiHost> StartAsync(params (string Name, string Tag, HealthCheckResult Result)[] checks) =>
        NodeApiHost.StartAsync(
            command => throw new ArgumentException($"{command} was not expected.", nameof(command)),
            builder =>
            {
                foreach ((string name, string tag, HealthCheckResult result) in checks)
                {
                    builder.AddCheck(name, () => result, [tag]);
                }
            });

    private static HealthCheckResult Broken(string reason) => HealthCheckResult.Unhealthy(
        $"AO-SES-1503  {reason}", exception: null,
        new Dictionary<string, object>(StringComparer.Ordinal)
        {
            ["code"] = "AO-SES-1503",
            ["reason"] = reason,
            ["since"] = Noon,
        });
}
