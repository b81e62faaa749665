using ActorOrchestrator.Cluster.Configuration;
using ActorOrchestrator.Cluster.Hosting;
using Akka.Actor;
using Akka.Cluster.Hosting;
using Akka.Configuration;
using Akka.Coordination;
using Akka.Hosting;
using Akka.Remote.Hosting;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;

namespace ActorOrchestrator.Cluster.Tests.Hosting;

/// <summary>
/// Goal: options come from code, configuration and HOCON, and all mistakes are named at once.
/// Method: the reader on texts, and actor systems that start or refuse to.
/// </summary>
public sealed class SettingsTests : Scene
{
    [Fact]
    public void All_mistakes_are_reported_together_with_what_is_allowed()
    {
        Config wrong = """
            akka.etcd.client.endpoints = "ftp://user:secret@db"
            akka.coordination.lease.etcd { heartbeat-timeout = 2500ms, patience = 5, prefix = "/" }
            akka.etcd.formation { new-cluster = maybe, member-tll = 1m, name = [a, b] }
            akka.etcd.owner-proxy.buffer-size = 0
            akka.discovery.etcd { port = 70000, ttl = soon }
            """;

        string message = Assert.Throws<ConfigurationException>(() => SettingsReader.Read(wrong, "shop")).Message;

        Assert.Equal(
            [
                "akka.etcd.client.endpoints: An etcd endpoint contains a user or password",
                "akka.coordination.lease.etcd.prefix is \"/\". Allowed: a path such as \"/akka/lease\".",
                "akka.coordination.lease.etcd.heartbeat-timeout is \"2500ms\". Allowed: 2s to 1h, in whole seconds.",
                "akka.coordination.lease.etcd.patience is \"5\". Allowed: 0s to 1d.",
                "akka.etcd.formation.name is a list or a section. Use a single value.",
                "akka.etcd.formation.new-cluster is \"maybe\". Allowed: on or off.",
                "akka.etcd.formation.member-tll is not a key. Did you mean member-ttl?",
                "akka.etcd.owner-proxy.buffer-size is \"0\". Allowed: 1 to 100000.",
                "akka.discovery.etcd.port is \"70000\". Allowed: 0 to 65535.",
                "akka.discovery.etcd.ttl is \"soon\". Allowed: 2s to 1h, in whole seconds.",
            ],
            message.Split('\n').Select(line => line["AO-CLU-0200  ".Length..].Split(". Allowed: scheme")[0]));
        Assert.DoesNotContain("secret", message, StringComparison.Ordinal);
    }

    [Fact]
    public void Bound_options_outweigh_HOCON_and_their_texts_stay_texts()
    {
        const string Name = "a\"b\\c ${d} # ü\n}";
        IConfiguration settings = new ConfigurationBuilder().AddInMemoryCollection(
            new Dictionary<string, string?> { ["Name"] = Name, ["MemberTtl"] = "00:05:00", ["NewCluster"] = "false" })
            .Build();

        AkkaConfigurationBuilder akka = new AkkaConfigurationBuilder(new ServiceCollection(), "shop")
            .AddHocon("akka.etcd.formation { name = old, join-timeout = 2 minutes }", HoconAddMode.Prepend)
            .WithEtcdFormation(settings.Bind);

        Assert.Equal(
            new FormationSettings(Name, "/akka/cluster", false, TimeSpan.FromMinutes(5), TimeSpan.FromMinutes(2)),
            SettingsReader.Read(akka.Configuration.Value, "shop").Formation);
    }

    [Fact]
    public async Task An_actor_system_without_a_host_needs_only_HOCON_and_a_lease_can_have_its_own_section()
    {
        Config own = $$"""
            akka.etcd.client.endpoints = "{{Endpoint}}"
            akka.loglevel = ERROR
            jobs { lease-class = "ActorOrchestrator.Cluster.EtcdLease, ActorOrchestrator.Cluster", prefix = "/jobs/" }
            """;
        var system = ActorSystem.Create("shop", own.WithFallback(EtcdExtension.DefaultConfig));

        Assert.True(await LeaseProvider.Get(system).GetLease("nightly", "jobs", "me").Acquire());

        Assert.Single(await KeysAsync("/jobs/nightly/"));
        await system.Terminate();
    }

    [Fact]
    public async Task An_orchestrator_that_chooses_no_etcd_shares_that_of_its_actor_system()
    {
        Node node = await StartAsync(akka => akka.WithOrchestrator<Idle>("shop", KeyPrefix.Of("/shop/")));

        await node.Get<IOrchestrator>().Leadership.WaitAsync();

        Assert.Single(await KeysAsync("/shop/__ao__/owner/"));
    }

    [Theory]
    [InlineData("no cluster", "WithClustering()")]
    [InlineData("seed nodes", "Remove them")]
    [InlineData("no orchestrator", "Call WithOrchestrator before")]
    [InlineData("no etcd", "No etcd is chosen")]
    public async Task What_is_missing_stops_the_start(string flaw, string advice)
    {
        var seeded = new ClusterOptions { SeedNodes = ["akka.tcp://shop@127.0.0.1:0"] };

        Exception refusal = await Assert.ThrowsAnyAsync<Exception>(() => StartAsync(akka => _ = flaw switch
        {
            "no cluster" => akka.WithEtcdFormation(),
            "seed nodes" => akka.WithRemoting("127.0.0.1", 0).WithClustering(seeded).WithEtcdFormation(),
            "no orchestrator" => akka.WithOrchestratorOwner<Idle>("shop"),
            _ => akka.WithEtcd(),
        }));

        Assert.Contains(advice, Assert.IsType<ConfigurationException>(refusal).Message, StringComparison.Ordinal);
    }

    private sealed class Idle : IReactor
    {
        public TickResult Tick(Snapshot snapshot, TickContext context) => TickResult.Commit();
    }
}
