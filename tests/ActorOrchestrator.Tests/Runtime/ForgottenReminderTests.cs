using ActorOrchestrator.Reactors.Tree;
using ActorOrchestrator.Runtime;
using Akka.Actor;
using Akka.TestKit;
using Akka.TestKit.Xunit2;

namespace ActorOrchestrator.Tests.Runtime;

/// <summary>
/// Goal: a loop never meets a reminder that it has forgotten, also if that was due already. Loops rely on it.
/// Method: an actor whose clock moves while it handles a message, so that the reminder waits in its mailbox.
/// </summary>
public sealed class ForgottenReminderTests() : TestKit(
    """akka.scheduler.implementation = "Akka.TestKit.TestScheduler, Akka.TestKit" """)
{
    [Theory]
    [InlineData(true, "after")]
    [InlineData(false, "due")]
    public async Task A_reminder_that_waits_in_the_mailbox_can_still_be_forgotten(bool forget, string first)
    {
        IActorRef tree = Sys.ActorOf(TreeActor.Props(new Hurrying(
            new ActorPeer(TestActor), () => ((TestScheduler)Sys.Scheduler).Advance(TimeSpan.FromSeconds(1)))));

        tree.Tell(new RemindMe(forget));

        await ExpectMsgAsync(new Said(first));
    }

    private sealed record RemindMe(bool Forget) : ILocalMessage;

    private sealed record Said(string Text) : ILocalMessage;

    private sealed record Hurrying(IPeer Test, Action Advance) : TreeSpec(null!, null!, null!, null!, default!)
    {
        public override Loop Make(ICarrier carrier) => new HurryingLoop(carrier, Test, Advance);
    }

    private sealed class HurryingLoop(ICarrier carrier, IPeer test, Action advance) : Loop
    {
        public override bool Handle(object message, IPeer sender)
        {
            switch (message)
            {
                case RemindMe remind:
                    carrier.Remind("a", TimeSpan.FromSeconds(1), new Said("due"));
                    advance();
                    carrier.Self.Tell(new Said("after"), carrier.Self);
                    if (remind.Forget)
                    {
                        carrier.Forget("a");
                    }

                    return true;
                case Said said:
                    test.Tell(said, carrier.Self);
                    return true;
                default:
                    return false;
            }
        }
    }
}
