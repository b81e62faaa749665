using ActorOrchestrator.DataMigration.Commands;
using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.MySql.Target.Rows;
using ActorOrchestrator.DataMigration.Workers.Running;

namespace ActorOrchestrator.DataMigration.MySql.Verifying;

/// <summary>Gets a task that damaged rows have stopped to the end of its binlogs, where rows can be compared and
/// repaired (decision 0047).</summary>
internal sealed class StoppedTaskRepair(
    MigrationClient client, ConnectedTask task, IProgress<MigrationProgress>? progress)
{
    /// <summary>After this time, an unchanged failure is taken to have happened again.</summary>
    private static readonly TimeSpan ResumeTimeout = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(200);

    private readonly RepairPermits _permits = new(task.Servers, task.Progress, task.WhyShared);
    private bool _isOpen;

    private string Name => ShellWord.Of(task.View.Name);

    public static bool IsStoppedByDamage(SubtaskView subtask) =>
        subtask.Stage is Stage.Paused && RowErrors.IsDamage(subtask.Code);

    /// <summary>A trigger or a validator stops a task for rows that only a repair corrects. At any gap that a repair
    /// does not close, the resumed task stops again.</summary>
    public static bool Resumes(SubtaskView subtask) =>
        IsStoppedByDamage(subtask) || subtask is { Stage: Stage.Paused, Code: TaskGaps.Code };

    /// <inheritdoc cref="RepairPermits.SkipsConflicts"/>
    public bool SkipsConflicts(TableName table) => _permits.SkipsConflicts(table);

    /// <summary>Does nothing unless damage or a gap has stopped the task, or an earlier repair has not finished.
    /// </summary>
    /// <param name="chosen">The target tables to repair; empty for all.</param>
    /// <param name="stop">Cancels the repair.</param>
    public async Task BeginAsync(IReadOnlyList<TableName> chosen, CancellationToken stop)
    {
        SubtaskView[] stopped = [.. task.View.Subtasks.Where(Resumes)];
        if (!task.View.Subtasks.All(TaskGoals.IsLoaded)
            || (stopped is [] && (await _permits.SkippedAsync(stop).ConfigureAwait(false)).Count is 0))
        {
            return;
        }

        if (stopped.Any(subtask => subtask.Wanted is not Stage.Running))
        {
            Report($"The task is paused, and must run for a repair. Run `ao task resume {Name}`, then repair again.");
            return;
        }

        // Skipped changes invalidate what an interrupted run has found.
        await task.StoreAsync(task.Record with { Unfinished = null }, stop).ConfigureAwait(false);
        await _permits.OpenAsync(chosen, stop).ConfigureAwait(false);
        _isOpen = true;
        if (stopped is not [])
        {
            Report("Resuming the task. During the repair, it skips the changes that the target rejects.");
            await ResumeAsync(stopped, stop).ConfigureAwait(false);
        }

        await CatchUpAsync(stop).ConfigureAwait(false);
        await _permits.BeginComparisonAsync(stop).ConfigureAwait(false);
    }

    /// <returns>The job's result, with the tables that had to be repaired again.</returns>
    public async Task<VerifyResult> EndAsync(VerifyJob job, VerifyResult result, CancellationToken stop)
    {
        if (!_isOpen)
        {
            return result;
        }

        TableName[] unrepaired = await _permits.CloseAsync(job.Tables, RepairAgainAsync, stop).ConfigureAwait(false);
        SubtaskView[] subtasks = await ReadAsync(stop).ConfigureAwait(false);
        if (subtasks.Any(IsStoppedByDamage))
        {
            Report("The task has stopped again. It skips no change that this run cannot repair: in tables that were "
                + "not named, that have row filters or other tasks' rows, or that cascade to such tables.");
        }

        // A DDL in the backlog meets the damaged rows before they can be compared.
        foreach (SubtaskView failed in subtasks.Where(
            one => one is { Stage: Stage.Paused, Code: not "" } && !IsStoppedByDamage(one)))
        {
            Report($"The repair is incomplete, because the task has failed with {failed.Code}: {failed.Reason}");
            Report($"If the target's rows reject a DDL, run `ao task copy {Name} TABLE --wait`. Then repair again.");
        }

        // If two source rows really collide, later changes of one would be applied to the other.
        SubtaskView[] running = [.. subtasks.Where(one => one.Stage is not Stage.Paused)];
        if (unrepaired is not [] && result.Verdict is not Verdict.Equal && running is not [])
        {
            await SetStageAsync(Stage.Paused, running, stop).ConfigureAwait(false);
            Report($"The task is paused, because the skipped changes of {AddedTables.List(unrepaired)} are not "
                + $"repaired. Remove the cause, run `ao task resume {Name}`, and repair all tables again.");
        }

        return result;

        async Task<TableResult> RepairAgainAsync(TableName name)
        {
            TableResult table = await job.AgainAsync(name, stop).ConfigureAwait(false);
            result = result.Replace(table);
            return table;
        }
    }

    /// <summary>Workers report the old failure until they have seen the command.</summary>
    private async Task ResumeAsync(SubtaskView[] stopped, CancellationToken stop)
    {
        bool HasOldFailure(SubtaskView now) => now is { Stage: Stage.Paused, Code: "" }
            ? now.Wanted is Stage.Running
            : stopped.Any(old => (old.Since, old.Reason) == (now.Since, now.Reason));

        await SetStageAsync(Stage.Running, stopped, stop).ConfigureAwait(false);
        long began = task.Time.GetTimestamp();
        while (task.Time.GetElapsedTime(began) < ResumeTimeout
            && (await ReadAsync(stop).ConfigureAwait(false)).Any(HasOldFailure))
        {
            await Task.Delay(PollInterval, task.Time, stop).ConfigureAwait(false);
        }
    }

    /// <summary>A backlog can take hours, so the wait lasts for as long as the delay shrinks. If the task does not
    /// catch up, the comparison reports why.</summary>
    private async Task CatchUpAsync(CancellationToken stop)
    {
        TimeSpan? previousDelay = TimeSpan.MaxValue;
        while (await task.Progress.WaitAgainAsync(stop).ConfigureAwait(false) is not null)
        {
            SubtaskView[] subtasks = await ReadAsync(stop).ConfigureAwait(false);
            TimeSpan? delay = subtasks.Max(one => one.Delay);
            if (delay is null || delay >= previousDelay || subtasks.Any(one => TaskGoals.HaltOf(one) is not null))
            {
                return;
            }

            previousDelay = delay;
            Report("Waiting for the task to catch up.");
        }
    }

    private async Task SetStageAsync(Stage stage, SubtaskView[] subtasks, CancellationToken stop)
    {
        var command = new MigrationCommand.SetTaskStage(task.View.Name, stage)
        {
            Sources = [.. subtasks.Select(one => one.Config.Source)],
        };
        if (await client.AskAsync(command, null, stop).ConfigureAwait(false) is MigrationReply.Refused refused)
        {
            throw new MigrationException(refused.Code, refused.Message, refused.Details);
        }
    }

    private async Task<SubtaskView[]> ReadAsync(CancellationToken stop) =>
        [.. (await client.ReadAsync(stop).ConfigureAwait(false)).RequireTask(task.View.Name).Subtasks];

    private void Report(string message) => progress?.Report(new MigrationProgress(message));
}
