using ActorOrchestrator.DataMigration.Commands;

namespace ActorOrchestrator.DataMigration;

/// <summary>The status of a migration task, as its workers last reported it. They report about once a second.
/// </summary>
public sealed class MigrationTaskStatus
{
    internal MigrationTaskStatus(TaskView task)
    {
        Name = task.Name;
        Stage = TaskView.StageOf(task.Subtasks);
        Health = MigrationSubtaskStatus.HealthOf(task.Health);
        Subtasks = [.. task.Subtasks.Select(subtask => new MigrationSubtaskStatus(subtask))];

        // The largest of the known lags could hide a source that is far behind.
        Lag = Subtasks.All(subtask => subtask.Lag is not null) ? Subtasks.Max(subtask => subtask.Lag) : null;
        MigrationSubtaskStatus? failed =
            Subtasks.Where(subtask => subtask.Error is not null).MinBy(subtask => subtask.Health);
        ErrorCode = failed?.ErrorCode;
        Error = failed?.Error;
    }

    /// <summary>The name of the task.</summary>
    public string Name { get; }

    /// <summary>The stage of the task as a whole. It is paused if any subtask is, by a command or by an error.
    /// </summary>
    public Stage Stage { get; }

    /// <summary>The health of its worst subtask.</summary>
    public TaskHealth Health { get; }

    /// <summary>The largest lag of its subtasks; null if any of them is unknown.</summary>
    public TimeSpan? Lag { get; }

    /// <summary>The error code of its worst subtask; null if there is none.</summary>
    public string? ErrorCode { get; }

    /// <summary>The error of its worst subtask; null if there is none.</summary>
    public string? Error { get; }

    /// <summary>The status on each source.</summary>
    public ImmutableArray<MigrationSubtaskStatus> Subtasks { get; }
}

/// <summary>The status of a migration task on one source.</summary>
public sealed class MigrationSubtaskStatus
{
    internal MigrationSubtaskStatus(SubtaskView subtask)
    {
        Source = subtask.Config.Source;
        Worker = subtask.Worker is "" ? null : subtask.Worker;
        Stage = subtask.Stage;
        Health = HealthOf(subtask.Health);
        IsLoaded = TaskGoals.IsLoaded(subtask);
        Position = subtask.LogPosition;
        Rows = subtask.Rows;
        Lag = subtask.Delay;
        ErrorCode = subtask.Code is "" ? null : subtask.Code;
        if (Health is TaskHealth.Failed or TaskHealth.Retrying or TaskHealth.NoWorker)
        {
            Error = subtask.Code is "" ? subtask.Alert : subtask.Reason;
        }
    }

    /// <summary>The id of the source.</summary>
    public string Source { get; }

    /// <summary>The worker that the source is assigned to; null for none.</summary>
    public string? Worker { get; }

    /// <summary>The stage that the worker reports.</summary>
    public Stage Stage { get; }

    /// <summary>Whether it makes progress, and if not, whether it will recover by itself.</summary>
    public TaskHealth Health { get; }

    /// <summary>Whether the full copy is in the target, or the task makes none.</summary>
    public bool IsLoaded { get; }

    /// <summary>The position in the source's binlog; null during the full copy.</summary>
    public LogPosition? Position { get; }

    /// <summary>The rows written to the target so far.</summary>
    public long Rows { get; }

    /// <summary>The age of the last applied change; zero when caught up, and null if unknown.</summary>
    public TimeSpan? Lag { get; }

    /// <summary>The code of <see cref="Error"/>, such as AO-TGT-4701; null if it has none.</summary>
    public string? ErrorCode { get; }

    /// <summary>Why it has failed, is retrying or has no worker; otherwise null.</summary>
    public string? Error { get; }

    internal static TaskHealth HealthOf(HealthState health) => health switch
    {
        HealthState.Failed => TaskHealth.Failed,
        HealthState.NoWorker => TaskHealth.NoWorker,
        HealthState.Retrying => TaskHealth.Retrying,
        HealthState.Paused => TaskHealth.Paused,
        HealthState.Waiting => TaskHealth.Waiting,
        HealthState.Normal => TaskHealth.Normal,
        HealthState.Finished => TaskHealth.Finished,
        _ => throw new ArgumentOutOfRangeException(nameof(health), health, "Unknown health state."),
    };
}

/// <summary>The health of a migration task or subtask, from worst to best.</summary>
public enum TaskHealth
{
    /// <summary>An error has stopped it until an operator acts.</summary>
    Failed,

    /// <summary>It should run, but no online worker has it.</summary>
    NoWorker,

    /// <summary>It has a transient error, and is retried.</summary>
    Retrying,

    /// <summary>An operator has paused it, or disabled its source.</summary>
    Paused,

    /// <summary>It is starting, moving to another worker, or waiting for a DDL lock.</summary>
    Waiting,

    /// <summary>It is running.</summary>
    Normal,

    /// <summary>It has nothing left to do.</summary>
    Finished,
}
