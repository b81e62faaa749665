using ActorOrchestrator.Tests.Jobs;
using Akka.Actor;
using Akka.TestKit;
using Akka.TestKit.TestActors;
using Akka.TestKit.Xunit2;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace ActorOrchestrator.Tests.Hosting;

/// <summary>
/// Goal: an actor can be the reactor, with the barrier, the fence and the budget of a function.
/// Method: a probe plays it, or an actor that misbehaves.
/// </summary>
public sealed class ReactorActorTests() : TestKit(RealTime.TestKitSettings())
{
    private static readonly KeyFamily<string, long> Stock =
        KeySchema.Under(Hosts.Prefix).Table<string, long>("stock/{item}", Codec.Int64);

    [Fact]
    public async Task A_probe_gets_a_tick_and_the_next_one_has_what_it_replied()
    {
        TestProbe probe = CreateTestProbe();
        await using JobService service = await JobService.StartAsync(o => o.AddReactorActor(
            "probe", Hosts.Prefix, _ => ForwardActor.Props(probe), configure: r => r.Advanced.TickBudget = Hosts.Long));

        ReactorTick first = await probe.ExpectMsgAsync<ReactorTick>(RealTime.Patience);
        IActorRef firstSender = probe.LastSender;
        probe.Reply(TickResult.Commit(PatchGroup.Named("tea").Mutate(Stock, "tea", _ => Patch.Set(5L))));
        ReactorTick second = await probe.ExpectMsgAsync<ReactorTick>(RealTime.Patience);
        firstSender.Tell(TickResult.Commit(PatchGroup.Named("late").Mutate(Stock, "tea", _ => Patch.Set(9L))));
        probe.Reply(TickResult.Finish());

        Assert.Equal(("a", 5), (first.Context.MemberId, second.Snapshot.Get(Stock, "tea").OrElse(0)));
        await RealTime.UntilAsync(() => second.Context.Lost.IsCancellationRequested);
        Assert.Equal(5, (await service.Orchestrator().GetAsync(Stock, "tea")).OrElse(0));
        probe.SetAutoPilot(new DelegateAutoPilot((sender, _) =>
        {
            sender.Tell(TickResult.Nothing);
            return AutoPilot.KeepRunning;
        }));
    }

    [Theory]
    [InlineData("throws")]
    [InlineData("stops")]
    [InlineData("replies with a text")]
    public async Task A_tick_that_fails_is_followed_by_a_new_actor_with_a_new_scope(string how)
    {
        await using JobService service = await JobService.StartAsync(o => o.AddReactorActor<Moody>(Hosts.Prefix));

        await service.Orchestrator().Leadership.WaitAsync();
        await RealTime.UntilAsync(async () => await service.Orchestrator()
            .AskAsync(new OrchestratorProtocol.SendInput(how)) is OrchestratorProtocol.InputAccepted);

        await RealTime.UntilAsync(() => service.Journal.Count >= 4);
        Assert.Equal(["starts", "ends", "its scope disposed", "starts"], service.Journal);
    }

    [Fact]
    public async Task An_actor_that_does_not_reply_in_its_budget_costs_the_leadership()
    {
        await using JobService service = await JobService.StartAsync(o => o.AddReactorActor<Moody>(
            Hosts.Prefix, configure: r => r.Advanced.TickBudget = TimeSpan.FromMilliseconds(500)));
        await RealTime.UntilAsync(async () => await service.Orchestrator()
            .AskAsync(new OrchestratorProtocol.SendInput("blocks")) is OrchestratorProtocol.InputAccepted);

        string told = await service.UntilHealthAsync("live", HealthStatus.Unhealthy);

        Assert.StartsWith("AO-REA-2503  Moody: a tick", told, StringComparison.Ordinal);
        Assert.False(service.Orchestrator().Leadership.IsLeader);
        service.Journal.Released.SetResult();
        await service.UntilHealthAsync("live", HealthStatus.Healthy);
    }

    private sealed class Moody : UntypedActor
    {
        private readonly Journal _journal;

        public Moody(Journal journal, Connection connection)
        {
            (_journal, connection.Owner) = (journal, "its scope");
            journal.Enqueue("starts");
        }

        protected override void PostStop() => _journal.Enqueue("ends");

        protected override void OnReceive(object message)
        {
            switch (((ReactorTick)message).Context.Inputs.FirstOrDefault())
            {
                case "throws":
                    throw new InvalidOperationException("boom");
                case "stops":
                    Context.Stop(Self);
                    break;
                case "blocks":
                    _journal.Released.Task.GetAwaiter().GetResult();
                    break;
                case string text:
                    Sender.Tell(text);
                    break;
                default:
                    Sender.Tell(TickResult.Nothing);
                    break;
            }
        }
    }
}
