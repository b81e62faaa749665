using Akka.Actor;

namespace ActorOrchestrator.Running.Loops;

/// <summary>An actor that is none of ours, and has no loop.</summary>
internal sealed record ActorSpec(Props Props) : LoopSpec
{
    public override Loop Make(ICarrier carrier) =>
        throw new InvalidOperationException("An application's actor can only run in an actor system.");
}
