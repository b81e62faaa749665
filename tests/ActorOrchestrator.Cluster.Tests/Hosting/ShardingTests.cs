using Akka.Actor;
using Akka.Cluster.Hosting;
using Akka.Cluster.Sharding;
using Akka.Configuration;
using Akka.Hosting;
using Akka.Remote.Hosting;

namespace ActorOrchestrator.Cluster.Tests.Hosting;

/// <summary>
/// Goal: shards under the lease never run on a state that the next node cannot read; all other settings start.
/// Method: hosts that start or refuse to.
/// </summary>
public sealed class ShardingTests : Scene
{
    private const string Leased = "akka.cluster.sharding.use-lease = akka.coordination.lease.etcd\n";

    private const string Journals = """
        shared { class = "Akka.Persistence.Journal.SharedMemoryJournal, Akka.Persistence" }
        own { class = "Akka.Persistence.Journal.MemoryJournal, Akka.Persistence" }
        jobs { lease-class = "ActorOrchestrator.Cluster.EtcdLease, ActorOrchestrator.Cluster" }

        """;

    private static readonly IMessageExtractor ByText = HashCodeMessageExtractor.Create(3, text => text as string);

    [Theory]
    [InlineData("lease", "", "state-store-mode = ddata")]
    [InlineData("plain", Leased, "StateStoreMode")]
    [InlineData("plain", "akka.cluster.sharding.use-lease = jobs", "EtcdLease.Shards()")]
    [InlineData("lease", "akka.persistence.journal.plugin = own", "the journal own")]
    [InlineData("lease", "akka.persistence.journal.plugin = shared, akka.cluster.sharding.journal-plugin-id = own",
        "the journal own")]
    [InlineData("shards", "akka.cluster.sharding { remember-entities = on, remember-entities-store = eventsourced }",
        "remember-entities-store = ddata")]
    public async Task Leased_shards_with_their_state_in_the_memory_of_one_node_stop_the_start(
        string options, string hocon, string advice)
    {
        ConfigurationException refusal =
            await Assert.ThrowsAsync<ConfigurationException>(() => StartAsync(options, hocon));

        Assert.StartsWith("AO-CLU-0215  The shards of \"tenants\"", refusal.Message, StringComparison.Ordinal);
        Assert.Contains(advice, refusal.Message, StringComparison.Ordinal);
        Assert.Empty(await KeysAsync("/akka/"));
    }

    [Theory]
    [InlineData("shards", "", 1)]
    [InlineData("shards", "akka.cluster.sharding { remember-entities = on, distributed-data.durable.keys = [] }", 1)]
    [InlineData("plain", Leased + "akka.cluster.sharding.state-store-mode = ddata", 1)]
    [InlineData("lease", "akka.cluster.sharding.journal-plugin-id = shared", 1)]
    [InlineData("plain", "", 0)]
    public async Task Shards_with_a_shared_state_or_without_the_lease_answer(string options, string hocon, int leases)
    {
        Node node = await StartAsync(options, hocon);

        await node.Get<IRequiredActor<EchoActor>>().ActorRef.Ask<string>("a", RealTime.Patience);

        Assert.Equal(leases, (await KeysAsync("/akka/lease/")).Length);
    }

    [Fact]
    public async Task A_region_that_is_started_later_is_refused_at_its_first_shard()
    {
        Node node = await StartAsync(akka => Clustered(akka, Leased));
        var sharding = ClusterSharding.Get(node.System);
        IActorRef region = await sharding.StartAsync("tenants", EchoActor.Props(), sharding.Settings, ByText);

        region.Tell("a");

        await node.LoggedAsync("AO-CLU-0215");
        Assert.Empty(await KeysAsync("/akka/lease/"));
    }

    private static AkkaConfigurationBuilder Clustered(AkkaConfigurationBuilder akka, string hocon) => akka
        .AddHocon(Journals + hocon, HoconAddMode.Prepend).WithRemoting("127.0.0.1", 0).WithClustering()
        .WithEtcdFormation();

    private Task<Node> StartAsync(string options, string hocon) => StartAsync(akka => Clustered(akka, hocon)
        .WithShardRegion<EchoActor>("tenants", _ => EchoActor.Props(), ByText, options switch
        {
            "shards" => EtcdLease.Shards(),
            "lease" => new ShardOptions { LeaseImplementation = EtcdLease.Option },
            _ => new ShardOptions(),
        }));

    private sealed class EchoActor : UntypedActor
    {
        public static Props Props() => Akka.Actor.Props.Create(() => new EchoActor());

        protected override void OnReceive(object message) => Sender.Tell(message);
    }
}
