using System.Text.Json.Nodes;
using ActorOrchestrator.Cli;

namespace ActorOrchestrator.Interop.Tests.Cli;

/// <summary>
/// Goal: processes on one etcd are one cluster: one leads, the verbs of ao steer them, and a stop loses nothing.
/// Method: the built program, as people start it, on a real etcd.
/// </summary>
[Collection(Lanes.Busy)]
public sealed class ClusterTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("ao-cluster-");

    [Fact]
    [Trait(Tier.Name, Tier.Slow)]
    public async Task Three_nodes_are_one_cluster_that_ao_steers_and_that_SIGTERM_ends_in_order()
    {
        await using ServerProcess server = await ServerProcess.StartAsync();
        await using AoNode a = await AoNode.StartAsync(server.Endpoint, "a");
        await using AoNode b = await AoNode.StartAsync(server.Endpoint, "b");
        await using AoNode c = await AoNode.StartAsync(server.Endpoint, "c");
        AoNode[] nodes = [a, b, c];
        string first = await LeaderAsync(nodes);

        JsonNode status = JsonNode.Parse(await RunAsync(server, "status", "-o", "json"))!;
        string resigned = await RunAsync(
            server, "leader", "resign", "--yes", "--wait", "-o", "plain");
        string second = await LeaderAsync(nodes);

        Assert.Equal(["a", "b", "c"], status.AsArray().Select(member => (string?)member!["member"]));
        Assert.StartsWith($"{first}\tresigned\t", resigned, StringComparison.Ordinal);
        Assert.NotEqual(first, second);

        await using var etcd = TestClient.Connect($"{server.Endpoint}");
        AoNode leader = nodes.Single(node => node.Name.Equals(second, StringComparison.Ordinal));
        Assert.Equal(ExitCodes.Done, await leader.StopAsync());
        Assert.DoesNotContain(second, await AoNode.MembersAsync(etcd));

        AoNode[] left = [.. nodes.Except([leader])];
        Assert.NotEqual(second, await LeaderAsync(left));
        await RunAsync(server, "member", "drain", left[0].Name, "--yes");
        await left[0].Process.EndAsync("the end of a member that was drained");
        Assert.Equal(ExitCodes.Done, left[0].Process.ExitCode);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Slow)]
    public async Task A_whole_cluster_survives_the_kill_of_its_leader_with_all_rows_and_checkpoints()
    {
        await using ToolProcess dev = Dev("--once --etcd embedded --etcd-members 3 --nodes 3 --rows 20 -o json");

        await dev.EndAsync("the end of the demo");

        Assert.True(dev.ExitCode == ExitCodes.Done, dev.Output);
        JsonNode done = JsonNode.Parse(dev.Output)!;
        Assert.True((bool)done["isMerged"]!);
        Assert.Equal(6, done["subtasks"]!.AsArray().Count);
        string killed = Assert.IsType<string>((string?)done["killed"]);
        Assert.DoesNotContain(killed, done["subtasks"]!.AsArray().Select(subtask => (string?)subtask!["worker"]));
        Assert.InRange((int)done["resumedJobs"]!, 1, 20);
        Assert.Equal((20, 12), ((int)done["checkedJobs"]!, (int)done["checkedEntities"]!));
        Assert.False(Directory.Exists(Path.Combine(_folder.FullName, ".ao")));
    }

    [Fact]
    [Trait(Tier.Name, Tier.Slow)]
    public async Task A_demo_whose_members_exit_before_one_leads_shows_their_output()
    {
        await using ToolProcess dev = Dev(
            "--once --nodes 1 --dashboard off", variables: "ACTORORCHESTRATOR__MIGRATION__SESSIONTTL=never");

        await dev.EndAsync("the end of the demo");

        Assert.Contains("AO-CLI-9112", dev.Output, StringComparison.Ordinal);
        Assert.Contains("SessionTtl", dev.Output, StringComparison.OrdinalIgnoreCase);
    }

    public void Dispose() => _folder.Delete(recursive: true);

    /// <summary>Waits until all say the same.</summary>
    private static async Task<string> LeaderAsync(AoNode[] nodes)
    {
        while (true)
        {
            foreach (AoNode node in nodes)
            {
                await node.UntilAsync(status => status.Leader is not null, $"{node.Name} sees a leader");
            }

            var told = new List<(string Leader, bool IsSelf)>();
            foreach (AoNode node in nodes)
            {
                if (await node.StatusAsync() is { Leader: { } leader } status)
                {
                    told.Add((leader.Member, status.IsLeader));
                }
            }

            if (told.Count == nodes.Length && told.DistinctBy(one => one.Leader).Count() == 1
                && told.Count(one => one.IsSelf) == 1)
            {
                return told[0].Leader;
            }
        }
    }

    private static async Task<string> RunAsync(ServerProcess server, params string[] words)
    {
        await using var ao = ToolProcess.Start(AoNode.Ao, [.. words, "--endpoints", $"{server.Endpoint}"]);
        await ao.EndAsync($"the end of ao {string.Join(' ', words)}");
        Assert.True(ao.ExitCode == ExitCodes.Done, ao.Output);
        return ao.Output;
    }

    private ToolProcess Dev(string words, string variables = "") => ToolProcess.Start(
        "/bin/sh", ["-c", $"cd '{_folder.FullName}' && exec env {variables} '{AoNode.Ao}' dev {words}"]);
}
