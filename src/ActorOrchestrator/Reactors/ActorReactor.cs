using Akka.Actor;

namespace ActorOrchestrator.Reactors;

/// <summary>Stands for a reactor that is an actor: its tree starts the actor, and sends it the ticks.</summary>
internal sealed record ActorReactor(Props Props) : IReactor
{
    public TickResult Tick(Snapshot snapshot, TickContext context) =>
        throw new InvalidOperationException("A reactor that is an actor can only run in an actor system.");
}
