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

    /// <summary>Whether it does not move data although it should, or is known to have wrong rows: the exit code of a
    /// look at it.</summary>
    public bool IsUnhealthy => IsHalted || Verified is { Verdict: Verdict.Differs };

    /// <summary>What is stored of its comparisons; null for nothing.</summary>
    public VerifyRecord? Verification { get; init; }

    /// <summary>The last comparison that has ended; null for none.</summary>
    public VerifyResult? Verified => Verification?.Last;

    /// <summary>What that has found, and what to do; null unless tables differ.</summary>
    public string? Difference => Verified?.Differing.ToArray() is [var first, .. var more]
        ? $"The target differs from the source in {first}{(more is [] ? "" : $" and {more.Length} more")}. Run "
            + $"`ao task verify {ShellWord.Of(Name)}"
            + (Verified.Findings.Any(one => one.HasWrongRows) ? " --repair`." : "`.")
        : null;

    /// <summary>Whether it runs, and has no error.</summary>
    public bool IsRunning => !HasError && !IsHalted && StageOf(Subtasks) is Stage.Running;

    /// <summary>By source.</summary>
    public ImmutableArray<SubtaskView> Subtasks { get; init; } = [];

    private bool IsHalted => Health is HealthState.Failed or HealthState.NoWorker or HealthState.Retrying;

    /// <summary>All tasks, by name.</summary>
    public static ImmutableArray<TaskView> Of(SchedulerView view, DateTimeOffset now)
    {
        ILookup<string, SubtaskView> subtasks = SubtaskView.Of(view, now)
            .ToLookup(subtask => subtask.Config.Task, StringComparer.Ordinal);
        return
        [
            .. from task in view.Snapshot.All(view.Keys.Tasks)
               let own = subtasks[task.Key].ToImmutableArray()
               let verification = view.Snapshot.ValueOf(view.Keys.Verifications, task.Key)
               select new TaskView(task.Key, task.Value, SummaryOf(own))
               {
                   Subtasks = own,
                   Verification = verification is null || verification.Made != MadeAt(view, own) ? null : verification,
               },
        ];
    }

    /// <summary>See <see cref="VerifyRecord.Made"/>.</summary>
    public static long MadeAt(SchedulerView view, ImmutableArray<SubtaskView> subtasks) => subtasks
        .Select(one => view.Keys.MadeAt(view.Snapshot, new SubtaskId(one.Config.Source, one.Config.Task)))
        .DefaultIfEmpty().Max();

    /// <summary>One word for all stages, or what is wrong.</summary>
    public static string SummaryOf(ImmutableArray<SubtaskView> subtasks) => subtasks switch
    {
        _ when subtasks.Any(HasFailed) => "Error – some error occurred in subtask",
        _ when subtasks.FirstOrDefault(subtask => subtask.IsStarved) is { HeldRelay: { } relay } =>
            $"Error – relay status is {relay}",
        _ when subtasks.Any(subtask => subtask.Health is HealthState.NoWorker) => "No worker",
        _ => $"{StageOf(subtasks)}",
    };

    public static Stage StageOf(ImmutableArray<SubtaskView> subtasks)
    {
        Stage[] stages = [.. subtasks.Select(subtask => subtask.Stage).Distinct()];
        return stages.Contains(Stage.Paused) ? Stage.Paused
            : stages is [Stage.New or Stage.Finished or Stage.Stopped] ? stages[0]
            : Stage.Running;
    }

    private static bool HasFailed(SubtaskView subtask) => subtask is { Stage: Stage.Paused, Code: not "" };
}
