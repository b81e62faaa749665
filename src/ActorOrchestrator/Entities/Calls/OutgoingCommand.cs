using ActorOrchestrator.Activations;
using Google.Protobuf;

namespace ActorOrchestrator.Entities.Calls;

/// <summary>A call or an enqueued command in the <see cref="SendQueue"/> of its entity.</summary>
internal abstract class OutgoingCommand(OutgoingMessage message)
{
    public OutgoingMessage Message => message;

    /// <summary>Null if it must be stored.</summary>
    public Patience? Patience { get; init; }

    /// <summary>When it was sent directly, if that attempt may be applied.</summary>
    public TimeSpan? SentAt { get; set; }

    /// <summary>Passes it to the process's sender before it returns, so that the order of the calls is kept.</summary>
    /// <param name="onSettled">Called once, when it is stored or has failed.</param>
    public abstract void Store(Action onSettled);

    public virtual void OnDirectReply(ByteString reply)
    {
    }
}

/// <summary>How long a call waits for a direct reply before it is stored. Pure.</summary>
/// <remarks>An overloaded owner answers late. Storing its calls would give it and etcd several times the work, and so
/// make more of them late. So a call waits much longer for an owner that answers other calls.</remarks>
/// <param name="Silence">For an owner that answers nothing.</param>
/// <param name="End">For any owner, in monotonic time.</param>
internal readonly record struct Patience(TimeSpan Silence, TimeSpan End)
{
    private static readonly TimeSpan MaxSilence = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan MaxWait = TimeSpan.FromSeconds(10);

    // The rest of the timeout is for storing it, since a call that times out must be in the inbox.
    public static Patience Of(TimeSpan timeout, TimeSpan now) => new(
        TimeSpan.FromTicks(Math.Clamp(timeout.Ticks / 4, TimeSpan.TicksPerMillisecond, MaxSilence.Ticks)),
        now + TimeSpan.FromTicks(Math.Min(timeout.Ticks / 2, MaxWait.Ticks)));
}
