namespace ActorOrchestrator.ChangeCapture.Sources;

/// <summary>What several errors of sources end with.</summary>
internal static class SourceAdvice
{
    public const string StartOver = "Resume the feed with --snapshot, or with --from-now to skip the gap. Rows that "
        + "were deleted in the gap stay at the consumer.";

    public const string OtherHistory = "The consumer may have rows that the source has lost: empty its tables, and "
        + "resume the feed with --snapshot.";
}
