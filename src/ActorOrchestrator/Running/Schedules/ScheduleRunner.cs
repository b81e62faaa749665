using System.Diagnostics;
using ActorOrchestrator.Api.Schedules;
using ActorOrchestrator.Deciding.Schedules;
using ActorOrchestrator.Running.Diagnostics;
using ActorOrchestrator.Running.Jobs;
using Microsoft.Extensions.DependencyInjection;

namespace ActorOrchestrator.Running.Schedules;

/// <summary>The method of a schedule's job. It does what <see cref="SchedulePlanner"/> says.</summary>
/// <remarks>
/// <para>An attempt has two saves. The first acknowledges the reminder or request, and records that the attempt has
/// begun, so the next owner repeats it whatever the policy for missed runs. The second commits the outcome, the run's
/// commands and the next reminder together. So no delivery stays open during a run, or becomes a dead letter.</para>
/// <para>The awaits keep their context, which holds a simulated run on the thread of its cluster.</para>
/// </remarks>
internal sealed class ScheduleRunner(
    IJob<object, ScheduleState> job, ScheduleDefinition schedule, ScheduleTelemetry telemetry)
{
    private const string ReminderName = "next";

    // Clocks of different machines differ by less.
    private static readonly TimeSpan MaxClockSkew = TimeSpan.FromMinutes(5);

    private readonly SchedulePlanner _planner = new(schedule, job.MemberId);
    private ScheduleRunRecord? _lastReported = job.Checkpoint?.History.FirstOrDefault();

    private DateTimeOffset Now => job.Time.GetUtcNow();

    public async Task FollowAsync()
    {
        ScheduleState state = Adopt();
        if (state.IsRunning)
        {
            // Reading the token also says that returning does not mean that the job has finished.
            job.Stopping.ThrowIfCancellationRequested();
            state = _planner.BeginDue(state, Now);
        }

        state = await CommitAndRunAsync(state, new JobChanges()).ConfigureAwait(true);
        while (!job.Stopping.IsCancellationRequested && await job.ReceiveAsync().ConfigureAwait(true) is { } delivery)
        {
            state = delivery is Delivery<ScheduleRunNow> request
                ? _planner.BeginManual(state, request.StoredAt, Now)
                : _planner.BeginDue(state, Now);
            state = await CommitAndRunAsync(state, new JobChanges().Acknowledge(delivery)).ConfigureAwait(true);
        }
    }

    private ScheduleState Adopt()
    {
        ScheduleState state = _planner.Adopt(job.Checkpoint, Now);
        if ((job.Checkpoint?.Expression, job.Checkpoint?.TimeZone) != (state.Expression, state.TimeZone))
        {
            telemetry.Changed(schedule.Name, state.Expression, state.TimeZone);
        }

        if (state.HandledUntil - Now > MaxClockSkew)
        {
            telemetry.AheadOfClock("AO-JOB-0342", schedule.Name, state.HandledUntil);
        }

        return state;
    }

    /// <summary>Saves a state, and runs its attempt if one has begun.</summary>
    private async Task<ScheduleState> CommitAndRunAsync(ScheduleState state, JobChanges changes)
    {
        await SaveAsync(state, changes).ConfigureAwait(true);
        if (!state.IsRunning)
        {
            return state;
        }

        OpenRun run = state.Run!;
        using Activity? span = telemetry.Started(schedule.Name, run.DueAt, run.Attempts);
        try
        {
            JobChanges commands = await AttemptAsync(run).ConfigureAwait(true);
            return await SaveAsync(_planner.End(state, error: null, Now), commands).ConfigureAwait(true);
        }
        catch (Exception fault) when (job.IsHeld)
        {
            span?.SetStatus(ActivityStatusCode.Error, fault.Message);
            telemetry.AttemptFailed("AO-JOB-0340", run.Attempts, schedule.Name, fault);
            ScheduleState failed = _planner.End(state, JobFailures.TextOf(fault), Now);
            return await SaveAsync(failed, new JobChanges()).ConfigureAwait(true);
        }
    }

    /// <returns>The commands that the attempt has enqueued.</returns>
    private async Task<JobChanges> AttemptAsync(OpenRun open)
    {
        TimeSpan limit = schedule.Options.Timeout ?? Timeout.InfiniteTimeSpan;
        using var timeout = new CancellationTokenSource(limit, job.Time);
        using var cancel = CancellationTokenSource.CreateLinkedTokenSource(job.Lost, timeout.Token);
        AsyncServiceScope? scope = job.Services.GetService<IServiceScopeFactory>()?.CreateAsyncScope();
        var commands = new JobChanges { ContinueOnRefusal = true };
        var run = new ScheduledRun(
            job, scope?.ServiceProvider ?? job.Services, (kind, id, command) => commands.Enqueue(kind, id, command))
        {
            DueAt = open.DueAt,
            IsManual = open.IsManual,
            Attempt = open.Attempts,
        };
        try
        {
            await schedule.Run(run, cancel.Token).ConfigureAwait(true);
            return commands;
        }
        catch (OperationCanceledException cause) when (timeout.IsCancellationRequested)
        {
            throw new TimeoutException($"The attempt has not ended within its Timeout of {limit}.", cause);
        }
        finally
        {
            run.End();
            if (scope is { } created)
            {
                await created.DisposeAsync().ConfigureAwait(true);
            }
        }
    }

    private async Task<ScheduleState> SaveAsync(ScheduleState state, JobChanges changes)
    {
        changes = state.IsRunning ? changes : changes.Schedule(ReminderName, new ScheduleDue(), state.WakeAt);
        await job.SaveAsync(state, changes).ConfigureAwait(true);
        IEnumerable<ScheduleRunRecord> added = state.History.TakeWhile(run => !ReferenceEquals(run, _lastReported));
        foreach (ScheduleRunRecord run in added.Reverse())
        {
            telemetry.Recorded(schedule.Name, run);
        }

        _lastReported = state.History.FirstOrDefault();
        return state;
    }
}
