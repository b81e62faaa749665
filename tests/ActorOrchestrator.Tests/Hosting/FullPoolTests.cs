using ActorOrchestrator.EtcdServer;

namespace ActorOrchestrator.Tests.Hosting;

/// <summary>
/// Goal: neither the renewal of a lease nor its deadline needs the thread pool.
/// Method: a process whose pool runs nothing at all, behind a proxy that first cuts its connections, then refuses them.
/// </summary>
[Trait(Tier.Name, Tier.Slow)]
public sealed class FullPoolTests
{
    [Fact]
    public async Task A_leader_keeps_its_session_although_its_embedded_etcd_shares_the_full_pool()
    {
        await using ToolProcess leader = Program.Start(nameof(StarvedLeader), "");
        await leader.LineAsync(line => line is "full", "its tenure");

        await RealTime.DelayAsync(StarvedLeader.Ttl * 1.5);

        Assert.False(leader.HasExited, leader.Output);
        Assert.DoesNotContain("over", leader.Output.Split('\n'));
    }

    [Fact]
    [Trait(Tier.Name, Tier.Alone)]
    public async Task A_leader_with_a_full_pool_keeps_its_session_with_TLS_a_login_no_gateway_and_a_lost_member()
    {
        await using ServerCluster cluster = await ServerCluster.StartAsync(
            new() { Members = 3, Tls = true, Flags = ["--bcrypt-cost=4", "--enable-grpc-gateway=false"] });
        string endpoints = string.Join(',', cluster.Members.Select(member => member.Endpoint));
        string connection = $"Endpoints={endpoints};CaFile={cluster.Members[0].Tls!.CaFile}";
        ServerProcess follower;
        await using (var admin = TestClient.Connect(connection))
        {
            var atFirst = new CallOptions { Endpoint = cluster.Members[0].Endpoint };
            StatusResponse first = await admin.Maintenance.StatusAsync(atFirst);
            follower = cluster.Members[first.Leader == first.Header.MemberId ? 1 : 0];
            await admin.Auth.UserAddAsync(new() { Name = "root", Password = "tea" });
            await admin.Auth.UserGrantRoleAsync(new() { User = "root", Role = "root" });
            await admin.Auth.EnableAsync(new());
        }

        await using ToolProcess leader = Program.Start(nameof(StarvedLeader), $"{connection};User=root;Password=tea");
        await leader.LineAsync(line => line is "full", "its tenure");
        await follower.KillAsync();
        await RealTime.DelayAsync(StarvedLeader.Ttl * 2);

        Assert.False(leader.HasExited, leader.Output);
        Assert.DoesNotContain("over", leader.Output.Split('\n'));
    }

    [Fact]
    [Trait(Tier.Name, Tier.Alone)]
    public async Task A_leader_with_a_full_pool_keeps_its_session_and_learns_when_it_is_cut_off()
    {
        await using EmbeddedEtcd etcd = await EmbeddedEtcd.StartAsync(new EtcdServerOptions());
        await using var proxy = new TcpProxy(new Uri($"{etcd.Address}").Port);
        await using var client = TestClient.Connect($"{etcd.Address}");
        await using ToolProcess leader = Program.Start(nameof(StarvedLeader), $"https://127.0.0.1:{proxy.Port}");
        await leader.LineAsync(line => line is "full", "its tenure");
        long[] before = await LeasesAsync();

        proxy.Cut();
        await RealTime.DelayAsync(StarvedLeader.Ttl * 1.5);

        Assert.NotEmpty(before);
        Assert.Equal(before, await LeasesAsync());
        Assert.DoesNotContain("over", leader.Output.Split('\n'));

        proxy.Refuse();
        proxy.Cut();
        await leader.LineAsync(line => line is "over", "the end of its tenure");

        async Task<long[]> LeasesAsync() =>
            [.. (await client.Kv.GetAsync(KeyRange.Prefix("/"))).Kvs.Select(key => key.Lease).Where(id => id != 0)];
    }
}
