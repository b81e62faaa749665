namespace ActorOrchestrator.DataMigration;

/// <content>Tasks.</content>
public abstract partial record MigrationCommand
{
    /// <summary>Starts a task on its sources. Sources that have a subtask already keep it.</summary>
    /// <param name="Config">The task's configuration.</param>
    /// <param name="RemoveMeta">Whether to start from scratch, discarding the checkpoints of earlier runs.</param>
    public sealed record StartTask(TaskConfig Config, bool RemoveMeta = false) : MigrationCommand
    {
        /// <summary>Only these sources; none means all.</summary>
        public ImmutableArray<string> Sources { get => field.IsDefault ? [] : field; init; }

        // No source is removed or moved while it gets a subtask.
        internal override ImmutableArray<string> Resources =>
            [$"task:{Config.Name}", .. Config.Instances.Select(instance => $"source:{instance.SourceId}")];
    }

    /// <summary>Replaces the configuration of a task that is paused.</summary>
    /// <param name="Config">The task's configuration.</param>
    public sealed record UpdateTask(TaskConfig Config) : MigrationCommand
    {
        /// <summary>Only these sources; none means all.</summary>
        public ImmutableArray<string> Sources { get => field.IsDefault ? [] : field; init; }

        internal override ImmutableArray<string> Resources => [$"task:{Config.Name}"];
    }

    /// <summary>Stops a task, and removes everything that belongs to it except its data.</summary>
    /// <param name="Task">Its name.</param>
    public sealed record StopTask(string Task) : MigrationCommand
    {
        /// <summary>Only these sources; none means all.</summary>
        public ImmutableArray<string> Sources { get => field.IsDefault ? [] : field; init; }

        internal override ImmutableArray<string> Resources => [$"task:{Task}"];
    }

    /// <summary>Pauses or resumes a task.</summary>
    /// <param name="Task">Its name.</param>
    /// <param name="Stage">Running, paused or stopped.</param>
    public sealed record SetTaskStage(string Task, Stage Stage) : MigrationCommand
    {
        /// <summary>Only these sources; none means all.</summary>
        public ImmutableArray<string> Sources { get => field.IsDefault ? [] : field; init; }

        internal override ImmutableArray<string> Resources => [$"task:{Task}"];
    }

    /// <summary>Forgets which workers hold the dump files of a task.</summary>
    /// <param name="Task">Its name.</param>
    public sealed record RemoveLoadTasks(string Task) : MigrationCommand
    {
        internal override ImmutableArray<string> Resources => [$"task:{Task}"];
    }

    /// <summary>Replaces or skips a statement that blocks a subtask.</summary>
    /// <param name="Task">Its name.</param>
    /// <param name="Source">The source.</param>
    /// <param name="Position">Where the statement is, as the error shows it.</param>
    /// <param name="Statement">The replacement statement; empty to skip it.</param>
    /// <param name="Revert">Whether to undo an earlier replacement instead.</param>
    public sealed record ReplaceStatement(
        string Task, string Source, string Position, string Statement = "", bool Revert = false) : MigrationCommand
    {
        internal override ImmutableArray<string> Resources => [$"task:{Task}"];
    }

    /// <summary>
    /// Overrides the schema that a task tracks for a source table. It takes effect when the subtask resumes; the
    /// downstream table is not changed.
    /// </summary>
    /// <param name="Task">Its name. Its subtask on the source has to be paused.</param>
    /// <param name="Source">The source.</param>
    /// <param name="Table">The table on the source.</param>
    /// <param name="Statement">Its CREATE TABLE statement, 65,536 characters at most.</param>
    /// <param name="Sync">Whether the table's lock also accepts the schema as is; only in optimistic mode.</param>
    public sealed record SetSchema(
        string Task, string Source, TableName Table, string Statement, bool Sync = false) : MigrationCommand
    {
        internal override ImmutableArray<string> Resources => [$"task:{Task}"];
    }

    /// <summary>Empties the targets of upstream tables, and copies them again. It is not public, because only a caller
    /// that reaches the servers can tell whose rows those targets have.</summary>
    /// <param name="Task">Its name.</param>
    /// <param name="Source">The source.</param>
    /// <param name="Tables">By their names there.</param>
    internal sealed record CopyTables(string Task, string Source, ImmutableArray<TableName> Tables) : MigrationCommand
    {
        /// <inheritdoc cref="Keys.CopyOrderRecord.Targets"/>
        public ImmutableArray<TableName> Targets { get => field.IsDefault ? [] : field; init; }

        internal override ImmutableArray<string> Resources => [$"task:{Task}"];
    }
}
