using System.Text.Json.Nodes;
using ActorOrchestrator.Cli;
using ActorOrchestrator.Cli.LocalServers;
using ActorOrchestrator.Interop.Tests.Cli;
using ActorOrchestrator.Interop.Tests.Migration;

namespace ActorOrchestrator.Interop.Tests.Snapshots;

/// <summary>
/// Goal: a restore repeats no old command on today's data, and one command lets tasks and feeds continue.
/// Method: a node with a task and a feed between real databases; its etcd is restored in place, with the same flags.
/// </summary>
[Collection(Lanes.Work)]
[Trait(Tier.Name, Tier.Slow)]
public sealed class RestoreHoldTests : IAsyncLifetime, IDisposable
{
    private const string ShortTtl = "4s";

    private readonly AoShell _ao = new();
    private readonly Stack<IAsyncDisposable> _owned = [];
    private ServerProcess _etcd = null!;
    private AoNode _node = null!;
    private LocalServer _source = null!;
    private LocalServer _target = null!;

    public async Task InitializeAsync()
    {
        _owned.Push(_source = await Databases.StartAsync(ServerKind.MariaDb));
        _owned.Push(_target = await Databases.StartAsync(ServerKind.MariaDb));
        await _source.ExecuteAsync(
            "CREATE DATABASE shop; CREATE TABLE shop.t (id INT PRIMARY KEY); INSERT shop.t VALUES (1)");
    }

    public async Task DisposeAsync()
    {
        while (_owned.TryPop(out IAsyncDisposable? last))
        {
            await last.DisposeAsync();
        }
    }

    public void Dispose() => _ao.Dispose();

