using System.Net;
using Akka.Discovery;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace ActorOrchestrator.Cluster.Tests.Discovering;

/// <summary>
/// Goal: a lookup finds exactly the living nodes of its service.
/// Method: actor systems on an embedded etcd, each behind a proxy.
/// </summary>
public sealed class DiscoveryTests : Scene
{
    [Fact]
    public async Task A_lookup_finds_the_nodes_of_its_service_and_port_name_until_they_stop()
    {
        Node[] nodes = await Task.WhenAll(
            ListedAsync("shop", "::1", 1, "http"), ListedAsync("shop", "db.example", 2, ""),
            ListedAsync("shop", "10.0.0.3", 3, "grpc"), ListedAsync("shop/east", "10.0.0.4", 4, ""));
        await Etcd.Kv.PutAsync("/akka/discovery/shop/foreign", "{");
        Node seeker = await StartAsync(akka => akka.WithEtcdDiscovery());

        Assert.Equal("3 1 2", await PortsAsync(seeker));
        Assert.Equal([IPAddress.IPv6Loopback, null], (await FindAsync(seeker, "http")).Select(node => node.Address));
        await seeker.LoggedAsync("AO-CLU-0240 Ignoring /akka/discovery/shop/foreign");

        await nodes[0].StopAsync();
        Assert.Equal("3 2", await PortsAsync(seeker));
    }

    [Fact]
    public async Task A_node_is_listed_again_after_an_outage_and_after_its_key_was_deleted()
    {
        Node node = await ListedAsync("shop", "a", 1, "", TimeSpan.FromSeconds(3));
        Node seeker = await StartAsync(akka => akka.WithEtcdDiscovery());

        node.CutFromEtcd();
        await RealTime.UntilAsync(async () => await PortsAsync(seeker) is "");
        Assert.Equal(HealthStatus.Degraded, (await node.HealthAsync("etcd-discovery")).Status);
        await Assert.ThrowsAsync<EtcdException>(
            () => Discovery.Get(node.System).Default.Lookup("shop", TimeSpan.FromMilliseconds(200)));
        node.Line.Accept();
        await RealTime.UntilAsync(async () => await PortsAsync(seeker) is "1");

        await Etcd.Kv.DeleteAsync(KeyRange.Prefix("/akka/discovery/"));
        await RealTime.UntilAsync(async () => await PortsAsync(seeker) is "1");
    }

    private static async Task<IEnumerable<ServiceDiscovery.ResolvedTarget>> FindAsync(Node node, string? portName) =>
        (await Discovery.Get(node.System).Default.Lookup(new Lookup("shop", portName), RealTime.Patience)).Addresses;

    private static async Task<string> PortsAsync(Node node) =>
        string.Join(' ', (await FindAsync(node, null)).Select(found => found.Port));

    private async Task<Node> ListedAsync(string service, string host, int port, string portName, TimeSpan? ttl = null)
    {
        Node node = await StartAsync(akka => akka.WithEtcdDiscovery(o =>
            (o.ServiceName, o.Host, o.Port, o.PortName, o.Ttl) = (service, host, port, portName, ttl)));
        await RealTime.UntilAsync(
            async () => (await node.HealthAsync("etcd-discovery")).Status is HealthStatus.Healthy);
        return node;
    }
}
