using ActorOrchestrator.Running.Actors;
using Akka.Actor;

namespace ActorOrchestrator.Running.Reactor;

/// <summary>Runs the user's reactor. <see cref="ReactLoop"/> decides.</summary>
internal sealed class ReactorActor(ReactorSpec spec) : LoopActor(spec)
{
    public static Props Props(ReactorSpec spec) => Akka.Actor.Props.Create(() => new ReactorActor(spec));
}
