namespace ActorOrchestrator.DataMigration.Keys;

/// <summary>How far a subtask was at a recent report. It outlives the worker's session, and is only shown: a runner
/// continues from the checkpoint in its target.</summary>
/// <param name="Made">As <see cref="ReportRecord.Made"/>.</param>
/// <param name="Unit">Its phase: dump, load or sync.</param>
/// <param name="Position">Where in the source's log.</param>
/// <param name="Events">Events read since the beginning.</param>
/// <param name="Rows">Rows written since the beginning.</param>
/// <param name="IsFinished">Whether it had nothing left to do.</param>
internal sealed record ProgressRecord(long Made, string Unit, string Position, long Events, long Rows, bool IsFinished)
    : Stored
{
    /// <summary>Of a subtask that was paused, because a worker that starts later does not connect to the source.
    /// </summary>
    public NeededBinlog? NeededBinlog { get; init; }
}
