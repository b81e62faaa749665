using ActorOrchestrator.Activations;
using Google.Protobuf;

namespace ActorOrchestrator.Entities.Calls;

/// <summary>A call or an enqueued command in the <see cref="SendQueue"/> of its entity.</summary>
internal abstract class OutgoingCommand(OutgoingMessage message)
{
    public OutgoingMessage Message => message;

    /// <summary>How long it waits for a direct reply; null if it must be stored.</summary>
    public TimeSpan? Patience { get; set; }

    /// <summary>When it was sent directly, if that attempt may be applied.</summary>
    public TimeSpan? SentAt { get; set; }

    /// <summary>Passes it to the process's sender before it returns, so that the order of the calls is kept.</summary>
    /// <param name="onSettled">Called once, when it is stored or has failed.</param>
    public abstract void Store(Action onSettled);

    public virtual void OnDirectReply(ByteString reply)
    {
    }
}
