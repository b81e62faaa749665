using ActorOrchestrator.Running.Campaign;
using Akka.Actor;

namespace ActorOrchestrator.Running.Actors;

/// <summary>Holds one session: lease, local deadline, member key. <see cref="SessionLoop"/> decides.</summary>
internal sealed class SessionActor(SessionSpec spec) : LoopActor(spec)
{
    public static Props Props(SessionSpec spec) => Akka.Actor.Props.Create(() => new SessionActor(spec));
}
