using System.Text.Json.Nodes;
using ActorOrchestrator.Cli;

namespace ActorOrchestrator.Interop.Tests.Cli;

/// <summary>
/// Goal: what goes wrong with addresses when members are on several machines is refused, or heals.
/// Method: the built program on a real etcd; <c>--advertise</c> plays the other machine.
/// </summary>
[Collection(Lanes.Busy)]
[Trait(Tier.Name, Tier.Slow)]
public sealed class SeveralMachinesTests
{
    [Fact]
    public async Task A_drain_does_not_hit_the_member_that_answers_at_the_address_of_another()
    {
        await using ServerProcess server = await ServerProcess.StartAsync();
        await using AoNode a = await AoNode.StartAsync(server.Endpoint, "a", "--with", "jobs", "--log-format", "json");
        await using AoNode b =
            await AoNode.StartAsync(server.Endpoint, "b", "--with", "jobs", "--advertise", a.Member.Address);
        await b.Process.LineAsync(line => line.Contains("joined", StringComparison.Ordinal), "its session");
        string logged = await a.Process.LineAsync(line => line.Contains("joined", StringComparison.Ordinal), "a log");

        (int exit, string said) = await RunAsync(server, "member", "drain", "b", "--yes", "--root", "/demo/");

        Assert.Contains("The member a answers at the address of b.", said, StringComparison.Ordinal);
        Assert.Equal(ExitCodes.Failed, exit);
        Assert.Equal(OrchestratorPhase.Running, (await a.StatusAsync()).Phase);
        Assert.Equal(DateTimeKind.Utc, JsonNode.Parse(logged)!["Timestamp"]!.GetValue<DateTime>().Kind);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Slow)]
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

    [Fact]
    public async Task A_node_with_TLS_and_a_token_is_reached_as_both_its_members_by_who_trusts_it()
    {
        DirectoryInfo folder = Directory.CreateTempSubdirectory("ao-tls-");
        var tls = new TlsFiles(folder.FullName);
        await using ServerProcess server = await ServerProcess.StartAsync();
        await using AoNode node = await AoNode.StartAsync(
            server.Endpoint, "a", "--with", "dm,cdc", "--data", folder.FullName,
            "--cert-file", tls.ServerCertificate, "--key-file", tls.ServerKey);

        string said = "";
        await RealTime.UntilAsync(
            async () => (said = (await RunAsync(server, "status", "--cacert", tls.CaFile)).Output)
                .Contains(" leader (tasks, feeds) ", StringComparison.Ordinal),
            () => said);
        (int exit, said) = await RunAsync(server, "status");

        Assert.Contains("--cacert", said, StringComparison.Ordinal);
        Assert.Equal(ExitCodes.Unreachable, exit);
        Assert.Equal(ExitCodes.Done, await node.StopAsync());
        folder.Delete(recursive: true);
    }

    [UnixFact]
    public async Task A_member_does_not_watch_its_working_folder()
    {
        await using ServerProcess server = await ServerProcess.StartAsync();
        await using AoNode node = await AoNode.StartAsync(server.Endpoint, "a", "--with", "jobs");

        IEnumerable<string?> open =
            new DirectoryInfo($"/proc/{node.Process.Id}/fd").GetFileSystemInfos().Select(file => file.LinkTarget);

        Assert.DoesNotContain("anon_inode:inotify", open, StringComparer.Ordinal);
    }

    private static async Task<(int Exit, string Output)> RunAsync(ServerProcess server, params string[] words)
    {
        // A member's first answer may take longer than the default of 5 s on a busy machine.
        await using var ao =
            ToolProcess.Start(AoNode.Ao, [.. words, "--endpoints", $"{server.Endpoint}"]);
        await ao.EndAsync($"the end of ao {string.Join(' ', words)}");
        return (ao.ExitCode, ao.Output);
    }
}
