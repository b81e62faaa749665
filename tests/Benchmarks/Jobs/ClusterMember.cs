using Akka.Actor;
using Akka.Cluster;
using Akka.Cluster.Hosting;
using Akka.Cluster.Sharding;
using Akka.Hosting;
using Akka.Remote.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Benchmarks.Jobs;

/// <summary>The peer: Sharding with remembered entities, and a Cluster Singleton, with Akka's timings.</summary>
/// <remarks>ShardedDaemonProcess would be the weaker peer: it has a shard for each job, and restarts a job only with
/// its next ping, which comes every 10 seconds.</remarks>
internal sealed class ClusterMember : IMember
{
    // Ten for each node, as Akka's manual advises.
    private const int Shards = 30;

    // Remembered entities stay in memory, as the data of our etcd does.
    private const string NoDisk = "akka.cluster.sharding.distributed-data.durable.keys = []";

    private readonly string _seed;

    /// <param name="seed">The address of the first member; empty for that one.</param>
    /// <param name="report">For the actors.</param>
    public ClusterMember(string seed, Report report)
    {
        _seed = seed;
        HostApplicationBuilder builder = IMember.Builder();
        builder.Services.AddAkka("bench", akka => akka
            .ConfigureLoggers(loggers => loggers.ClearLoggers().AddLoggerFactory())
            .AddHocon(NoDisk, HoconAddMode.Prepend)
            .WithRemoting("127.0.0.1", 0)
            .WithClustering()
            .WithSingleton<EchoActor>(IMember.Leader, Props.Create(() => new EchoActor(IMember.Leader, report)))
            .WithShardRegion<ShardRegion>(
                "jobs",
                id => Props.Create(() => new EchoActor(id, report)),
                HashCodeMessageExtractor.Create(Shards, static _ => null), // Akka opens a ShardingEnvelope itself.
                new ShardOptions
                {
                    StateStoreMode = StateStoreMode.DData,
                    RememberEntities = true,
                    RememberEntitiesStore = RememberEntitiesStore.DData,
                }));
        Host = builder.Build();
    }

    public IHost Host { get; }

    private ActorRegistry Actors => Host.Services.GetRequiredService<ActorRegistry>();

    public async Task<string> StartAsync()
    {
        await Host.StartAsync();
        var cluster = Cluster.Get(Host.Services.GetRequiredService<ActorSystem>());
        cluster.Join(_seed is "" ? cluster.SelfAddress : Address.Parse(_seed));
        return cluster.SelfAddress.ToString();
    }

    public async Task ProbeAsync()
    {
        await Actors.Get<EchoActor>().Ask<Ping>(new Ping(0));
        await Actors.Get<ShardRegion>().Ask<Ping>(new ShardingEnvelope(IMember.Probe, new Ping(0)));
    }

    public Task PutAsync(int count)
    {
        IActorRef region = Actors.Get<ShardRegion>();
        return Task.WhenAll(
            Enumerable.Range(0, count).Select(i => region.Ask<Ping>(new ShardingEnvelope($"{i}", new Ping(0)))));
    }

    // Past region and shard, so that Akka.Remote alone is measured.
    public async Task<Func<Task>> ConnectAsync(string id)
    {
        ActorIdentity job = await Actors.Get<ShardRegion>()
            .Ask<ActorIdentity>(new ShardingEnvelope(id, new Identify(id)));
        return () => job.Subject.Ask<Ping>(new Ping(1));
    }
}
