namespace ActorOrchestrator.DataMigration.Connectors;

/// <summary>The progress of a subtask, as stored in its target.</summary>
/// <param name="Epoch">The highest epoch that has written; lower ones are refused.</param>
/// <param name="Number">The number of the last batch; the next batch refers to it.</param>
public sealed record Checkpoint(long Epoch, long Number)
{
    internal const string FencedCode = "AO-WRK-4231";
    internal const string OutdatedCode = "AO-WRK-4232";

    /// <summary>The checkpoint of a subtask that has never written.</summary>
    public static Checkpoint None { get; } = new(0, 0);

    /// <summary>What the subtask remembers, opaque to the target: one note, and one more for each table.</summary>
    public ImmutableSortedDictionary<string, string> Notes { get; init; } =
        ImmutableSortedDictionary.Create<string, string>(StringComparer.Ordinal);

    /// <summary>
    /// The highest position of a row that may have been written without its checkpoint; null for none. Rows up to that
    /// position are replayed in safe mode. The notes of the next batch remember it, so the target can then forget it.
    /// </summary>
    public LogPosition? SafeModeUntil { get; init; }

    /// <summary>Checks that a batch may follow this checkpoint.</summary>
    /// <exception cref="RunnerException">AO-WRK-4231 for an old epoch, AO-WRK-4232 for a wrong number.</exception>
    public void Admit(DownstreamBatch batch)
    {
        ArgumentNullException.ThrowIfNull(batch);
        if (batch.Epoch < Epoch)
        {
            throw new RunnerException(
                FencedCode,
                $"Task {batch.Task} of source {batch.Source} is now served under epoch {Epoch}, but this worker "
                + $"has {batch.Epoch}. Nothing was written. If the task does not continue on another worker, etcd was "
                + "restored or rebuilt with lower revisions: see `ao error AO-WRK-4231`.")
            {
                IsWorkerSpecific = true,
            };
        }

        if (batch.Follows != Number)
        {
            throw new RunnerException(
                OutdatedCode,
                $"The batch follows checkpoint {batch.Follows} of task {batch.Task} on source {batch.Source}, but the "
                + $"latest is {Number}. Nothing was written; rereading the checkpoint and retrying.",
                isPassing: true);
        }
    }

    /// <summary>The checkpoint to store together with a batch.</summary>
    public Checkpoint After(DownstreamBatch batch)
    {
        ArgumentNullException.ThrowIfNull(batch);
        ImmutableSortedDictionary<string, string> notes = Notes;
        foreach ((string name, string? value) in batch.Notes)
        {
            notes = value is null ? notes.Remove(name) : notes.SetItem(name, value);
        }

        return new Checkpoint(batch.Epoch, Number + 1) { Notes = notes };
    }
}
