using System.Text.Json.Nodes;
using ActorOrchestrator.Cli;

namespace ActorOrchestrator.Interop.Tests.Cli;

/// <summary>
/// Goal: what goes wrong with addresses when members are on several machines is refused, or heals.
/// Method: the built program on a real etcd; <c>--advertise</c> plays the other machine.
/// </summary>
[Collection(Lanes.Busy)]
public sealed class SeveralMachinesTests
{
    [Fact]
    public async Task A_drain_does_not_hit_the_member_that_answers_at_the_address_of_another()
    {
        await using ServerProcess server = await ServerProcess.StartAsync();
        await using AoNode a = await AoNode.StartAsync(server.Endpoint, "a", "--with", "work", "--log-format", "json");
        await using AoNode b =
            await AoNode.StartAsync(server.Endpoint, "b", "--with", "work", "--advertise", a.Member.Address);
        await b.Process.LineAsync(line => line.Contains("Ready at revision", StringComparison.Ordinal), "its session");
        string logged = await a.Process.LineAsync(line => line.Contains("Ready at", StringComparison.Ordinal), "a log");

        (int exit, string said) = await RunAsync(server, "member", "drain", "b", "--yes", "--root", "/crew/");

        Assert.Equal(ExitCodes.Failed, exit);
        Assert.Contains("The member a answers at the address of b.", said, StringComparison.Ordinal);
        Assert.Equal(OrchestratorPhase.Running, (await a.StatusAsync()).Phase);
        Assert.Equal(DateTimeKind.Utc, JsonNode.Parse(logged)!["Timestamp"]!.GetValue<DateTime>().Kind);
    }

    [Fact]
    public async Task A_worker_returns_at_another_address()
    {
        await using ServerProcess server = await ServerProcess.StartAsync();
        foreach (string url in (string[])["http://127.0.0.2:7000", "http://127.0.0.3:7000"])
        {
            await using AoNode node = await AoNode.StartAsync(server.Endpoint, "a", "--advertise", url);
            string workers = "";
            await RealTime.UntilAsync(
                async () => (workers = (await RunAsync(server, "worker", "list", "-o", "json")).Output)
                    .Contains(url, StringComparison.Ordinal) && !workers.Contains("offline", StringComparison.Ordinal),
                () => workers);
            Assert.Equal(ExitCodes.Done, await node.StopAsync());
        }
    }

    [UnixFact]
    public async Task A_member_does_not_watch_its_working_folder()
    {
        await using ServerProcess server = await ServerProcess.StartAsync();
        await using AoNode node = await AoNode.StartAsync(server.Endpoint, "a", "--with", "work");

        IEnumerable<string?> open =
            new DirectoryInfo($"/proc/{node.Process.Id}/fd").GetFileSystemInfos().Select(file => file.LinkTarget);

        Assert.DoesNotContain("anon_inode:inotify", open, StringComparer.Ordinal);
    }

    private static async Task<(int Exit, string Output)> RunAsync(ServerProcess server, params string[] words)
    {
        await using var ao = ToolProcess.Start(AoNode.Ao, [.. words, "--endpoints", $"{server.Endpoint}"]);
        await ao.EndAsync($"the end of ao {string.Join(' ', words)}");
        return (ao.ExitCode, ao.Output);
    }
}
