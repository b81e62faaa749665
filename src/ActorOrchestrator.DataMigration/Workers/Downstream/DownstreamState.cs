using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Workers.Downstream.Rows;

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

    /// <summary>Updates and deletes of the last batch that found no row. It is not stored.</summary>
    public long UnmatchedRows { get; init; }

    public Checkpoint CheckpointOf(string task, string source) =>
        Checkpoints.GetValueOrDefault(IdOf(task, source)) ?? Checkpoint.None;

    /// <summary>The state after a batch. The same batch on the same state always gives the same.</summary>
    /// <param name="batch">The changes.</param>
    /// <param name="scratch">For rows that do not fit into memory; null keeps all of them there.</param>
    /// <exception cref="RunnerException">It is refused as a whole: AO-WRK-4216, 4218, 4231, 4232 or 4234.</exception>
    public DownstreamState Apply(DownstreamBatch batch, ScratchSpace? scratch = null)
    {
        Checkpoint last = CheckpointOf(batch.Task, batch.Source);
        last.Admit(batch);
        var editor = new DownstreamEditor(this, batch, scratch);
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

    private static string IdOf(string task, string source) => $"{new ShardId(task, source)}";
}
