using Akka.Actor;

namespace ActorOrchestrator.Running.Loops;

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

/// <summary>The actor of a job, or a leader's actor.</summary>
/// <param name="Actor">Its type.</param>
/// <param name="Services">For its constructor.</param>
/// <param name="Job">Makes its job. It runs users' codecs, so it is called on the actor's thread.</param>
internal sealed record JobActorSpec(Type Actor, IServiceProvider Services, Func<IJob> Job) : GuestSpec;
