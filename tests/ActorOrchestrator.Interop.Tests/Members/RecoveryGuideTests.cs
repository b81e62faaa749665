using System.Text.RegularExpressions;
using ActorOrchestrator.Cli;
using ActorOrchestrator.Interop.Tests.Snapshots;

namespace ActorOrchestrator.Interop.Tests.Members;

/// <summary>
/// Goal: the procedures of the guide "Three members" bring a cluster back, and an old member that returns does no harm.
/// Method: real members, and the guide's commands.
/// </summary>
[Trait(Tier.Name, Tier.Slow)]
public sealed partial class RecoveryGuideTests : IDisposable
{
    private static readonly ServerProcessOptions Options =
        ServerProcessOptions.ThreeEmbedded with { Flags = ["--bcrypt-cost=4"] };

    private readonly AoShell _ao = new();

    [GeneratedRegex("[0-9a-f]{8,16}")]
    private static partial Regex Id { get; }

    [Fact]
    public async Task A_backup_is_restored_on_two_machines_and_the_old_third_member_is_refused()
    {
        await using ServerCluster cluster = await ServerCluster.StartAsync(Options);
        (ServerProcess first, ServerProcess second, ServerProcess third) =
            (cluster.Members[0], cluster.Members[1], cluster.Members[2]);
        await _ao.RunAsync($"kv put owner ann --endpoints {first.Endpoint}");
        string whole = await _ao.RunAsync($"store snapshot save backup.snap --endpoints {second.Endpoint}");
        Assert.DoesNotMatch("Warning", whole);
        await _ao.RunAsync("store snapshot status backup.snap");
        await _ao.RunAsync($"kv put owner bob --endpoints {third.Endpoint}");
        await Task.WhenAll(first.KillAsync(), second.KillAsync());
        string leaderless = await _ao.RunAsync($"store snapshot save last.snap --endpoints {third.Endpoint}");
        Assert.Matches("AO-RFT-6031", leaderless);
        Assert.Matches("AO-RFT-6031", await _ao.RunAsync("store snapshot status last.snap"));

        (_, string advice) = await _ao.TryAsync($"store member list --timeout 1s --endpoints {third.Endpoint}");
        Assert.Matches("has no leader.*--force-new-cluster", advice.ReplaceLineEndings(" "));

        string all = string.Join(',', cluster.Members.Select(member => $"{member.Name}={member.PeerUrl}"));
        foreach (ServerProcess member in cluster.Members[..2])
        {
            Directory.Delete(member.Data, recursive: true);
            await _ao.RunAsync(
                $"store snapshot restore backup.snap --name {member.Name} --initial-cluster {all} "
                + "--bump-revision 1000000000 --mark-compacted --data-dir",
                member.Data);
        }

        await Task.WhenAll(first.RestartAsync(), second.RestartAsync());

        Assert.Matches("ann", await _ao.RunAsync($"kv get owner --endpoints {first.Endpoint}"));
        StatusResponse restored = await ServerCluster.StatusAsync(first), old = await ServerCluster.StatusAsync(third);
        Assert.Equal(1_000_000_002, restored.Header.Revision);
        Assert.NotEqual(restored.Header.ClusterId, old.Header.ClusterId);
        Assert.Equal(0UL, old.Leader);
    }

    [Fact]
    public async Task The_last_member_is_forced_with_passwords_on_and_grows_and_replaces_a_machine()
    {
        await using ServerCluster cluster = await ServerCluster.StartAsync(Options);
        (ServerProcess last, ServerProcess returning) = (cluster.Members[0], cluster.Members[1]);
        var ctl = new EtcdCtl(last);
        await ctl.RunAsync("user", "add", "root:secret");
        await ctl.RunAsync("user", "grant-role", "root", "root");
        await ctl.RunAsync("auth", "enable");
        await AsRootAsync(last, "kv put owner ann");
        await cluster.KillAsync();

        last.Flags = [.. last.Flags, "--force-new-cluster"];
        await last.RestartAsync();
        await returning.LaunchAsync();
        Assert.Matches("ann", await AsRootAsync(last, "kv get owner"));

        ServerProcess replaced = cluster.Prepare("n4", Options), added = cluster.Prepare("n5", Options);
        string id = await AddAsync(last, replaced);
        await last.RestartAsync();
        Assert.Matches("AO-RFT-6032", last.Log);
        await AddAsync(last, added, replaced);
        await replaced.KillAsync();
        await UntilAsync(last, $"store member remove {id} --yes");
        await AsRootAsync(last, "kv put owner bob");

        Assert.Matches("bob", await AsRootAsync(added, "kv get owner"));
        Assert.DoesNotMatch("ready to serve", returning.Log);
        Assert.DoesNotMatch("AO-SRV-7007", returning.Log);
    }

    public void Dispose() => _ao.Dispose();

    /// <returns>The id of the new member.</returns>
    private async Task<string> AddAsync(ServerProcess first, ServerProcess added, params ServerProcess[] others)
    {
        string answer = await UntilAsync(first, $"store member add {added.Name} --learner --peer-urls {added.PeerUrl}");
        string id = Id.Match(answer).Value;
        await added.JoinAsync([first, .. others]);
        await UntilAsync(first, $"store member promote {id}");
        return id;
    }

    // Changes of members are refused until all are in contact, and a learner has caught up.
    private async Task<string> UntilAsync(ServerProcess member, string command)
    {
        (int Exit, string Output) answer = (0, "");
        await RealTime.UntilAsync(
            async () => (answer = await _ao.TryAsync(AsRoot(member, command))).Exit == ExitCodes.Done,
            () => answer.Output);
        return answer.Output;
    }

    private Task<string> AsRootAsync(ServerProcess member, string command) => _ao.RunAsync(AsRoot(member, command));

    private static string AsRoot(ServerProcess member, string command) =>
        $"{command} --endpoints {member.Endpoint} --user root:secret";
}