    [Fact]
    public async Task After_a_restore_by_etcds_own_tools_all_is_held_until_it_is_released()
    {
        // The backup has this session. The node must notice the restore before it has waited for that to end.
        await StartAsync(EtcdBinary.First, sessionTtl: "15s");
        await File.WriteAllTextAsync(_ao.In("feed.yaml"), $$"""
            name: f
            source: { type: etcd, prefix: /watched/ }
            sink: { type: file, folder: '{{_ao.In("out")}}' }
            """);
        await AoAsync("feed apply feed.yaml --yes --wait");
        await AoAsync("store snapshot save night.snap");

        // A restart of etcd is no restore. The next node then writes with an epoch that the backup has not reached.
        await _node.StopAsync();
        await _etcd.RestartAsync();
        await using (var client = TestClient.Connect($"{_etcd.Endpoint}"))
        {
            await Task.WhenAll(Enumerable.Range(0, 500).Select(i => client.Kv.PutAsync("/other", $"{i}").AsTask()));
        }

        await StartNodeAsync();
        await _source.ExecuteAsync("INSERT shop.t VALUES (2)");
        await AoAsync("task wait t --caught-up");
        await _node.StopAsync();
        await RestoreAsync(flags => RunAsync(MovingTests.Utl, ["snapshot", "restore", _ao.In("night.snap"), .. flags]));
        await _source.ExecuteAsync("INSERT shop.t VALUES (3)");
        await AoAsync("kv put /watched/late 1");
        await StartNodeAsync();

        await UntilOnlyAlertAsync("these are held: task t, feed f. Commands");
        await AoAsync("store release --dry-run");
        Assert.Contains("but held", await AoAsync("feed resume f"), StringComparison.Ordinal);
        Assert.Contains("AO-ORC-0111", (await TryAsync("feed show f -o json")).Output, StringComparison.Ordinal);
        await RealTime.UntilAsync(
            async () => (await TryAsync("status -o plain")).Output.Split("\tleads\t").Length == 3,
            () => _node.Process.Output, TimeSpan.FromMilliseconds(250), "the lead of both tasks and feeds");
        await RealTime.DelayAsync(TimeSpan.FromSeconds(3)); // Time for the work to start, if it were not held.
        Assert.Equal(("2", false), (await RowsAsync(), HasSent("/watched/late")));

        await AoAsync("store release --yes");

        await RealTime.UntilAsync(async () => await RowsAsync() is "3" && HasSent("/watched/late"));
        await RealTime.UntilAsync(async () => (await TryAsync("status --alerts -o json")).Output.Trim() is "[]");
        Assert.Contains("Nothing is held", await AoAsync("store release"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_task_that_was_cut_over_does_not_write_again_even_if_it_is_released()
    {
        await StartAsync(EtcdBinary.Embedded);
        await AoAsync("store snapshot save night.snap");
        await AoAsync("task cutover t --set-read-only --yes");
        await _target.ExecuteAsync("INSERT shop.t VALUES (2), (3)");
        await _source.ExecuteAsync("SET GLOBAL read_only = OFF; DELETE FROM shop.t");

        // The node keeps running.
        await RestoreAsync(flags => _ao.RunAsync("store snapshot restore night.snap", flags));
        await UntilOnlyAlertAsync("these are held: task t. Commands");
        await AoAsync("store release --yes");

        await UntilOnlyAlertAsync("Task t was cut over at");
        Assert.Equal("3", await RowsAsync());

        await AoAsync("task stop t --yes --wait");
        await AoAsync("task start task.yaml --wait");
        await RealTime.UntilAsync(async () => await RowsAsync() is "2");
    }

    private static string Login(LocalServer server) =>
        $"{{ host: {server.Host}, port: {server.Port}, user: {server.User}, password: '{server.Password}' }}";

    private static async Task RunAsync(string program, string[] arguments)
    {
        await using var tool = ToolProcess.Start(program, arguments);
        await tool.EndAsync($"the end of {program}");
        Assert.True(tool.ExitCode == 0, tool.Output);
    }

    private async Task StartAsync(EtcdBinary binary, string sessionTtl = ShortTtl)
    {
        _owned.Push(_etcd = await ServerProcess.StartAsync(new() { Binary = binary }));
        await StartNodeAsync(sessionTtl);
        await File.WriteAllTextAsync(_ao.In("source.yaml"), $"source-id: east\nfrom: {Login(_source)}");
        await File.WriteAllTextAsync(_ao.In("task.yaml"), $$"""
            name: t
            task-mode: all
            target-database: {{Login(_target)}}
            mysql-instances: [{ source-id: east, block-allow-list: shop }]
            block-allow-list: { shop: { do-dbs: [shop] } }
            """);
        await AoAsync("source add source.yaml --wait");
        await AoAsync("task start task.yaml --wait");
        await AoAsync("task wait t --caught-up");
    }

    private async Task StartNodeAsync(string sessionTtl = ShortTtl) => _owned.Push(_node = await AoNode.StartAsync(
        new EtcdAddress(_etcd.Endpoint), "a",
        ImmutableDictionary<string, string>.Empty.Add("ACTORORCHESTRATOR__MIGRATION__SESSIONTTL", sessionTtl)
            .Add("ACTORORCHESTRATOR__DEFAULT__SESSIONTTL", sessionTtl),
        "--data", _ao.In("node"), "--with", "dm,cdc"));

    private async Task RestoreAsync(Func<string[], Task> restore)
    {
        await _etcd.KillAsync();
        Directory.Delete(_etcd.Data, recursive: true);
        await restore(
        [
            $"--name={_etcd.Name}", $"--data-dir={_etcd.Data}", $"--initial-cluster={_etcd.Name}={_etcd.PeerUrl}",
            $"--initial-advertise-peer-urls={_etcd.PeerUrl}",
        ]);
        await _etcd.RestartAsync();
    }

    private async Task UntilOnlyAlertAsync(string says)
    {
        string alerts = "";
        await RealTime.UntilAsync(
            async () => (alerts = (await TryAsync("status --alerts -o json")).Output).StartsWith('[')
                && JsonNode.Parse(alerts)!.AsArray() is [var only]
                && $"{only!["text"]}".Contains(says, StringComparison.Ordinal),
            () => $"{alerts}\n{_node.Process.Output}", TimeSpan.FromMilliseconds(250));
    }

    private bool HasSent(string key) => Directory.Exists(_ao.In("out"))
        && Directory.GetFiles(_ao.In("out"), "*.jsonl")
            .Any(file => File.ReadAllText(file).Contains(key, StringComparison.Ordinal));

    private async Task<string> RowsAsync() => $"{await _target.ScalarAsync("SELECT COUNT(*) FROM shop.t")}";

    private async Task<string> AoAsync(string command)
    {
        (int exit, string output) = await TryAsync(command);
        Assert.True(exit == ExitCodes.Done, $"ao {command}: {output}");
        return output;
    }

    private Task<(int Exit, string Output)> TryAsync(string command) =>
        _ao.TryAsync($"{command} --endpoints {_etcd.Endpoint}");
}
