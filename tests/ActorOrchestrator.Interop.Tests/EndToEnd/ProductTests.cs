using System.Globalization;
using System.Text.Json.Nodes;
using ActorOrchestrator.Cli.LocalServers;
using ActorOrchestrator.Cli.Nodes;
using ActorOrchestrator.Interop.Tests.Cli;
using ActorOrchestrator.Interop.Tests.Migration;
using ActorOrchestrator.Interop.Tests.Snapshots;

namespace ActorOrchestrator.Interop.Tests.EndToEnd;

/// <summary>One short run of each product as a process, on real etcd and MariaDB, with a handover to a second node.
/// The slow tests do the same under load and with faults.</summary>
public sealed class ProductTests : IAsyncLifetime
{
    private const string Table = "CREATE DATABASE shop; CREATE TABLE shop.items (id INT PRIMARY KEY, name TEXT);";

    private readonly AoShell _ao = new();
    private ServerProcess _etcd = null!;

    public async Task InitializeAsync() => _etcd = await ServerProcess.StartAsync();

    public async Task DisposeAsync()
    {
        await _etcd.DisposeAsync();
        _ao.Dispose();
    }

    [Fact]
    public async Task Jobs_resume_from_their_checkpoints_on_another_node()
    {
        await using var etcd = TestClient.Connect($"{_etcd.Endpoint}");
        var jobs = new JobClient(etcd, CounterJobs.Root);
        await using AoNode first = await StartNodeAsync("first", "jobs");
        await RealTime.Eventually(async () =>
            Assert.Equal(CounterJobs.Count, (await ReadAsync(jobs)).Count(job => CountOf(job) > 1)));
        await StopAsync(first);
        var saved = (await ReadAsync(jobs)).ToDictionary(job => job.Id, CountOf);

        await using AoNode second = await StartNodeAsync("second", "jobs");

        // The first checkpoint that differs tells: a job that started from zero would lower its count.
        Dictionary<string, long> next = [];
        await RealTime.Eventually(async () =>
        {
            foreach (JobStatus job in (await ReadAsync(jobs)).Where(job => CountOf(job) != saved[job.Id]))
            {
                next.TryAdd(job.Id, CountOf(job));
            }

            Assert.Equal(CounterJobs.Count, next.Count);
        });
        Assert.All(saved, job => Assert.InRange(next[job.Key], job.Value + 1, long.MaxValue));
    }

    [Fact]
    public async Task A_migration_copies_a_table_and_follows_its_binlog_on_another_node()
    {
        await using LocalServer source = await Databases.StartAsync(ServerKind.MariaDb);
        await using LocalServer target = await Databases.StartAsync(ServerKind.MariaDb);
        await source.ExecuteAsync($"{Table} INSERT shop.items VALUES (1, 'copied'), (2, 'deleted')");
        await using AoNode first = await StartNodeAsync("first", "dm");
        await SubmitAsync("source add --wait", $"source-id: east\nfrom: {Login(source)}");
        await SubmitAsync("task start", $$"""
            name: shop
            task-mode: all
            target-database: {{Login(target)}}
            mysql-instances: [{ source-id: east, block-allow-list: shop }]
            block-allow-list: { shop: { do-dbs: [shop] } }
            """);
        await _ao.RunAsync("task wait shop --caught-up", Endpoints);

        await StopAsync(first);
        await source.ExecuteAsync(
            "ALTER TABLE shop.items ADD price INT; DELETE FROM shop.items WHERE id = 2; "
            + "INSERT shop.items VALUES (3, 'logged', 7)");
        await using AoNode second = await StartNodeAsync("second", "dm");

        await RealTime.Eventually(async () => Assert.Equal(
            ["1,copied,", "3,logged,7"],
            (await target.QueryAsync("SELECT * FROM shop.items ORDER BY id")).Select(row => string.Join(',', row))));
        await _ao.RunAsync("task verify shop", Endpoints);
    }

    [Fact]
    public async Task A_feed_sends_a_snapshot_and_follows_the_binlog_on_another_node()
    {
        string folder = _ao.In("changes");
        await using LocalServer source = await Databases.StartAsync(ServerKind.MariaDb);
        await source.ExecuteAsync($"{Table} INSERT shop.items VALUES (1, 'copied')");
        await using AoNode first = await StartNodeAsync("first", "cdc", source.Password);
        await SubmitAsync("feed apply", $$"""
            name: shop
            source:
              type: mysql
              hosts: '{{source.Host}}:{{source.Port}}'
              user: {{source.User}}
              password: '${env:PASSWORD}'
            tables: [shop.items]
            format: row
            sink: { type: file, folder: '{{folder}}' }
            """);
        await RealTime.Eventually(() => Assert.Equal(["copied"], NamesIn(folder)));

        await StopAsync(first);
        await source.ExecuteAsync("INSERT shop.items VALUES (2, 'logged')");
        await using AoNode second = await StartNodeAsync("second", "cdc", source.Password);

        // Delivery is at least once.
        await RealTime.Eventually(() => Assert.Equal(["copied", "logged"], NamesIn(folder).Distinct()));
    }

    private string[] Endpoints => ["--endpoints", $"{_etcd.Endpoint}"];

    // A list has no checkpoints.
    private static async Task<IEnumerable<JobStatus>> ReadAsync(JobClient jobs) =>
        (await Task.WhenAll((await jobs.ListAsync()).Select(job => jobs.GetStatusAsync(job.Kind, job.Id))))
            .OfType<JobStatus>();

    private static long CountOf(JobStatus job) => long.Parse(job.Checkpoint ?? "0", CultureInfo.InvariantCulture);

    private static string Login(LocalServer server) =>
        $"{{ host: {server.Host}, port: {server.Port}, user: {server.User}, password: '{server.Password}' }}";

    // The text after the last line break is a line that is still being written.
    private static IEnumerable<string?> NamesIn(string folder) =>
        from file in Directory.CreateDirectory(folder).GetFiles().OrderBy(file => file.Name, StringComparer.Ordinal)
        from line in File.ReadAllText(file.FullName).Split('\n').SkipLast(1)
        select (string?)JsonNode.Parse(line)!["value"]!["name"];

    private static async Task StopAsync(AoNode node)
    {
        node.Process.Signal(Signals.Terminate);
        await node.Process.EndAsync($"the graceful shutdown of {node.Name}");
    }

    private Task<AoNode> StartNodeAsync(string name, string work, string password = "") => AoNode.StartAsync(
        new EtcdAddress(_etcd.Endpoint),
        name,
        ImmutableDictionary<string, string>.Empty.Add("PASSWORD", password),
        ["--with", work, .. work is "dm" ? ["--data", _ao.In(name)] : Array.Empty<string>()]);

    private async Task SubmitAsync(string command, string yaml)
    {
        string file = _ao.In("submitted.yaml");
        await File.WriteAllTextAsync(file, yaml);
        await _ao.RunAsync(command, [file, .. Endpoints]);
    }
}
