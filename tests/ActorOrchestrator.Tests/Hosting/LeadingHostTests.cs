using System.Collections.Concurrent;
using ActorOrchestrator.EtcdServer;
using Akka.Actor;
using Akka.Event;
using Akka.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using static ActorOrchestrator.OrchestratorProtocol;

namespace ActorOrchestrator.Tests.Hosting;

/// <summary>
/// Goal: an orchestrator leads, commits and leaves without noise where a team has all messages checked.
/// Method: a host with a store in memory; its actor system serializes each message that does not say that it stays in
/// the process, and a system actor, which outlives the others, hears of those that reach no receiver.
/// </summary>
public sealed class LeadingHostTests
{
    private readonly ConcurrentQueue<object> _lost = new();
    private readonly TaskCompletionSource _ticked = new(TaskCreationOptions.RunContinuationsAsynchronously);

    [Fact]
    public async Task It_works_where_all_messages_are_serialized_and_leaves_no_dead_letters()
    {
        using IHost host = Hosts.Build(services =>
        {
            services.AddInMemoryEtcd();
            services.AddAkka("app", akka => akka
                .AddHocon("akka.actor { serialize-messages = on, serialize-creators = on }", HoconAddMode.Prepend)
                .WithActors((system, _) => system.EventStream.Subscribe(
                    ((ExtendedActorSystem)system).SystemActorOf(EarActor.Props(_lost), "ear"), typeof(DeadLetter))));
            services.AddActorOrchestrator("bank", o => o
                .UseEmbeddedEtcd()
                .AddReactor("teller", Hosts.Prefix, () => new Ticking(_ticked))
                .AddActor("shell", _ => EarActor.Props([])));
        });
        await host.StartAsync().WaitAsync(Hosts.Long);
        IOrchestrator bank = host.Services.GetRequiredService<IOrchestrator>();

        await _ticked.Task.WaitAsync(Hosts.Long);
        Assert.True(bank.Leadership.IsLeader);
        ISubmitReply reply = await SubmitAsync(bank, "ann", "100");
        SettledGroup group = Assert.Single(Assert.IsType<Submitted>(reply).Groups);
        Assert.IsType<GroupOutcome.Committed>(group.Outcome);
        await host.StopAsync().WaitAsync(Hosts.Long);

        Assert.Empty(_lost);
    }

    private static async Task<ISubmitReply> SubmitAsync(IOrchestrator bank, string name, string money)
    {
        KeyFamily<string, string> accounts = KeySchema.Under(Hosts.Prefix)
            .Table<string, string>("account/{name}", Codec.Utf8);
        return await bank.AskAsync(
            new Submit([PatchGroup.Named("open").Mutate(accounts, name, _ => Patch.Set(money))]));
    }

    /// <summary>Tells when it was called.</summary>
    private sealed class Ticking(TaskCompletionSource ticked) : IReactor
    {
        public TickResult Tick(Snapshot snapshot, TickContext context)
        {
            ticked.TrySetResult();
            return TickResult.Nothing;
        }
    }

    /// <summary>Keeps what it hears.</summary>
    private sealed class EarActor(ConcurrentQueue<object> heard) : UntypedActor
    {
        public static Props Props(ConcurrentQueue<object> heard) => Akka.Actor.Props.Create(() => new EarActor(heard));

        protected override void OnReceive(object message) => heard.Enqueue(message);
    }
}
