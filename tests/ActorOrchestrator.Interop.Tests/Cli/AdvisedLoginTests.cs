using ActorOrchestrator.Cli;
using ActorOrchestrator.Interop.Tests.Snapshots;

namespace ActorOrchestrator.Interop.Tests.Cli;

/// <summary>
/// Goal: the commands that operate a cluster need no more than the permissions that the manual advises.
/// Method: etcd with authentication, and a user who may read and write below /dm/default/ only.
/// </summary>
[Collection(Lanes.Work)]
[Trait(Tier.Name, Tier.Slow)]
public sealed class AdvisedLoginTests
{
    private static readonly string[] Commands =
    [
        "endpoint health", "endpoint status", "status", "member list", "member show a", "member token", "leader show",
        "leader history", "tree list", "quarantine list", "explain", "dm status",
        "dm audit", "dm journal", "dm worker list", "source list", "task list", "lock list", "store member list",
        "store alarm list", "store release", "member drain a --yes",
    ];

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_commands_of_a_cluster_work(bool isEmbedded)
    {
        using var ao = new AoShell();
        await using ServerProcess etcd = await StartAsync(isEmbedded ? EtcdBinary.Embedded : EtcdBinary.First);
        await using AoNode node = await AoNode.StartAsync(
            etcd.Endpoint, "a", "--user", "app:secret", "--data", ao.In("node"));
        await node.UntilAsync(status => status.IsLeader && status.Trees.All(tree => tree.Ticks > 0), "a leader");

        List<string> failures = [];
        foreach (string command in Commands)
        {
            (int exit, string said) = await ao.TryAsync($"{command} --user app:secret --endpoints {etcd.Endpoint}");
            failures.AddRange(exit is ExitCodes.Done ? [] : [$"ao {command}: {said}"]);
        }

        Assert.True(failures is [], string.Join('\n', failures));
        Assert.NotEqual(
            ExitCodes.Done, (await ao.TryAsync($"endpoint health --user app:wrong --endpoints {etcd.Endpoint}")).Exit);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Slow)]
    public async Task The_members_of_the_demo_log_in_too()
    {
        using var ao = new AoShell();
        await using ServerProcess etcd = await StartAsync(EtcdBinary.Embedded);

        await using var demo = ToolProcess.Start(
            AoNode.Ao,
            [
                "dev", "--once", "--nodes", "2", "--rows", "20", "--dashboard", "off", "--data", ao.In("dev"),
                "--etcd", $"{etcd.Endpoint}", "--user", "app", "--password", "secret",
            ]);

        await demo.EndAsync("the end of the demo");

        Assert.True(demo.ExitCode is ExitCodes.Done, demo.Output);
    }

    private static async Task<ServerProcess> StartAsync(EtcdBinary binary)
    {
        ServerProcess etcd = await ServerProcess.StartAsync(new() { Binary = binary, Flags = ["--bcrypt-cost=4"] });
        string[] setup =
        [
            "user add root:secret", "role add root", "user grant-role root root", "user add app:secret", "role add app",
            "role grant-permission app readwrite /dm/default/ --prefix", "user grant-role app app", "auth enable",
        ];
        foreach (string command in setup)
        {
            await new EtcdCtl(etcd).RunAsync(command.Split(' '));
        }

        return etcd;
    }
}
