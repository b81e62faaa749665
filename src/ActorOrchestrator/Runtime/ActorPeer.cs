using Akka.Actor;

namespace ActorOrchestrator.Runtime;

/// <summary>An actor as a loop sees it.</summary>
internal sealed class ActorPeer(IActorRef actor) : IPeer, IEquatable<ActorPeer>
{
    public IActorRef Actor => actor;

    public void Tell(ILocalMessage message, IPeer from) => actor.Tell(message, ((ActorPeer)from).Actor);

    public bool Equals(ActorPeer? other) => other is not null && actor.Equals(other.Actor);

    public override bool Equals(object? obj) => Equals(obj as ActorPeer);

    public override int GetHashCode() => actor.GetHashCode();

    public override string ToString() => actor.Path.ToString();
}
