using ActorOrchestrator.EtcdServer;
using ActorOrchestrator.Testing;
using ActorOrchestrator.Tests.Hosting;
using ActorOrchestrator.Tests.Jobs;
using Akka.Actor;
using Akka.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace ActorOrchestrator.Tests.Activations;

/// <summary>
/// Goal: the settings of the application's actor system hold for its jobs, and do not break the orchestrator.
/// Method: real actor systems with those settings.
/// </summary>
public sealed class AkkaSettingsTests
{
    [Theory]
    [InlineData(null, 5)]
    [InlineData(7, 7)]
    public async Task A_job_has_the_stash_capacity_of_a_plain_actor(int? ofProps, int expected)
    {
        var system = ActorSystem.Create("test", """
            akka.loglevel = OFF
            small { mailbox-type = "Akka.Dispatch.UnboundedDequeBasedMailbox", stash-capacity = 5 }
            """);
        try
        {
            Props props = Props.Create<Stasher>().WithMailbox("small");
            props = ofProps is { } capacity ? props.WithStashCapacity(capacity) : props;

            Assert.Equal(expected, await CapacityAsync(system.ActorOf(props)));
            Assert.Equal(expected, await CapacityAsync(TestJob.Of("v").Start(system, _ => props)));
        }
        finally
        {
            await system.Terminate();
        }
    }

    [Fact]
    public async Task Singleton_actors_and_test_jobs_run_where_Akka_serializes_all_Props()
    {
        using IHost host = Hosts.Build(services =>
        {
            services.AddInMemoryEtcd();
            services.AddAkka("app", akka => akka.AddHocon("akka.actor.serialize-creators = on", HoconAddMode.Prepend));
            services.AddActorOrchestrator("app", o => o.AddSingleton<Stasher>("one")
                .UseEmbeddedEtcd().AddMessage<Add>().AddMessage<int>());
        });
        await RealTime.Expect(host.StartAsync(), "the host starts");
        ActorSystem system = host.Services.GetRequiredService<ActorSystem>();

        Assert.Equal(-1, await CapacityAsync(host.Services.GetRequiredService<IRequiredActor<Stasher>>().ActorRef));
        Assert.Equal(-1, await CapacityAsync(TestJob.Of("v").Start(system, _ => Props.Create<Stasher>())));
        await RealTime.Expect(host.StopAsync(), "the host stops");
    }

    private static Task<int> CapacityAsync(IActorRef actor) => actor.Ask<int>(new Add(0), RealTime.Patience);

    private sealed class Stasher : ReceiveActor, IWithStash
    {
        public Stasher() => Receive<Add>(_ => Sender.Tell(Stash.Capacity));

        public IStash Stash { get; set; } = null!;
    }
}
