using static ActorOrchestrator.Campaign.CampaignProtocol;

namespace ActorOrchestrator.Jobs.Ownership;

/// <summary>The conversation between the root and the host of jobs.</summary>
internal static class JobHostProtocol
{
    /// <summary>What may run now. Told whenever it changes.</summary>
    /// <param name="Session">Null while jobs may not run.</param>
    /// <param name="IsDraining">Whether everything is to be handed over; <see cref="HandedOver"/> follows.</param>
    public sealed record Standing(SessionStarted? Session, bool IsDraining) : IInnerMessage
    {
        /// <summary>The lease of the leader's session; null if there is no leader.</summary>
        public long? Leader { get; init; }

        /// <summary>Whether this process takes part in the election.</summary>
        public bool IsCandidate { get; init; }

        /// <summary>How long the drain may take, once it has begun.</summary>
        public TimeSpan DrainTimeout { get; init; }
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
}
