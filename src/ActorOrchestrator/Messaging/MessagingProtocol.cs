using ActorOrchestrator.Activations;

namespace ActorOrchestrator.Messaging;

/// <summary>What senders tell the loop that routes their messages.</summary>
internal static class MessagingProtocol
{
    /// <summary>A message for a job.</summary>
    /// <param name="Envelope">Where it goes, and what it is.</param>
    /// <param name="OnOutcome">Called once: with null when it was delivered.</param>
    /// <param name="OnReply">Called at most once, with the reply or a <see cref="JobException"/>; null if no reply is
    /// wanted. It may come before the outcome.</param>
    /// <param name="Cancel">Once it has fired, the message is not sent unless it is on its way.</param>
    public sealed record Send(
        Envelope Envelope, Action<JobException?> OnOutcome, Replied? OnReply, CancellationToken Cancel)
        : IInnerMessage
    {
        /// <summary>How long the message may wait for its receiver; null for the default.</summary>
        public TimeSpan? HoldTime { get; init; }
    }
}

/// <summary>Takes a reply, which has a type of the application's.</summary>
internal delegate void Replied(object reply);
