using ActorOrchestrator.Hosting;
using Akka.Actor;
using Akka.TestKit.Xunit2;

namespace ActorOrchestrator.Tests.Hosting;

/// <summary>
/// Goal: an application's actor below an orchestrator hears what happens, can ask, and is started again alone.
/// Method: an orchestrator in the test's actor system, whose etcd refuses connections; the shell tells the test.
/// </summary>
public sealed class ShellTests() : TestKit(RealTime.TestKitSettings())
{
    [Fact]
    public async Task A_shell_can_ask_hears_events_and_comes_back()
    {
        OrchestratorOptions options = new OrchestratorOptions()
            .UseEtcd(Hosts.Nowhere())
            .AddReactor<Teller>(Hosts.Prefix)
            .AddActor("clerk", _ => ShellActor.Props(TestActor));
        await using var orchestrator = new Orchestrator("bank", options, services: null);
        orchestrator.Start(Sys);

        IActorRef shell = await ExpectMsgAsync<IActorRef>();
        Assert.StartsWith("/user/ao-bank/shell-clerk-", shell.Path.ToStringWithoutAddress(), StringComparison.Ordinal);
        Assert.Equal("bank", (await ExpectMsgAsync<OrchestratorStatus>()).Name);

        shell.Tell("throw");

        Assert.NotEqual(shell, await ExpectMsgAsync<IActorRef>(Hosts.Long));
        await ExpectMsgAsync<OrchestratorStatus>();
        await orchestrator.DrainAsync();
        await ExpectMsgAsync<OrchestratorEvent.DrainProgressed>();
    }

    private sealed class ShellActor : UntypedActor
    {
        private readonly IActorRef _test;

        public ShellActor(IActorRef test) => _test = test;

        public static Props Props(IActorRef test) => Akka.Actor.Props.Create(() => new ShellActor(test));

        protected override void PreStart()
        {
            _test.Tell(Self);
            Context.Parent.Tell(new OrchestratorProtocol.GetStatus());
        }

        protected override void OnReceive(object message)
        {
            if (message is "throw")
            {
                throw new InvalidOperationException("as told");
            }

            _test.Tell(message);
        }
    }
}
