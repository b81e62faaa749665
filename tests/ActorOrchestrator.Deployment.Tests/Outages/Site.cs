using System.Net;
using System.Net.Http.Json;
using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;

namespace ActorOrchestrator.Deployment.Tests.Outages;

/// <summary>All that an operator runs, as processes: etcd, two nodes with tasks and feeds, the page, Prometheus, a
/// source, a target and a web hook. The task merges two shards; it and the feeds are made through the API.</summary>
internal sealed class Site : IAsyncDisposable
{
    public static readonly string Ao = Path.Combine(AppContext.BaseDirectory, "ao");

    private readonly string _folder = Directory.CreateTempSubdirectory("ao-site-").FullName;
    private readonly ImmutableArray<int> _ports = FreePorts.Take(8);
    private readonly HttpClient _http = SecretFile.SignedInClient();
    private readonly List<ToolProcess> _nodes = [];
    private readonly List<IAsyncDisposable> _owned = [];
    private volatile int _hookAnswer = 200;

    public LocalServer Source { get; private set; } = null!;

    public LocalServer Target { get; private set; } = null!;

    public Prometheus Prometheus { get; private set; } = null!;

    public ToolProcess[] Stores { get; } = new ToolProcess[2];

    public ToolProcess[] Nodes { get; } = new ToolProcess[2];

    public string Page => $"http://127.0.0.1:{_ports[6]}";

    public string FeedFile => Path.Combine(_folder, "shop.yaml");

    /// <summary>Of all nodes that have run.</summary>
    public string Log => string.Concat(_nodes.Select(node => node.Output));

    private string Endpoints => $"http://127.0.0.1:{_ports[0]}";

    public async Task StartAsync()
    {
        Task<LocalServer> source = TestServers.StartAsync("--binlog-row-metadata=FULL");
        Target = Own(await TestServers.StartAsync());
        Source = Own(await source);
        for (int i = 0; i < 2; i++)
        {
            Stores[i] = Own(ToolProcess.Start(Ao,
            [
                "etcd", $"--name=e{i}", $"--data-dir={_folder}/e{i}", "--quota-backend-bytes=16000000",
                $"--listen-client-urls=http://127.0.0.1:{_ports[i]}",
                $"--advertise-client-urls=http://127.0.0.1:{_ports[i]}",
                $"--listen-peer-urls=http://127.0.0.1:{_ports[2 + i]}",
                $"--initial-advertise-peer-urls=http://127.0.0.1:{_ports[2 + i]}",
                $"--initial-cluster=e0=http://127.0.0.1:{_ports[2]},e1=http://127.0.0.1:{_ports[3]}",
            ]));
        }

        Prometheus = Own(new Prometheus(_folder, _ports[4..6], _ports[..2]));
        await StartHookAsync();
        await Task.WhenAll(StartNodeAsync(0), StartNodeAsync(1), Prometheus.ReadyAsync());
        await Start("dashboard", "--listen", $"127.0.0.1:{_ports[6]}", "--allow-commands")
            .LineAsync(line => line.Contains(Page, StringComparison.Ordinal), "the address of the page");
        await CreateWorkAsync();
    }

    public void AnswerHookWith(HttpStatusCode status) => _hookAnswer = (int)status;

    public async Task StartNodeAsync(int index)
    {
        Nodes[index] = Start(
            "node", "--name", $"n{index}", "--with", "dm,cdc", "--capacity", "2", "--data", $"{_folder}/data",
            "--listen", $"127.0.0.1:{_ports[4 + index]}");
        _nodes.Add(Nodes[index]);
        await Nodes[index].LineAsync(line => line.Contains("Ready at", StringComparison.Ordinal), "a session");
    }

    public async Task<(int Exit, string Output)> RunAsync(params string[] words)
    {
        await using var ao = ToolProcess.Start(Ao, [.. words, "--endpoints", Endpoints]);
        await ao.EndAsync($"the end of ao {string.Join(' ', words)}");
        return (ao.ExitCode, ao.Output);
    }

    /// <summary>Runs a command that must succeed.</summary>
    public async Task DoAsync(params string[] words)
    {
        (int exit, string output) = await RunAsync(words);
        Assert.True(exit is 0, output);
    }

