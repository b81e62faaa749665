using ActorOrchestrator.Etcd.Channels.Network;

namespace ActorOrchestrator.Tests.Hosting;

/// <summary>
/// Goal: the renewal that needs no thread pool works on a port that serves only gRPC, and tells a refusal from a loss.
/// Method: etcd itself, without its JSON gateway.
/// </summary>
[Trait(Tier.Name, Tier.Slow)]
public sealed class BlockingKeepAliveTests
{
    [Fact]
    public async Task A_lease_is_renewed_without_the_gateway_and_only_a_revoked_one_counts_as_gone()
    {
        await using ServerProcess server =
            await ServerProcess.StartAsync(new() { Flags = ["--enable-grpc-gateway=false"] });
        await using var etcd = TestClient.Connect($"{server.Endpoint}");
        long lease = (await etcd.Lease.GrantAsync(new LeaseGrantRequest { TTL = 600 })).ID;
        var options = NetworkOptions.From(new EtcdClientOptions { ConnectTimeout = RealTime.Patience });

        // The lengths at which a header needs one more byte. etcd ignores a token while its users are off.
        foreach (int length in (int[])[126, 127, 254, 255, 1_000])
        {
            Assert.Equal(600, Renew(new string('t', length)));
        }

        Assert.Throws<IOException>(() => Renew("not\nvalid"));
        await etcd.Lease.RevokeAsync(lease);
        Assert.Equal(0, Renew(token: null));

        long Renew(string? token) => new BlockingKeepAlive(options, () => token).Renew(server.Endpoint, lease);
    }
}
