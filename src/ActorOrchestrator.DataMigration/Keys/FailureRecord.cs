namespace ActorOrchestrator.DataMigration.Keys;

/// <summary>A failure that only an operator ends. Unlike a report, it outlives the worker's session.</summary>
/// <param name="Revisions">What the subtask was told when it failed.</param>
/// <param name="Report">The report with the error.</param>
internal sealed record FailureRecord(OrderRevisions Revisions, ReportRecord Report) : Stored;

/// <summary>The mod revisions of the keys by which an operator steers a subtask; 0 for a key that is absent.</summary>
internal sealed record OrderRevisions(long Stage, long Config, long Statements, long CopyOrder)
{
    /// <summary>Whether no command has followed. The worker itself deletes a copy order that it has taken.</summary>
    public bool IsUnchangedIn(OrderRevisions later) => later == this || later == this with { CopyOrder = 0 };
}
