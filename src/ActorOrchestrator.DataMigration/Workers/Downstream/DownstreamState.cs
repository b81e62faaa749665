using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.DataMigration.Workers.Downstream;

/// <summary>Tables and checkpoints of a downstream at one moment. Immutable.</summary>
internal sealed record DownstreamState
{
    public static DownstreamState Empty { get; } = new();

    public ImmutableSortedDictionary<TableName, DownstreamTable> Tables { get; init; } =
        ImmutableSortedDictionary<TableName, DownstreamTable>.Empty;

    /// <summary>DDLs of all tables, deleted ones too, oldest first; the newest 10,000.</summary>
    public ImmutableArray<ExecutedDdl> History { get; init; } = [];

    /// <summary>How far each subtask is, by the text of its id.</summary>
    public ImmutableSortedDictionary<string, Checkpoint> Checkpoints { get; init; } =
        ImmutableSortedDictionary.Create<string, Checkpoint>(StringComparer.Ordinal);

    public Checkpoint CheckpointOf(string task, string source) =>
        Checkpoints.GetValueOrDefault(IdOf(task, source)) ?? Checkpoint.None;

    /// <summary>The state after a batch. The same batch on the same state always gives the same.</summary>
    /// <exception cref="RunnerException">It is refused as a whole: AO-WRK-4216, 4218, 4231, 4232 or 4234.</exception>
    public DownstreamState Apply(DownstreamBatch batch)
    {
        Checkpoint last = CheckpointOf(batch.Task, batch.Source);
        if (batch.Epoch < last.Epoch)
        {
            throw new RunnerException(
                "AO-WRK-4231",
                $"Task {batch.Task} of source {batch.Source} is now served under epoch {last.Epoch}, but this worker "
                + $"has {batch.Epoch}. Nothing was written, and there is nothing to do.");
        }

        if (batch.Follows != last.Number)
        {
            throw new RunnerException(
                "AO-WRK-4232",
                $"The batch follows checkpoint {batch.Follows} of task {batch.Task} on source {batch.Source}, but the "
                + $"latest is {last.Number}. Nothing was written; rereading the checkpoint and retrying.",
                isPassing: true);
        }

        var editor = new DownstreamEditor(this, batch);
        foreach (DdlChange ddl in batch.Ddls)
        {
            editor.Execute(ddl);
        }

        foreach (RowChange row in batch.Rows)
        {
            editor.Write(row);
        }

        return editor.Finish() with
        {
            Checkpoints = Checkpoints.SetItem(IdOf(batch.Task, batch.Source), last.After(batch)),
        };
    }

    /// <summary>Without the checkpoint of a subtask: it begins anew.</summary>
    private static string IdOf(string task, string source) => $"{new ShardId(task, source)}";
}
