using ActorOrchestrator.Context;
using ActorOrchestrator.Runtime;
using Akka.Actor;

namespace ActorOrchestrator.Testing.Hosting;

/// <summary>Stands for a test job in the actor system: it sends the messages of each instance, reports its end, and
/// terminates with the job.</summary>
internal sealed class TestJobActor : ReceiveActor
{
    private readonly TestJobOwner _owner;

    public TestJobActor(TestJobOwner owner)
    {
        _owner = owner;
        Receive<ChildEnded>(owner.OnActorEnded);
        Receive<LoopContext.Continuation>(send => send.Action());
    }

    public static Props Props(TestJobOwner owner) =>
        Akka.Actor.Props.Create(() => new TestJobActor(owner)).WithDeploy(Deploy.Local);

    protected override void PostStop() => _owner.Abandon();
}
