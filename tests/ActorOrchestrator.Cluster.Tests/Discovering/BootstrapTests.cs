using Akka.Actor;
using Akka.Cluster.Hosting;
using Akka.Cluster.Tools.Client;
using Akka.Hosting;
using Akka.Management.Cluster.Bootstrap;
using Akka.Management.Dsl;
using Akka.Remote.Hosting;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;
using Newtonsoft.Json;
using static Akka.Management.Cluster.Bootstrap.ContactPoint.HttpBootstrapJsonProtocol;

namespace ActorOrchestrator.Cluster.Tests.Discovering;

/// <summary>
/// Goal: ClusterBootstrap and ClusterClient find their contact points by this discovery.
/// Method: both as Akka ships them. Kestrel serves the two routes of Akka.Management, whose own HTTP server does not
/// start with every version of the library below it.
/// </summary>
[Trait(Tier.Name, Tier.Slow)]
public sealed class BootstrapTests : Scene
{
    private const string Bootstrap = """
        akka.management.cluster.bootstrap {
          contact-point-discovery { service-name = shop, required-contact-point-nr = 2, stable-margin = 1s }
          contact-point.filter-on-fallback-port = off
        }
        """;

    private const string Client = """
        akka.cluster.client {
          use-initial-contacts-discovery = on, reconnect-timeout = 30s, discovery { method = etcd, service-name = shop }
        }
        """;

    [Fact]
    public async Task ClusterBootstrap_forms_a_cluster_and_a_ClusterClient_reaches_it()
    {
        await using WebApplication one = Web(), other = Web();
        Node[] nodes = await Task.WhenAll(BootstrapAsync(one), BootstrapAsync(other));
        await RealTime.UntilAsync(() => nodes.All(node => node.Up is 2), () => nodes[0].Log);

        Node outside = await StartAsync(akka => akka.WithRemoting("127.0.0.1", 0).WithEtcdDiscovery()
            .AddHocon(Client, HoconAddMode.Prepend)
            .AddHocon(ClusterClientReceptionist.DefaultConfig(), HoconAddMode.Append));
        IActorRef client = outside.System.ActorOf(ClusterClient.Props(ClusterClientSettings.Create(outside.System)));

        Assert.Equal(
            "tea", await client.Ask<string>(new ClusterClient.Send("/user/echo", "tea", true), RealTime.Patience));
    }

    private static WebApplication Web()
    {
        WebApplicationBuilder builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        WebApplication web = builder.Build();
        web.Urls.Add($"http://127.0.0.1:{FreePorts.Take(1)[0]}");
        return web;
    }

    private async Task<Node> BootstrapAsync(WebApplication web)
    {
        var url = new Uri(web.Urls.Single());
        Node node = await StartAsync(akka => akka.WithRemoting("127.0.0.1", 0).WithClustering()
            .AddHocon(Bootstrap, HoconAddMode.Prepend).WithEtcdDiscovery(discovery => discovery.Port = url.Port));
        var receptionist = ClusterClientReceptionist.Get(node.System);
        receptionist.RegisterService(node.System.ActorOf(Props.Create(() => new EchoActor()), "echo"));
        web.MapGet("/cluster-client/receptionist", () => Json(
            new { ReceptionistPath = receptionist.Underlying.Path.ToStringWithAddress(node.Cluster.SelfAddress) }));
        web.MapGet("/bootstrap/seed-nodes", () => Json(new SeedNodes(
            node.Cluster.SelfAddress,
            [
                .. node.Cluster.State.Members.Select(member =>
                    new ClusterMember(member.Address, member.UniqueAddress.Uid, member.Status, member.Roles)),
            ])));
        await web.StartAsync();
        var bootstrap = ClusterBootstrap.Get(node.System);
        bootstrap.Routes(ManagementRouteProviderSettings.Create(url, readOnly: true));
        await bootstrap.Start();
        return node;

        static IResult Json(object body) => Results.Text(JsonConvert.SerializeObject(body), "application/json");
    }

    private sealed class EchoActor : UntypedActor
    {
        protected override void OnReceive(object message) => Sender.Tell(message);
    }
}
