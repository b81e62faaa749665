namespace ActorOrchestrator.ChangeCapture.Sources;

/// <summary>What several errors of sources end with.</summary>
internal static class SourceAdvice
{
    public const string StartOver = "Resume the feed with --snapshot, or with --from-now to skip the gap. Rows that "
        + "were deleted in the gap stay at the consumer.";

    public const string CopyAgain = "When the cause is gone, empty these tables at the consumer, and resume the feed "
        + "with --snapshot.";

    public const string OtherHistory = "The consumer may have rows that the source has lost: empty its tables, and "
        + "resume the feed with --snapshot.";

    /// <returns>A sentence after a blank; nothing for a row of a snapshot or of etcd: it has no transaction.</returns>
    public static string Skip(string feed, ChangeOrigin origin) => origin.Id is { } id
        ? $" To skip this transaction, run `ao feed resume {feed} --skip {id}`."
        : "";

    public static Finding Skipped(string feed, string id) => new(
        "AO-CAP-8124",
        $"The transaction {id} was skipped on request. `ao feed snapshot {feed} TABLE` sends the rows it wrote.");
}
