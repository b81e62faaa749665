using ActorOrchestrator.Running.Actors;
using Akka.Actor;

namespace ActorOrchestrator.Running.Tree;

/// <summary>Parent of the four actors that serve one reactor. <see cref="TreeLoop"/> decides.</summary>
internal sealed class TreeActor(TreeSpec spec) : LoopActor(spec)
{
    public static Props Props(TreeSpec spec) => Akka.Actor.Props.Create(() => new TreeActor(spec));
}
