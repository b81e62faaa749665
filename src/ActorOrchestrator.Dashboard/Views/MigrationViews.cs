using ActorOrchestrator.ChangeCapture;
using ActorOrchestrator.ChangeCapture.Operations;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Commands;
using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Master;
using ActorOrchestrator.DataMigration.Operations;
using ActorOrchestrator.DataMigration.Scheduling;
using ActorOrchestrator.DataMigration.Scheduling.Placing;

namespace ActorOrchestrator.Dashboard.Views;

/// <summary>What the control planes know, as the API says it: without passwords.</summary>
internal static class MigrationViews
{
    private const int MaxErrors = 100;

    /// <param name="picture">The cluster now.</param>
    /// <param name="before">The look before, for the times of locks' steps; null for none.</param>
    public static MigrationLook Of(MigrationPicture picture, MigrationLook? before)
    {
        ImmutableArray<TaskView> tasks = picture.Tasks;
        return new MigrationLook(
            picture, [.. picture.Sources.Select(Of)], [.. tasks.Select(Of)], LockViews.Of(picture, before?.Locks),
            TaskAlerts.ReportOf(picture, tasks));
    }

    public static WorkerInfo Of(WorkerView worker) => new(
        worker.Name, worker.Stage, [.. worker.Sources.Select(source => source.Id)], worker.Used, worker.Capacity,
        worker.Plan.Cordon, worker.Plan.Drain, Some(worker.Relay));

    public static PlacementInfo Of(PlacementCandidate place) =>
        new(place.Worker, place.Exclusion is "", Some(place.Exclusion) ?? $"{place.Score}");

    public static OperationInfo Of(OperationView one) => new(
        one.Id, one.Kind, one.State, one.Step, one.Resources, one.Started, one.Ended, one.Notes, Some(one.Code),
        Some(one.Result));

    public static JournalEntry Of(JournalView entry) =>
        new(entry.Id, entry.At, entry.Term, entry.Subject, entry.Cause, entry.Explain);

    public static ChangefeedInfo Of(FeedView feed) => new(
        feed.Name, feed.State, feed.Since, feed.Code, feed.Reason, feed.NextTry, feed.Capture, feed.Delay, feed.Changes,
        feed.ChangesPerSecond, feed.Position, FormattableString.Invariant($"{feed.CheckpointTs}"),
        FormattableString.Invariant($"{feed.ResolvedTs}"), feed.Snapshot, feed.Notes, feed.Host)
    {
        Health = FeedAlerts.HealthOf(feed),
    };

    public static TaskDetail DetailOf(MigrationPicture picture, TaskView task) => new(
        TaskFileWriter.Write(task.Record.Config).ToJsonString(),
        [
            .. JournalView.Of(picture.View.Keys, picture.View.Snapshot)
                .Where(entry => entry.Component is FailureJournal.Name
                    && entry.Subject.Equals($"task:{task.Name}", StringComparison.Ordinal))
                .TakeLast(MaxErrors).Select(Of),
        ]);

    /// <summary>The store has empty texts where the API has null.</summary>
    public static string? Some(string text) => text is "" ? null : text;

    private static SourceInfo Of(SourceStatus one) => new(
        one.Source.Id, one.Source.Config.Flavor,
        one.Source.Config.From.Server?.Address ?? one.Source.Config.From.Directory, one.State, Some(one.Reason),
        one.Source.Bound?.Worker.Name, one.Tasks, one.Relay, one.LastMove is { } move ? Of(move) : null);

    public static TaskInfo Of(TaskView task) => new(
        task.Name, task.Record.State, task.Summary, task.HasError, task.Record.Config.TaskMode,
        task.Record.Config.ShardMode,
        task.Record.Config.TargetDatabase.Server?.Address ?? task.Record.Config.TargetDatabase.Directory,
        [.. task.Subtasks.Select(Of)], task.Health, task.Subtasks.Length,
        task.Subtasks.Any(one => one.Percent is not null) ? task.Subtasks.Average(one => one.Percent ?? 0) : null,
        task.Subtasks.Max(one => one.Delay), task.Subtasks.Sum(one => one.Rows),
        task.Subtasks.Sum(one => one.Figures.RowsPerSecond), task.Verified is { } last ? Of(last) : null)
    {
        CanPause = task.Subtasks.Any(one => one.Stage is Stage.Running || one.Health is HealthState.NoWorker),
        CanResume = task.Subtasks.Any(one => one is { Stage: Stage.Paused, Health: not HealthState.NoWorker }),
    };

    private static VerifyInfo Of(VerifyResult result) => new(
        result.Verdict, DateTimeOffset.FromUnixTimeMilliseconds(result.EndedAt), result.Rows, result.Tables,
        result.IsWhole, [.. result.Differing.Select(table => $"{table}")],
        [.. result.Findings.Where(one => one.Verdict is Verdict.Incomplete).Select(one => $"{one.Table}")]);

    private static SubtaskInfo Of(SubtaskView one) => new(
        one.Config.Task, one.Config.Source, Some(one.Worker), one.Stage, Some(one.Unit), Some(one.Position),
        one.Percent, one.Delay, one.Rows, one.Figures.RowsPerSecond, Some(one.Code), Some(one.Reason),
        Some(one.WaitsFor), one.Warnings, one.Health, one.Since, one.NextTry);
}
