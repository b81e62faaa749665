using System.Diagnostics.CodeAnalysis;
using Akka.Actor;

namespace ActorOrchestrator.Activations.Actors;

/// <summary>The sender of one message to an application's actor. It needs no mailbox.</summary>
/// <remarks>It is registered only when its path is read, as Akka.Remote does for a forwarded message. So one that stays
/// in the process and is never answered costs nothing.</remarks>
[SuppressMessage("Design", "MA0097", Justification = "Akka compares references by its own methods.")]
internal sealed class ActorReply(GuestSystem system, Action<object> onReply) : MinimalActorRef
{
    private readonly Lock _lock = new();
    private ActorPath? _path;
    private LinkedListNode<ActorPath>? _registration;
    private bool _hasReply;

    public override ActorPath Path
    {
        get
        {
            lock (_lock)
            {
                if (_path is null)
                {
                    _path = Provider.TempPath();
                    _registration = _hasReply ? null : system.RegisterReply(this, _path);
                }

                return _path;
            }
        }
    }

    public override IActorRefProvider Provider => system.Provider;

    protected override void TellInternal(object message, IActorRef sender)
    {
        lock (_lock)
        {
            if (_registration is not null)
            {
                system.UnregisterReply(_registration);
            }

            (_hasReply, _registration) = (true, null);
        }

        onReply(message switch
        {
            Status.Failure failure => failure.Cause ?? new InvalidOperationException($"{failure}"),
            _ => message,
        });
    }
}
