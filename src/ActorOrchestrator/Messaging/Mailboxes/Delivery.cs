using Google.Protobuf;

namespace ActorOrchestrator.Messaging.Mailboxes;

/// <summary>What has become of a request in a mailbox.</summary>
internal abstract record Delivery
{
    private Delivery()
    {
    }

    /// <summary>The leader has answered, in the transaction of <paramref name="Revision"/>.</summary>
    public sealed record Answered(ByteString Value, long Revision) : Delivery;

    /// <summary>It was removed without an answer, and can never be carried out.</summary>
    /// <param name="TimedOut">False if it was removed early, because its lease or its watch was lost.</param>
    public sealed record Withdrawn(bool TimedOut) : Delivery;

    /// <summary>It was not stored, since its condition does not hold.</summary>
    public sealed record Unmet : Delivery;

    /// <summary>etcd has failed.</summary>
    /// <param name="Failure">How.</param>
    /// <param name="MayBeDone">Whether it may have been carried out, or may still be. If not, it was never stored.
    /// </param>
    public sealed record Failed(Exception Failure, bool MayBeDone) : Delivery;
}
