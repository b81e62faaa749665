using System.Diagnostics.CodeAnalysis;
using Akka.Actor;

namespace ActorOrchestrator.Activations.Actors;

/// <summary>The <c>Sender</c> of a message from a job's mailbox. By it the <see cref="GuestQueue"/> recognizes the
/// message, also when it comes back from a stash.</summary>
[SuppressMessage("Design", "MA0097", Justification = "Akka compares references by its own methods.")]
internal sealed class MessageTicket(ActorGuest guest, JobMessage message, IActorRef sender) : ForwardingRef(sender)
{
    private volatile bool _hasReply;

    public ActorGuest Guest => guest;

    public JobMessage Message => message;

    /// <summary>Whether the message itself is in the actor's queue. Other messages can have the same sender, because
    /// the actor may forward something to itself.</summary>
    public bool IsQueued { get; set; } = true;

    /// <summary>The object that the handler has got, which is a copy if Akka serializes all messages. Null if it must
    /// not be delivered again.</summary>
    public object? Delivered { get; set; }

    public bool Carries(object payload) => IsQueued && (Delivered is null || ReferenceEquals(Delivered, payload));

    public void Fail(Exception cause)
    {
        Delivered = null;
        if (!_hasReply)
        {
            message.Reply?.Invoke(MessageFailure.Of(MessageFailure.Threw, cause));
        }
    }

    protected override void TellInternal(object message, IActorRef sender)
    {
        _hasReply = true;
        base.TellInternal(message, sender);
    }
}