    public async Task<JsonNode> GetAsync(string route) =>
        (await _http.GetFromJsonAsync<JsonNode>($"{Page}/api/v1/{route}"))!;

    /// <summary>What <c>/healthz</c> says at each node that lives; "none" if none does.</summary>
    public async Task<string> HealthAsync()
    {
        HashSet<string> words = new(StringComparer.Ordinal);
        foreach (int index in Enumerable.Range(0, 2).Where(index => !Nodes[index].HasExited))
        {
            using HttpResponseMessage answer = await _http.GetAsync($"http://127.0.0.1:{_ports[4 + index]}/healthz");
            words.Add(await answer.Content.ReadAsStringAsync());
        }

        return words.Count is 0 ? "none" : string.Join(" and ", words);
    }

    /// <summary>Waits for a text in the checks of the first node.</summary>
    public async Task UntilHealthNamesAsync(string text)
    {
        string checks = "";
        await RealTime.UntilAsync(
            async () =>
            {
                using HttpResponseMessage answer =
                    await _http.GetAsync($"http://127.0.0.1:{_ports[4]}/healthz?verbose");
                return (checks = await answer.Content.ReadAsStringAsync()).Contains(text, StringComparison.Ordinal);
            },
            () => checks);
    }

    public async Task FillStoreAsync()
    {
        await using var etcd = TestClient.Connect(Endpoints);
        for (int i = 0; i < 26; i++)
        {
            await etcd.Kv.PutAsync($"/ballast/{i}", new string('x', 500_000));
        }
    }

    public async ValueTask DisposeAsync()
    {
        _http.Dispose();
        foreach (IAsyncDisposable one in Enumerable.Reverse(_owned))
        {
            await one.DisposeAsync();
        }

        Directory.Delete(_folder, recursive: true);
    }

    private static string Login(LocalServer server) =>
        $"host: {server.Host}, port: {server.Port}, user: {server.User}, password: '{server.Password}'";

    private async Task CreateWorkAsync()
    {
        foreach (string shard in (string[])["east", "west"])
        {
            await Source.ExecuteAsync($"CREATE DATABASE {shard}; CREATE TABLE {shard}.t (id INT PRIMARY KEY)");
            await PostAsync("sources", $"source-id: {shard}\nfrom: {{ {Login(Source)} }}");
        }

        await PostAsync("tasks", $$"""
            name: orders
            task-mode: all
            shard-mode: pessimistic
            target-database: { {{Login(Target)}} }
            mysql-instances:
              - { source-id: east, block-allow-list: east, route-rules: [all] }
              - { source-id: west, block-allow-list: west, route-rules: [all] }
            routes: { all: { schema-pattern: "*st", target-schema: shop } }
            block-allow-list: { east: { do-dbs: [east] }, west: { do-dbs: [west] } }
            """);
        await File.WriteAllTextAsync(FeedFile, $$"""
            name: shop
            source: { type: mysql, hosts: "{{Source.Host}}:{{Source.Port}}", user: root, password: "${env:DB}" }
            tables: [east.t]
            sink: { type: http, url: "http://127.0.0.1:{{_ports[7]}}/" }
            """);
        await PostAsync("changefeeds", await File.ReadAllTextAsync(FeedFile));
    }

    private async Task PostAsync(string route, string file)
    {
        using var body = new StringContent(file);
        using HttpResponseMessage answer = await _http.PostAsync($"{Page}/api/v1/{route}", body);
        Assert.True(answer.IsSuccessStatusCode, await answer.Content.ReadAsStringAsync());
    }

    private async Task StartHookAsync()
    {
        WebApplicationBuilder builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        WebApplication hook = Own(builder.Build());
        hook.Urls.Add($"http://127.0.0.1:{_ports[7]}");
        hook.MapPost("/", () => Results.StatusCode(_hookAnswer));
        await hook.StartAsync();
    }

    private ToolProcess Start(params string[] words) => Own(ToolProcess.Start(
        Ao, [.. words, "--endpoints", Endpoints],
        new Dictionary<string, string>(StringComparer.Ordinal) { ["DB"] = Source.Password }));

    private T Own<T>(T thing)
        where T : IAsyncDisposable
    {
        _owned.Add(thing);
        return thing;
    }
}
