using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.DataMigration.Commands;

/// <summary>Decides whether a task has reached a goal, and whether it still can. Pure.</summary>
internal static class TaskGoals
{
    public const string PausedCode = "AO-MST-4331";

    /// <summary>Whether its full copy is in the target, or it makes none.</summary>
    public static bool IsLoaded(SubtaskView subtask) => subtask is { Unit: "sync" } or { Stage: Stage.Finished };

    /// <summary>Whether it follows the log, and reports that its source delivers no changes.</summary>
    public static bool WaitsForSource(SubtaskView subtask) =>
        subtask is { Stage: Stage.Running, Unit: "sync", Health: HealthState.Waiting, WaitsFor: "", Parked: [] };

    /// <summary>Why a subtask makes no progress now, such as <c>is paused</c>; null if it does.</summary>
    public static string? HaltOf(SubtaskView subtask) => subtask switch
    {
        { Health: HealthState.Failed } => $"has failed with {subtask.Code}",
        { Health: HealthState.Paused } => "is paused",
        { Health: HealthState.NoWorker } => "has no worker",
        _ when subtask.WaitsFor is not "" || !subtask.Parked.IsEmpty => "is waiting for a lock",
        _ => null,
    };

    /// <summary>What is still missing, as a sentence; null if the goal is reached.</summary>
    /// <exception cref="MigrationException">The task cannot get there until an operator acts.</exception>
    public static string? Missing(TaskView task, TaskGoal goal)
    {
        // A task with many sources gets its subtasks in several transactions.
        if (task.Subtasks.IsEmpty || task.Record.State is TaskState.Adding)
        {
            return $"Task {task.Name} is being started.";
        }

        if (task.Subtasks.FirstOrDefault(subtask => !HasReached(subtask, goal)) is not { } slow)
        {
            return null;
        }

        ThrowIfStuck(task, allowPaused: goal is TaskGoal.Paused);
        string activity = goal switch
        {
            TaskGoal.Paused => "has not paused yet",
            _ when !IsLoaded(slow) => "is making its full copy",
            TaskGoal.CaughtUp => "has not caught up yet",
            _ => "has not finished yet",
        };
        return $"On {slow.Config.Source} the task {HaltOf(slow) ?? activity}.";
    }

    /// <exception cref="MigrationException">A subtask does not continue until an operator acts.</exception>
    public static void ThrowIfStuck(TaskView task, bool allowPaused = false)
    {
        SubtaskView? stuck = task.Subtasks.FirstOrDefault(
            subtask => subtask.Health is HealthState.Failed || (!allowPaused && StaysPaused(subtask)));
        if (stuck is null)
        {
            return;
        }

        if (stuck.Code is not "")
        {
            throw new MigrationException(stuck.Code, stuck.Reason, [$"On source {stuck.Config.Source}."])
            {
                Kind = MigrationFailure.TaskFailed,
            };
        }

        throw new MigrationException(PausedCode, stuck.Alert ?? $"Task {task.Name} is paused on {stuck.Config.Source}.")
        {
            Kind = MigrationFailure.TaskPaused,
            TaskName = task.Name,
        };
    }

    // Right after a resume, the worker's report still says "paused".
    private static bool StaysPaused(SubtaskView subtask) =>
        subtask.Health is HealthState.Paused && subtask is not { Wanted: Stage.Running, Worker: not "" };

    private static bool HasReached(SubtaskView subtask, TaskGoal goal) => goal switch
    {
        _ when subtask.Stage is Stage.Finished => true,
        TaskGoal.Loaded => IsLoaded(subtask),

        // Event logs report bytes instead of the flag.
        TaskGoal.CaughtUp => subtask is { Unit: "sync", Health: HealthState.Normal }
            && (subtask.Figures.IsCaughtUp ?? subtask.Percent >= 100),
        TaskGoal.Paused => subtask.Health is HealthState.Paused,
        _ => false,
    };
}
