using System.Text.Json.Nodes;
using ActorOrchestrator.Cli.LocalServers;
using ActorOrchestrator.Deployment.Tests.Outages;

namespace ActorOrchestrator.Deployment.Tests.Access;

/// <summary>
/// Goal: a cluster of the last release is upgraded one process at a time, and its secret can then be replaced. Neither
/// loses a row.
/// Method: three members of the store and two nodes as processes, with a task and a feed on MariaDB under load.
/// </summary>
public sealed class SecretUpgradeTests : IAsyncLifetime
{
    private const int Rows = 40;

    private readonly string _folder = Directory.CreateTempSubdirectory("ao-upgrade-").FullName;
    private readonly ImmutableArray<int> _ports = FreePorts.Take(6);
    private readonly SecretFile _secret = new();
    private readonly Dictionary<string, ToolProcess> _running = new(StringComparer.Ordinal);
    private readonly Dictionary<string, string> _variables = new(StringComparer.Ordinal);
    private LocalServer _server = null!;

    public async Task InitializeAsync() => _server = await TestServers.StartAsync("--binlog-row-metadata=FULL");

    public async Task DisposeAsync()
    {
        foreach (ToolProcess process in _running.Values)
        {
            await process.DisposeAsync();
        }

        await _server.DisposeAsync();
        _secret.Dispose();
        Directory.Delete(_folder, recursive: true);
    }

    [Fact]
    public async Task A_cluster_of_the_last_release_is_upgraded_under_load_and_then_gets_another_secret()
    {
        string[] old = ["dotnet", await ReleasedProgram.Last.BuildToolAsync(Checkout.PathOf("src"))];
        string[] current = [Site.Ao];
        _variables["DB"] = _server.Password;
        _variables["AO_ENDPOINTS"] = string.Join(',', _ports[..3].Select(port => $"https://127.0.0.1:{port}"));
        _variables["AO_SECRET_KEY_FILE"] = _secret.Path;
        await Task.WhenAll(Enumerable.Range(0, 3).Select(i => StartMemberAsync(old, i)));
        await RestartNodeAsync(old, "n0");
        await RestartNodeAsync(old, "n1");
        await CreateWorkAsync(old);
        await using var writers = new Writers(async name =>
        {
            await _server.ExecuteAsync($"INSERT INTO shop.t VALUES ('{name}')");
            return true;
        });

        for (int i = 0; i < 3; i++)
        {
            await StartMemberAsync(current, i);
            await writers.MoreAsync(Rows);
        }

        foreach (string node in (string[])["n0", "n1"])
        {
            await RestartNodeAsync(current, node);
            await writers.MoreAsync(Rows);
        }

        Assert.DoesNotContain(_server.Password, await RunAsync(current, "kv", "get", "/", "--prefix", "-o", "plain"));
        Assert.Equal(["nothing", "nothing"], await Stranger.SurveyAsync(_running["m0"].Id));
        foreach (string step in (string[])["12", "21", "2"])
        {
            _secret.Write(step);
            await RunAsync(current, "secret", "show");
            await writers.MoreAsync(Rows);
        }

        ImmutableArray<string> written = await writers.StopAsync();
        await RealTime.Eventually(async () => Assert.Equal(
            written,
            (await _server.QueryAsync("SELECT name FROM copy.t")).Select(row => row[0]!)
                .Order(StringComparer.Ordinal)));
        await RealTime.Eventually(() => Assert.Empty(written.Except(NamesInSink(), StringComparer.Ordinal)));
        Assert.Equal("[]", await RunAsync(current, "status", "--alerts", "-o", "json"));
    }

    private IEnumerable<string> NamesInSink() => Directory.GetFiles($"{_folder}/out", "*.jsonl")
        .SelectMany(file => File.ReadAllText(file).Split('\n').SkipLast(1))
        .Select(line => $"{JsonNode.Parse(line)!["after"]?["name"]}");

    private Task StartMemberAsync(string[] ao, int index)
    {
        string cluster = string.Join(',', _ports[3..].Select((port, i) => $"m{i}=https://127.0.0.1:{port}"));
        return RestartAsync($"m{index}", "ready to serve",
        [
            .. ao, "etcd", $"--name=m{index}", $"--data-dir={_folder}/m{index}", $"--initial-cluster={cluster}",
            $"--listen-client-urls=https://127.0.0.1:{_ports[index]}",
        ]);
    }

    private Task RestartNodeAsync(string[] ao, string name) =>
        RestartAsync(name, "Ready at", [.. ao, "node", "--name", name, "--with", "dm,cdc", "--data", _folder]);

    private async Task RestartAsync(string name, string readiness, string[] command)
    {
        if (_running.Remove(name, out ToolProcess? before))
        {
            before.Signal(Signals.Terminate);
            await before.EndAsync($"the end of {name}");
            Assert.True(before.ExitCode is 0, before.Output);
            await before.DisposeAsync();
        }

        _running[name] = ToolProcess.Start(command[0], command[1..], _variables);
        await _running[name].LineAsync(line => line.Contains(readiness, StringComparison.Ordinal), $"a ready {name}");
    }

    private async Task CreateWorkAsync(string[] ao)
    {
        string login = $"{{ host: {_server.Host}, port: {_server.Port}, user: {_server.User}, password-env: DB }}";
        await _server.ExecuteAsync("CREATE DATABASE shop; CREATE TABLE shop.t (name VARCHAR(20) PRIMARY KEY)");
        await File.WriteAllTextAsync($"{_folder}/source.yaml", $"source-id: s\nfrom: {login}");
        await File.WriteAllTextAsync($"{_folder}/task.yaml", $$"""
            name: t
            task-mode: all
            target-database: {{login}}
            mysql-instances: [{ source-id: s, block-allow-list: b, route-rules: [r] }]
            routes: { r: { schema-pattern: shop, target-schema: copy } }
            block-allow-list: { b: { do-dbs: [shop] } }
            """);
        await File.WriteAllTextAsync($"{_folder}/feed.yaml", $$"""
            name: f
            source: { type: mysql, hosts: "{{_server.Host}}:{{_server.Port}}", user: root, password: "${env:DB}" }
            tables: [shop.t]
            sink: { type: file, folder: {{_folder}}/out }
            """);
        await RunAsync(ao, "source", "add", $"{_folder}/source.yaml", "--wait");
        await RunAsync(ao, "task", "start", $"{_folder}/task.yaml", "--wait");
        await RunAsync(ao, "feed", "apply", $"{_folder}/feed.yaml", "--yes", "--wait");
    }

    /// <summary>Repeats a command until it succeeds.</summary>
    private async Task<string> RunAsync(string[] ao, params string[] words)
    {
        string output = "";
        await RealTime.UntilAsync(
            async () =>
            {
                await using var command = ToolProcess.Start(ao[0], [.. ao[1..], .. words], _variables);
                await command.EndAsync($"the end of ao {words[0]}");
                output = command.Output;
                return command.ExitCode is 0;
            },
            () => output);
        return output;
    }
}
