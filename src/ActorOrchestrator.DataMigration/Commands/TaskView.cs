using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Scheduling;

namespace ActorOrchestrator.DataMigration.Commands;

/// <summary>A task as people see it.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Record">What its user has written.</param>
/// <param name="Summary">How it is as a whole.</param>
internal sealed record TaskView(string Name, TaskRecord Record, string Summary)
{
    /// <summary>Whether an error holds a subtask, also one that is being retried.</summary>
    public bool HasError => Subtasks.Any(subtask => HasFailed(subtask) || subtask.IsStarved);

    /// <summary>That of its worst subtask.</summary>
    public HealthState Health => Subtasks.IsEmpty ? HealthState.Waiting : Subtasks.Min(subtask => subtask.Health);

    /// <summary>Whether it does not move data although it should: the exit code of a look at it.</summary>
    public bool IsUnhealthy => Health is HealthState.Failed or HealthState.NoWorker or HealthState.Retrying;

    /// <summary>Whether it runs, and has no error.</summary>
    public bool IsRunning => !HasError && !IsUnhealthy && StageOf(Subtasks) is Stage.Running;

    /// <summary>By source.</summary>
    public ImmutableArray<SubtaskView> Subtasks { get; init; } = [];

    /// <summary>All tasks, by name.</summary>
    public static ImmutableArray<TaskView> Of(SchedulerView view, DateTimeOffset now)
    {
        ILookup<string, SubtaskView> subtasks = SubtaskView.Of(view, now)
            .ToLookup(subtask => subtask.Config.Task, StringComparer.Ordinal);
        return
        [
            .. from task in view.Snapshot.All(view.Keys.Tasks)
               let own = subtasks[task.Key].ToImmutableArray()
               select new TaskView(task.Key, task.Value, SummaryOf(own)) { Subtasks = own },
        ];
    }

    /// <summary>One word for all stages, or what is wrong.</summary>
    public static string SummaryOf(ImmutableArray<SubtaskView> subtasks) => subtasks switch
    {
        _ when subtasks.Any(HasFailed) => "Error – some error occurred in subtask",
        _ when subtasks.FirstOrDefault(subtask => subtask.IsStarved) is { HeldRelay: { } relay } =>
            $"Error – relay status is {relay}",
        _ when subtasks.Any(subtask => subtask.Health is HealthState.NoWorker) => "No worker",
        _ => $"{StageOf(subtasks)}",
    };

    private static Stage StageOf(ImmutableArray<SubtaskView> subtasks)
    {
        Stage[] stages = [.. subtasks.Select(subtask => subtask.Stage).Distinct()];
        return stages.Contains(Stage.Paused) ? Stage.Paused
            : stages is [Stage.New or Stage.Finished or Stage.Stopped] ? stages[0]
            : Stage.Running;
    }

    private static bool HasFailed(SubtaskView subtask) => subtask is { Stage: Stage.Paused, Code: not "" };
}
