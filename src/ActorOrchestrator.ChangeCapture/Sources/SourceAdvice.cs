namespace ActorOrchestrator.ChangeCapture.Sources;

/// <summary>What several errors of sources end with.</summary>
internal static class SourceAdvice
{
    /// <summary>It names all tables, because --snapshot skips the deletes of each, whichever one has stopped the feed.
    /// </summary>
    public const string CopyAgain =
        "empty all of the feed's tables at the consumer, and resume the feed with --snapshot.";

    public const string StartOver = $"To start over, {CopyAgain} A consumer that is not emptied keeps the rows that "
        + "were deleted in the gap. --from-now skips the gap without a snapshot.";

    public const string OtherHistory = $"The consumer may have rows that the source has lost: {CopyAgain}";

    /// <returns>A sentence after a blank; nothing for a row of a snapshot or of etcd: it has no transaction.</returns>
    public static string Skip(string feed, ChangeOrigin origin) => origin.Id is { } id
        ? $" To skip this transaction, run `ao feed resume {feed} --skip {id}`."
        : "";

    public static Finding Skipped(string feed, string id) => new(
        "AO-CAP-8124",
        $"The transaction {id} was skipped on request. `ao feed snapshot {feed} TABLE` sends the rows it wrote.");
}
