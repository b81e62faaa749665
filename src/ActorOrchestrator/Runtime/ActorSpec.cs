using Akka.Actor;

namespace ActorOrchestrator.Runtime;

/// <summary>An actor that is none of ours, and has no loop. Where there is no actor system, it fails at its start.
/// </summary>
internal abstract record GuestSpec : LoopSpec
{
    public override Loop Make(ICarrier carrier) => new NoActorSystem();

    private sealed class NoActorSystem : Loop
    {
        public override void Begin() => throw new NotSupportedException(
            "An application's actor can only run in an actor system. Test it with TestHosts.");

        public override bool Handle(object message, IPeer sender) => false;
    }
}

/// <summary>An actor whose Props the application has made.</summary>
internal sealed record ActorSpec(Props Props) : GuestSpec;

/// <summary>The actor of a reactor.</summary>
internal sealed record ReactorActorSpec(Props Props) : GuestSpec;
