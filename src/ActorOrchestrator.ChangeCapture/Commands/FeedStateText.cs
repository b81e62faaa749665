namespace ActorOrchestrator.ChangeCapture.Commands;

/// <summary>The state of a feed in text that people read, with the same words as for jobs and tasks. JSON and metrics
/// keep the released names of <see cref="FeedState"/>.</summary>
internal static class FeedStateText
{
    public static string Of(FeedState state) => state switch
    {
        FeedState.Pending => "waiting",
        FeedState.Normal => "running",
        FeedState.Warning => "retrying",
        FeedState.Stopped => "paused",
        FeedState.Failed => "failed",
        _ => throw new ArgumentOutOfRangeException(nameof(state)),
    };
}
