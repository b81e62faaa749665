using System.Text.Json.Nodes;
using ActorOrchestrator.Cli;
using ActorOrchestrator.Cli.LocalServers;
using ActorOrchestrator.Interop.Tests.Cli;
using ActorOrchestrator.Interop.Tests.Snapshots;

namespace ActorOrchestrator.Interop.Tests.Migration.Kills;

/// <summary>Three <c>ao node</c> processes, steered by <c>ao</c>. A killed one comes back with its folder.</summary>
internal sealed class KillableCluster(EtcdEndpoint etcd) : IAsyncDisposable
{
    private static readonly ImmutableDictionary<string, string> ShortSession =
        ImmutableDictionary<string, string>.Empty.Add("ACTORORCHESTRATOR__MIGRATION__SESSIONTTL", "2s");

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("ao-kills-");
    private readonly Dictionary<string, AoNode> _nodes = [];

    public int Kills { get; private set; }

    public static string Login(LocalServer server, int? port = null) =>
        $"{{ host: {server.Host}, port: {port ?? server.Port}, user: {server.User}, password: '{server.Password}' }}";

    public async Task StartAsync()
    {
        foreach (string name in (string[])["n1", "n2", "n3"])
        {
            await StartAsync(name);
        }
    }

    public async Task ApplyAsync(string noun, string verb, string yaml)
    {
        string file = Path.Combine(_folder.FullName, $"{noun}.yaml");
        await File.WriteAllTextAsync(file, yaml);
        await SucceedAsync(noun, verb, file);
    }

    public async Task SucceedAsync(params string[] words)
    {
        (int exit, string output) = await RunAsync(words);
        Assert.True(exit is ExitCodes.Done, output);
    }

    public async Task KillLeaderAsync() => await KillAsync(
        (await _nodes["n1"].UntilAsync(status => status.Leader is not null, "a leader")).Leader!.Member);

    /// <summary>Kills the worker of a source once a subtask runs there.</summary>
    /// <returns>What that subtask was doing.</returns>
    public async Task<JsonNode> KillWorkerAsync(string source, Func<JsonNode, bool>? when = null)
    {
        bool IsVictim(JsonNode one) => source.Equals((string?)one["source"], StringComparison.Ordinal)
            && (string?)one["stage"] is "running" && when?.Invoke(one) is not false;

        JsonNode victim = (await UntilAsync(all => all.Any(IsVictim), $"a worker of {source}")).First(IsVictim);
        await KillAsync((string)victim["worker"]!);
        return victim;
    }

    /// <summary>Reads <c>ao dm status</c> until it is as wanted.</summary>
    public async Task<JsonNode[]> UntilAsync(Func<JsonNode[], bool> wanted, string what)
    {
        using var patience = new CancellationTokenSource(RealTime.Patience * 2, RealTime.Clock);

        // A new process for each poll would take a core from the nodes that are waited for.
        using var ao = new AoShell();
        while (true)
        {
            (int exit, string output) = await ao.TryAsync($"dm status -o json --endpoints {etcd}");
            Assert.True(exit is ExitCodes.Done or ExitCodes.Unhealthy, output);
            JsonNode[] all =
                [.. JsonNode.Parse(output.Split('\n').First(line => line is ['[', ..]))!.AsArray().Select(one => one!)];
            if (wanted(all))
            {
                return all;
            }

            if (patience.IsCancellationRequested)
            {
                Assert.Fail($"Waited in vain for {what}:\n{output}\n{(await RunAsync("dm", "lock", "list")).Output}\n"
                    + string.Join('\n', _nodes.Values.Select(node => node.Process.Output)));
            }

            await Task.Delay(TimeSpan.FromMilliseconds(500), RealTime.Clock);
        }
    }

    public async ValueTask DisposeAsync()
    {
        foreach (AoNode node in _nodes.Values)
        {
            await node.DisposeAsync();
        }

        _folder.Delete(recursive: true);
    }

    public async Task KillAsync(string name)
    {
        _nodes.Remove(name, out AoNode? node);
        await node!.Process.KillAsync();
        await node.DisposeAsync();
        Kills++;
        await StartAsync(name);
    }

    private async Task StartAsync(string name) => _nodes[name] = await AoNode.StartAsync(
        new EtcdAddress(etcd), name, ShortSession, "--data", Path.Combine(_folder.FullName, name));

    public async Task<(int Exit, string Output)> RunAsync(params string[] words)
    {
        await using var ao = ToolProcess.Start(AoNode.Ao, [.. words, "--endpoints", $"{etcd}"]);
        await ao.EndAsync($"the end of ao {string.Join(' ', words)}");
        return (ao.ExitCode, ao.Output);
    }
}
