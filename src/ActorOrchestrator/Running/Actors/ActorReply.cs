using System.Diagnostics.CodeAnalysis;
using Akka.Actor;

namespace ActorOrchestrator.Running.Actors;

/// <summary>The sender of one message to an application's actor. It needs no mailbox, and is not registered, so one
/// that is never answered costs nothing.</summary>
[SuppressMessage("Design", "MA0097", Justification = "Akka compares references by its own methods.")]
internal sealed class ActorReply(IActorRef receiver, Action<object> onReply) : MinimalActorRef
{
    public override ActorPath Path => field ??= Provider.TempPath();

    public override IActorRefProvider Provider => ((IInternalActorRef)receiver).Provider;

    protected override void TellInternal(object message, IActorRef sender) => onReply(message switch
    {
        Status.Failure failure => failure.Cause ?? new InvalidOperationException($"{failure}"),
        _ => message,
    });
}
