using System.Globalization;
using Akka.Actor;
using Akka.Cluster;
using Akka.Cluster.Hosting;
using Akka.Cluster.Sharding;
using Akka.Hosting;
using Akka.Remote.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace ActorOrchestrator.Cluster.Tests.Faults;

/// <summary>A node as a process, at a new port each time. It asks twelve sharded entities until all have answered.
/// </summary>
internal static class ShardedNode
{
    public const string Verb = "shards";

    private const int Entities = 12;

    /// <param name="etcd">Its address.</param>
    /// <param name="members">How many nodes have to join before any is Up, so that each gets shards.</param>
    /// <param name="memberTtl">In seconds.</param>
    public static ToolProcess Start(string etcd, int members, int memberTtl) => ToolProcess.Start(
        Environment.GetEnvironmentVariable("DOTNET_HOST_PATH") ?? "dotnet",
        [typeof(Program).Assembly.Location, Verb, etcd, $"{members}", $"{memberTtl}"]);

    public static Task JoinedAsync(ToolProcess node) =>
        node.LineAsync(line => line.Contains("Joined the cluster", StringComparison.Ordinal), "a join");

    public static Task AllAnswerAsync(ToolProcess node) => node.LineAsync(line => line is "all answer", "all answers");

    public static async Task RunAsync(string etcd, string members, string memberTtl)
    {
        HostApplicationBuilder builder = Host.CreateEmptyApplicationBuilder(new());
        builder.Logging.AddSimpleConsole(console => console.SingleLine = true).AddFilter("Akka", LogLevel.Error);
        builder.Services.AddAkka("shop", akka => akka
            .ConfigureLoggers(loggers => loggers.ClearLoggers().AddLoggerFactory())
            .AddHocon(
                $$"""
                akka.cluster { min-nr-of-members = {{members}}, gossip-interval = 200ms }
                akka.cluster { leader-actions-interval = 200ms, sharding.retry-interval = 500ms }
                """,
                HoconAddMode.Prepend)
            .WithRemoting("127.0.0.1", 0)
            .WithEtcd(etcd)
            .WithClustering(new ClusterOptions { SplitBrainResolver = EtcdLease.Majority() })
            .WithEtcdFormation(formation =>
                formation.MemberTtl = TimeSpan.FromSeconds(int.Parse(memberTtl, CultureInfo.InvariantCulture)))
            .WithShardRegion<EchoActor>(
                "echo",
                _ => Props.Create(() => new EchoActor()),
                HashCodeMessageExtractor.Create(Entities, message => message as string),
                EtcdLease.Shards()));
        using IHost host = builder.Build();
        await host.StartAsync();
        _ = AskAllAsync(host.Services.GetRequiredService<ActorSystem>());
        await host.WaitForShutdownAsync();
    }

    private static async Task AskAllAsync(ActorSystem system)
    {
        var cluster = Akka.Cluster.Cluster.Get(system);
        await RealTime.UntilAsync(() => cluster.SelfMember.Status is MemberStatus.Up);

        // The regions register with the coordinator meanwhile.
        await RealTime.DelayAsync(TimeSpan.FromSeconds(2));
        IActorRef region = ActorRegistry.For(system).Get<EchoActor>();
        await Task.WhenAll(Enumerable.Range(0, Entities).Select(entity => RealTime.UntilAsync(async () =>
        {
            Task answer = region.Ask<string>($"entity {entity}", TimeSpan.FromSeconds(1));
            await answer.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            return answer.IsCompletedSuccessfully;
        })));
        Console.WriteLine("all answer");
    }

    private sealed class EchoActor : UntypedActor
    {
        protected override void OnReceive(object message) => Sender.Tell(message);
    }
}
