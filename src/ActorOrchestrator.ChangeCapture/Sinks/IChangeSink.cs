using ActorOrchestrator.ChangeCapture.Files;

namespace ActorOrchestrator.ChangeCapture;

/// <summary>Where the changes of a feed go.</summary>
/// <remarks>
/// <para><b>Who calls.</b> The processor of one feed, one call at a time. It makes an instance each time the feed
/// starts or reconnects to its source, and disposes of it afterwards. A call must not block its thread.</para>
/// <para><b>Repeats.</b> After a crash, the changes of about a second come again, in order. Apply a change unless its
/// <see cref="Change.Ts"/> is smaller than the one that you have stored with the row.</para>
/// <para><b>On failure.</b> Whatever it throws, the same batch comes again after a pause of 1 second to 1 minute, for
/// ever. Only a final <see cref="SinkException"/> fails the feed. Nothing is ever skipped.</para>
/// </remarks>
public interface IChangeSink : IAsyncDisposable
{
    /// <summary>Returns when the changes are durable.</summary>
    /// <param name="batch">At least one, and rarely more than 4,096 or 4 MiB, in the order of the log. A large
    /// transaction comes in several.</param>
    /// <param name="cancel">Fires when the capture has lost the feed, or has waited 10 seconds to stop.</param>
    ValueTask WriteAsync(ReadOnlyMemory<Change> batch, CancellationToken cancel);
}

/// <summary>A sink that can tell whether it would work, without sending a change.</summary>
internal interface ICheckedSink : IChangeSink
{
    /// <exception cref="SinkException">It would not.</exception>
    Task CheckAsync(CancellationToken cancel);
}

/// <summary>A sink has not taken a batch.</summary>
/// <param name="reason">For people; it is stored in etcd, so it must hold no secret.</param>
/// <param name="isFinal">Whether repeating is useless: the feed then fails until it is resumed.</param>
/// <param name="innerException">The cause, if there is one.</param>
public sealed class SinkException(string reason, bool isFinal = false, Exception? innerException = null)
    : Exception(reason, innerException)
{
    /// <summary>Whether repeating is useless.</summary>
    public bool IsFinal => isFinal;

    /// <summary>The least pause before the next attempt.</summary>
    /// <value>The default is zero; more than 10 minutes counts as 10.</value>
    public TimeSpan RetryAfter { get; init; }

    internal bool IsTooLarge { get; init; }
}

/// <summary>What a sink knows of its feed. Take it as a parameter of the constructor if you need it.</summary>
public sealed class SinkContext
{
    internal SinkContext(FeedSpec spec, long epoch, Func<bool> mayWrite, TimeProvider time, TimeSpan sessionTtl) =>
        (Spec, Epoch, Gate, Time, SessionTtl) = (spec, epoch, mayWrite, time, sessionTtl);

    /// <summary>The name of the feed.</summary>
    public string Feed => Spec.Name;

    /// <summary>Grows each time the feed goes to another capture: a fencing token for your store.</summary>
    public long Epoch { get; }

    /// <summary>The fields of <c>sink:</c> beside <c>type</c>, with their references resolved.</summary>
    public IReadOnlyDictionary<string, string> Options => Spec.Sink.Options;

    /// <summary>Whether this capture still has its session, computed now. It is asked before each batch; ask it
    /// between the steps of a long one.</summary>
    public bool MayWrite => Gate();

    internal FeedSpec Spec { get; }

    internal TimeProvider Time { get; }

    internal TimeSpan SessionTtl { get; }

    private Func<bool> Gate { get; }

    /// <exception cref="SinkException">The session is over.</exception>
    internal void RequireSession() =>
        _ = MayWrite ? this : throw new SinkException("This capture has lost its session.");
}
