using ActorOrchestrator.Cli;
using ActorOrchestrator.Interop.Tests.Snapshots;

namespace ActorOrchestrator.Interop.Tests.Members;

/// <summary>
/// Goal: a member that has lost its disk comes back after one command, with the command line that it has always had.
/// Method: three processes; the lost one is started after each step, as a service manager would.
/// </summary>
[Trait(Tier.Name, Tier.Slow)]
public sealed class ReplaceTests
{
    [Fact]
    public async Task A_lost_member_is_replaced_by_one_command_and_a_running_one_is_not()
    {
        using var ao = new AoShell();
        await using ServerCluster cluster = await ServerCluster.StartAsync(ServerProcessOptions.ThreeEmbedded);
        ServerProcess lost = cluster.Members[2];
        string replace = $"store member replace {lost.Name} --yes --endpoints {cluster.Address}";
        await ao.RunAsync($"kv put key value --endpoints {cluster.Address}");
        (int exit, string refusal) = await ao.TryAsync(replace);
        Assert.Equal((ExitCodes.Failed, true), (exit, refusal.Contains("is running", StringComparison.Ordinal)));

        await LoseAsync(lost);
        Assert.Contains("ao store member replace", await FailToStartAsync(lost), StringComparison.Ordinal);
        await RealTime.Eventually(() => ao.RunAsync($"{replace} --timeout 3s"));
        await lost.RestartAsync();

        await cluster.Members[0].KillAsync();
        await RealTime.Eventually(() => ao.RunAsync($"kv put other value --endpoints {lost.Endpoint}"));
        Assert.Matches("value", await ao.RunAsync($"kv get key --endpoints {lost.Endpoint}"));
    }

    [Fact]
    public async Task A_start_between_removing_and_adding_leaves_the_folder_usable()
    {
        using var ao = new AoShell();
        await using ServerCluster cluster = await ServerCluster.StartAsync(ServerProcessOptions.ThreeEmbedded);
        ServerProcess lost = cluster.Members[2];
        string others = $"--endpoints {cluster.Members[0].Endpoint},{cluster.Members[1].Endpoint}";
        await LoseAsync(lost);

        await RealTime.Eventually(() => ao.RunAsync($"store member remove {lost.Name} --yes {others}"));
        await RealTime.Eventually(async () =>
            Assert.Contains("has no member at", await FailToStartAsync(lost), StringComparison.Ordinal));
        await ao.RunAsync($"store member add {lost.Name} --peer-urls {lost.PeerUrl} {others}");

        await lost.RestartAsync();
        await ao.RunAsync($"kv put key value --endpoints {lost.Endpoint}");
    }

    private static async Task LoseAsync(ServerProcess member)
    {
        await member.KillAsync();
        Directory.Delete(member.Data, recursive: true);
    }

    private static async Task<string> FailToStartAsync(ServerProcess member)
    {
        await member.LaunchAsync();
        await member.Process.EndAsync("the refusal to start");
        return member.Log;
    }
}
