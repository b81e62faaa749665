using ActorOrchestrator.ChangeCapture.Keys;

namespace ActorOrchestrator.ChangeCapture.Planning;

/// <summary>What the reactor of a capture and its processors tell each other.</summary>
internal static class CaptureProtocol
{
    /// <summary>All feeds that the capture is to run now.</summary>
    /// <param name="Feeds">Each at most once.</param>
    /// <param name="MayAct">Whether the session that they were given to still holds.</param>
    public sealed record Obey(ImmutableArray<FeedOrder> Feeds, Func<bool> MayAct) : ILocalMessage
    {
        /// <summary>Asks for <see cref="Stopped"/>.</summary>
        public bool IsDrain { get; init; }
    }

    /// <summary>No feed runs any more, and each has stored its checkpoint if it could.</summary>
    public sealed record Stopped : ILocalMessage;
}

/// <summary>One feed for one capture. Another epoch or revision means another processor.</summary>
internal sealed record FeedOrder(string Name, long Epoch, long Revision, Stored<FeedRecord> Feed)
{
    /// <summary>If set, the capture hands the feed over instead of running it.</summary>
    public Handover? Handover { get; init; }

    /// <summary>See <see cref="Handlers.ActorVersions"/>. Other labels also mean another processor.</summary>
    public ImmutableArray<string> ActorLabels { get; init; } = [];
}
