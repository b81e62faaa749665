using ActorOrchestrator.DataMigration.Commands;
using ActorOrchestrator.DataMigration.Scheduling;
using ActorOrchestrator.DataMigration.ShardDdl;

namespace ActorOrchestrator.DataMigration.Operations;

/// <summary>The alerts about sources, tasks and locks. Pure.</summary>
internal static class TaskAlerts
{
    /// <param name="picture">The cluster.</param>
    /// <param name="tasks">Its tasks, which take time to compute.</param>
    public static WorkloadReport ReportOf(MigrationPicture picture, ImmutableArray<TaskView> tasks)
    {
        IEnumerable<Alert> sources =
            from source in picture.Sources
            where source.State is SourceState.Unbound
            select new Alert(Severity.Warning, Area.Source, source.Source.Id, source.Reason);
        bool isHeld = picture.View.Keys.Restore.IsHeld(picture.View.Snapshot);
        return new WorkloadReport([.. sources, .. tasks.SelectMany(task => Of(task, picture.Now)), .. OfLocks(picture)])
        {
            Held = isHeld ? [.. tasks.Select(task => $"task {task.Name}")] : [],
        };
    }

    public static IEnumerable<Alert> Of(TaskView task, DateTimeOffset now)
    {
        // A thousand shards can wait for one lock, so the one that has waited longest stands for all.
        SubtaskView[] troubled = [.. task.Subtasks.Where(subtask => subtask is { Alert: not null, IsHeld: false })];
        IEnumerable<SubtaskView> waiting =
            troubled.Where(subtask => subtask.Health is HealthState.Waiting).OrderBy(subtask => subtask.Since).Take(1);
        foreach (SubtaskView subtask in troubled.Where(one => one.Health is not HealthState.Waiting).Concat(waiting))
        {
            yield return Alert.Of(subtask.Health, Area.Task, task.Name, subtask.Alert!) with
            {
                Code = subtask.Code is "" ? null : subtask.Code,
                Since = subtask.Since,
            };
        }

        if (task.Difference is { } difference)
        {
            yield return new Alert(Severity.Error, Area.Task, task.Name, difference)
            {
                Code = "AO-MST-4320",
                Since = DateTimeOffset.FromUnixTimeMilliseconds(task.Verified!.EndedAt),
            };
        }

        SubtaskView? late = task.Subtasks.Where(subtask => subtask.NeededBinlog?.IsAtRisk(now) is true)
            .MinBy(subtask => subtask.NeededBinlog!.ExpiresAt);
        if (late is { NeededBinlog.ExpiresAt: var expiry })
        {
            yield return new Alert(
                Severity.Warning, Area.Task, task.Name,
                $"On {late.Config.Source}: the source may purge the binlog that this task still needs "
                + $"{TimeLeft.Until(expiry, now)}. Let the task catch up, or raise the source's binlog retention.")
            {
                Code = "AO-MST-4321",
                Deadline = expiry,
            };
        }
    }

    private static IEnumerable<Alert> OfLocks(MigrationPicture picture)
    {
        foreach (IGrouping<string, LockView> rows in picture.Locks.GroupBy(row => $"{row.Id}", StringComparer.Ordinal))
        {
            LockView worst = rows.FirstOrDefault(row => row.HasConflict) ?? rows.First();
            if (worst.IsStuck || worst.HasConflict)
            {
                Severity severity = worst.IsStuck ? Severity.Error : Severity.Warning;
                yield return new Alert(severity, Area.Lock, rows.Key, rows.First().Reason) { Since = worst.Since };
            }
        }
    }
}
