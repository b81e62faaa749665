using System.Diagnostics.CodeAnalysis;
using Akka.Actor;
using Akka.Dispatch.SysMsg;

namespace ActorOrchestrator.Activations.Actors;

/// <summary>A reference that stands for another one: it has the same path, so the two are equal, and it can be watched
/// in its place.</summary>
[SuppressMessage("Design", "MA0097", Justification = "Akka compares references by its own methods.")]
internal abstract class ForwardingRef(IActorRef target) : MinimalActorRef
{
    public override ActorPath Path => target.Path;

    public override IActorRefProvider Provider => ((IInternalActorRef)target).Provider;

    public override void Stop() => (target as IInternalActorRef)?.Stop();

    public override void SendSystemMessage(ISystemMessage message) =>
        (target as IInternalActorRef)?.SendSystemMessage(message);

    protected override void TellInternal(object message, IActorRef sender) => target.Tell(message, sender);
}
