using Akka.Cluster.Hosting;
using Akka.Hosting;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace ActorOrchestrator.Cluster.Tests.Forming;

/// <summary>
/// Goal: a node does not say that it is well while the next crash of another node would end it.
/// Method: real nodes in this process, and their health checks.
/// </summary>
public sealed class ReadinessTests : FormationScene
{
    [Theory]
    [InlineData("leader-actions-interval = 1h", HealthStatus.Unhealthy)]
    [InlineData("min-nr-of-members = 3", HealthStatus.Healthy)]
    public async Task A_joining_node_is_ready_only_if_it_waits_for_more_nodes(string setting, HealthStatus expected)
    {
        await Start(0);
        Node joining = await Start(1);
        await RealTime.UntilAsync(() => EtcdFormation.Start(joining.System).WaitsFor is null);
        await RealTime.UntilAsync(() => joining.Cluster.State.Members.Count == 2);

        Assert.Equal(expected, (await joining.HealthAsync("etcd-formation")).Status);

        Task<Node> Start(int place) => StartAsync(akka => akka
            .AddHocon(Network.HoconOf(place), HoconAddMode.Prepend)
            .AddHocon(
                $$"""
                akka.cluster { {{setting}}, allow-weakly-up-members = off }
                akka.coordinated-shutdown.phases { cluster-leave.timeout = 10ms, cluster-exiting.timeout = 10ms }
                """,
                HoconAddMode.Prepend)
            .WithClustering().WithEtcdFormation(formation => formation.NewCluster = place == 0));
    }

    [Fact]
    public async Task A_permission_that_only_a_split_needs_is_missed_before_the_first_one()
    {
        foreach (string name in (string[])["root", "shop"])
        {
            await Etcd.Auth.UserAddAsync(new AuthUserAddRequest { Name = name, Password = "p" });
            await Etcd.Auth.RoleAddAsync(new AuthRoleAddRequest { Name = name });
            await Etcd.Auth.UserGrantRoleAsync(new AuthUserGrantRoleRequest { User = name, Role = name });
        }

        await GrantAsync(Etcd, "/akka/lease/", Permission.Types.Type.Readwrite);
        await GrantAsync(Etcd, "/akka/downed/", Permission.Types.Type.Read);
        await Etcd.Auth.EnableAsync(new AuthEnableRequest());
        await using var root = new EtcdClient(
            new EtcdClientOptions { Endpoints = { EtcdEndpoint.Parse(Endpoint) }, User = "root", Password = "p" });
        Node node = await StartAsync(akka => akka
            .AddHocon($"{Network.HoconOf(0)}\nakka.etcd.client {{ user = shop, password = p }}", HoconAddMode.Prepend)
            .WithClustering(new ClusterOptions { SplitBrainResolver = EtcdLease.Majority() }));

        HealthReportEntry health = await node.HealthAsync("etcd");
        await GrantAsync(root, "/akka/downed/", Permission.Types.Type.Readwrite);

        Assert.Equal(HealthStatus.Degraded, health.Status);
        Assert.Contains("/akka/downed/", health.Description, StringComparison.Ordinal);
        Assert.Equal(HealthStatus.Healthy, (await node.HealthAsync("etcd")).Status);
        Assert.Empty((await root.Kv.GetAsync(KeyRange.Prefix("/akka/"))).Kvs);
    }

    private static async Task GrantAsync(EtcdClient etcd, string prefix, Permission.Types.Type type)
    {
        var keys = KeyRange.Prefix(prefix);
        await etcd.Auth.RoleGrantPermissionAsync(new AuthRoleGrantPermissionRequest
        {
            Name = "shop",
            Perm = new Permission { PermType = type, Key = keys.Key, RangeEnd = keys.End },
        });
    }
}
