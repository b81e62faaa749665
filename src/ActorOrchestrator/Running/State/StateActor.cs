using ActorOrchestrator.Running.Actors;
using Akka.Actor;

namespace ActorOrchestrator.Running.State;

/// <summary>Keeps the snapshot of a tree and decides when it ticks. <see cref="StateLoop"/> decides.</summary>
internal sealed class StateActor(StateSpec spec) : LoopActor(spec)
{
    public static Props Props(StateSpec spec) => Akka.Actor.Props.Create(() => new StateActor(spec));
}
