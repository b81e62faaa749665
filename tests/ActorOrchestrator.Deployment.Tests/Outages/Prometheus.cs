using System.Net.Http.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace ActorOrchestrator.Deployment.Tests.Outages;

/// <summary>A real Prometheus with the shipped rules. Their minutes are seconds, so that a test can wait for them.
/// </summary>
internal sealed partial class Prometheus : IAsyncDisposable
{
    private readonly ToolProcess _process;
    private readonly HttpClient _http;

    public Prometheus(string folder, IEnumerable<int> nodes, IEnumerable<int> stores)
    {
        string rules = Duration.Replace(Checkout.Read("docs/operate/rules.yaml"), "for: 0s");
        File.WriteAllText(Path.Combine(folder, "rules.yaml"), Threshold.Replace(rules, "> 1\n"));
        File.WriteAllText(Path.Combine(folder, "prometheus.yaml"), $$"""
            global: { scrape_interval: 1s, evaluation_interval: 1s }
            rule_files: [rules.yaml]
            scrape_configs:
              - { job_name: ao, static_configs: [{ targets: [{{Targets(nodes)}}] }] }
              - { job_name: ao-etcd, static_configs: [{ targets: [{{Targets(stores)}}] }] }
            """);
        string address = $"127.0.0.1:{FreePorts.Take(1)[0]}";
        _process = ToolProcess.Start(
            "prometheus",
            [
                $"--config.file={folder}/prometheus.yaml", $"--storage.tsdb.path={folder}/tsdb",
                $"--web.listen-address={address}",
            ]);
        _http = new HttpClient(new SocketsHttpHandler { UseProxy = false }) { BaseAddress = new($"http://{address}") };

        static string Targets(IEnumerable<int> ports) => string.Join(", ", ports.Select(port => $"'127.0.0.1:{port}'"));
    }

    public static IEnumerable<string> Rules =>
        Name.Matches(Checkout.Read("docs/operate/rules.yaml")).Select(rule => rule.Value);

    [GeneratedRegex("for: [0-9]+m")]
    private static partial Regex Duration { get; }

    [GeneratedRegex("> [36]00\n")]
    private static partial Regex Threshold { get; }

    [GeneratedRegex("(?<=- alert: )[A-Za-z]+")]
    private static partial Regex Name { get; }

    public Task ReadyAsync() => _process.LineAsync(
        line => line.Contains("ready to receive web requests", StringComparison.Ordinal), "the start of Prometheus");

    public async Task<string[]> FiringAsync() =>
    [
        .. (await QueryAsync("query?query=", "ALERTS{alertstate='firing'}"))
            .Select(series => $"{series!["metric"]!["alertname"]}").Distinct(StringComparer.Ordinal),
    ];

    public async Task AssertPanelsHaveDataAsync(Func<string, bool> isWanted)
    {
        string[] queries =
        [
            .. JsonNode.Parse(Checkout.Read("docs/operate/grafana.json"))!["panels"]!.AsArray()
                .Select(panel => (string?)panel!["targets"]?[0]?["expr"]).OfType<string>().Where(isWanted),
        ];
        Assert.NotEmpty(queries);
        foreach (string query in queries)
        {
            // A rate needs two samples, and a counter may have appeared just now.
            await RealTime.UntilAsync(
                () => HasHadAsync(query.Replace("$__rate_interval", "1m", StringComparison.Ordinal)), what: query);
        }
    }

    /// <summary>Whether a query has had a result at any time of the last ten minutes.</summary>
    private async Task<bool> HasHadAsync(string query)
    {
        long now = RealTime.Clock.GetUtcNow().ToUnixTimeSeconds();
        return (await QueryAsync($"query_range?start={now - 600}&end={now}&step=1&query=", query)).Count > 0;
    }

    public ValueTask DisposeAsync()
    {
        _http.Dispose();
        return _process.DisposeAsync();
    }

    private async Task<JsonArray> QueryAsync(string route, string query) =>
        (await _http.GetFromJsonAsync<JsonNode>($"/api/v1/{route}{Uri.EscapeDataString(query)}"))!["data"]!["result"]!
            .AsArray();
}
