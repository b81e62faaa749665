using ActorOrchestrator.Cli;
using ActorOrchestrator.Etcd.Tests.Contract;

namespace ActorOrchestrator.Interop.Tests.Members;

/// <summary>
/// Goal: etcd's peer flags make members replicate over TLS, and keep out a certificate with another name; a flag
/// that cannot be honoured never leaves a cluster with less protection.
/// Method: three <c>ao etcd</c> with an authority of their own; one comes back with the wrong certificate.
/// </summary>
[Trait(Tier.Name, Tier.Slow)]
public sealed class PeerTlsTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("ao-peers-");

    [Fact]
    public async Task Members_replicate_over_TLS_and_refuse_another_name()
    {
        var files = new TlsFiles(_folder.FullName, peerNames: ["member", "stranger"]);
        await using ServerCluster cluster = await ServerCluster.StartAsync(
            ServerProcessOptions.ThreeEmbedded with { PeerTls = true, Flags = Flags(files, "member") });
        ServerProcess leader = await cluster.LeaderAsync();
        ServerProcess follower = cluster.Members.Remove(leader)[0];
        await using var etcd = TestClient.Connect($"{leader.Endpoint}");
        var patient = new CallOptions { Deadline = RealTime.Patience };

        follower.Flags = Flags(files, "stranger");
        await follower.LaunchAsync();
        await etcd.Kv.PutAsync("/secret", "1", options: patient);
        await RealTime.UntilAsync(
            () => Task.FromResult(cluster.Logs.Contains("'stranger'", StringComparison.Ordinal)), () => cluster.Logs);
        Assert.DoesNotContain("ready to serve", follower.Log, StringComparison.Ordinal);

        follower.Flags = Flags(files, "member");
        await follower.RestartAsync();
        await using var back = TestClient.Connect($"{follower.Endpoint}");
        Assert.Equal("1", (await back.Kv.GetAsync("/secret", patient))?.Value.ToText());
        await cluster.AssertEqualAsync();
    }

    [Theory]
    [InlineData("--peer-crl-file=crl.pem")]
    [InlineData("--peer-cert-file=missing.pem", "--peer-key-file=missing.key")]
    public async Task With_a_peer_flag_that_cannot_be_honoured_a_member_serves_only_alone(params string[] flags)
    {
        await using var cluster = new ServerCluster([]);
        ServerProcess first = cluster.Prepare("m0", ServerProcessOptions.ThreeEmbedded with { Flags = [.. flags] });
        ServerProcess second = cluster.Prepare("m1", ServerProcessOptions.ThreeEmbedded);
        string[] add = ["member", "add", second.Name, $"--peer-urls={second.PeerUrl}"];

        await first.RestartAsync();
        Assert.Contains(flags[0].Split('=')[0], first.Log, StringComparison.Ordinal);
        Assert.Contains("cannot have other members", await new EtcdCtl(first).TryAsync(add), StringComparison.Ordinal);

        first.Flags = [];
        await first.RestartAsync();
        await new EtcdCtl(first).RunAsync(add);

        first.Flags = [.. flags];
        await first.LaunchAsync();
        await first.Process.EndAsync("the refusal");
        Assert.NotEqual(ExitCodes.Done, first.Process.ExitCode);
        Assert.Contains("AO-SRV-7001", first.Log, StringComparison.Ordinal);
    }

    public void Dispose() => _folder.Delete(recursive: true);

    private static ImmutableArray<string> Flags(TlsFiles files, string name) =>
    [
        $"--peer-cert-file={files.PeerCertificate(name)}",
        $"--peer-key-file={files.PeerKey(name)}",
        $"--peer-trusted-ca-file={files.CaFile}",
        "--peer-client-cert-auth",
        "--peer-cert-allowed-cn=member",
    ];
}
