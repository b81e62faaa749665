using ActorOrchestrator.Running.Actors;
using Akka.Actor;

namespace ActorOrchestrator.Running.Campaign;

/// <summary>Holds one session: lease, local deadline, member key. <see cref="SessionLoop"/> decides.</summary>
internal sealed class SessionActor(SessionSpec spec) : LoopActor(spec)
{
    public static Props Props(SessionSpec spec) => Akka.Actor.Props.Create(() => new SessionActor(spec));
}
