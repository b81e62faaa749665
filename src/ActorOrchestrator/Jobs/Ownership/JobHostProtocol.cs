using static ActorOrchestrator.Campaign.CampaignProtocol;

namespace ActorOrchestrator.Jobs.Ownership;

/// <summary>The conversation between the root and the host of jobs.</summary>
internal static class JobHostProtocol
{
    /// <summary>What may run now. Told whenever it changes.</summary>
    /// <param name="Session">Null while jobs may not run.</param>
    /// <param name="Tenure">Null while the leader's actors may not run.</param>
    /// <param name="IsDraining">Whether everything is to be handed over; <see cref="HandedOver"/> follows.</param>
    public sealed record Standing(SessionStarted? Session, Leading? Tenure, bool IsDraining) : IInnerMessage
    {
        /// <summary>The lease of the leader's session; null if there is no leader.</summary>
        public long? Leader { get; init; }

        /// <summary>Whether this process takes part in the election.</summary>
        public bool IsCandidate { get; init; }
    }

    /// <summary>Whether this process is to place the jobs although it does not lead, because the leader has none.
    /// </summary>
    public sealed record Deputize(bool IsDeputy) : IInnerMessage;

    /// <summary>The test kit has moved the wall clock, so reminders may be due before their timer fires.</summary>
    public sealed record ClockChanged : IInnerMessage;

    /// <summary>No instance runs any more, and no claim is held.</summary>
    /// <param name="IsOrderly">Whether each instance could end by itself, and save.</param>
    public sealed record HandedOver(bool IsOrderly) : IInnerMessage;

    /// <summary>The store has gone back behind the claims of a session, whose gate is closed now.</summary>
    public sealed record Restored(SessionStarted Session, string Reason) : IInnerMessage;

    /// <summary>A message for a job or a leader's actor.</summary>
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
