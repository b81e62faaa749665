namespace ActorOrchestrator.DataMigration;

/// <summary>What <see cref="MigrationClient.WaitAsync"/> waits for, on every source of a task.</summary>
public enum TaskGoal
{
    /// <summary>The full copy is in the target, or the task makes none.</summary>
    Loaded,

    /// <summary>The workers report that they have applied all that they have read. A report can be a second old, so
    /// it may not cover a write that was just made.</summary>
    CaughtUp,

    /// <summary>The task is paused, or has finished.</summary>
    Paused,

    /// <summary>The task has finished. A task that replicates the binlog never does.</summary>
    Finished,
}
