using System.Diagnostics;
using System.Text.Json;
using ActorOrchestrator.Activations;
using ActorOrchestrator.Context;
using ActorOrchestrator.Context.Options;
using ActorOrchestrator.Context.Telemetry;
using ActorOrchestrator.Jobs;
using ActorOrchestrator.Keys;
using Microsoft.Extensions.DependencyInjection;

namespace ActorOrchestrator.Schedules;

/// <summary>The method of a schedule's job. It does what <see cref="SchedulePlanner"/> says.</summary>
/// <remarks>
/// <para>An attempt has two saves. The first acknowledges the reminder or request, and records that the attempt has
/// begun, so the next owner repeats it whatever the policy for missed runs. The second commits the outcome, the run's
/// commands and the next reminder together. So no delivery stays open during a run, or becomes a dead letter.</para>
/// <para>The awaits keep their context, which holds a simulated run on the thread of its cluster.</para>
/// </remarks>
/// <param name="job">Of the schedule.</param>
/// <param name="schedule">As this process has it.</param>
/// <param name="setting">Of the orchestrator.</param>
/// <param name="stopTimeout">How long an attempt may continue after the job was asked to stop.</param>
internal sealed class ScheduleRunner(
    IJob<object, ScheduleState> job, ScheduleDefinition schedule, OrchestratorSetting setting, TimeSpan stopTimeout)
{
    private const string ReminderName = "next";
    private const int MaxStackTraceLength = 3_000;

    // Clocks of different machines differ by less.
    private static readonly TimeSpan MaxClockSkew = TimeSpan.FromMinutes(5);

    private readonly SchedulePlanner _planner = new(schedule, job.MemberId);
    private readonly ScheduleOutbox _outbox = new(job, setting);
    private readonly ScheduleTelemetry _telemetry = setting.Telemetry.Schedules;
    private ScheduleRunRecord[] _reported = job.Checkpoint?.History ?? [];

    private DateTimeOffset Now => job.Time.GetUtcNow();

    public async Task FollowAsync()
    {
        await _outbox.LoadAsync().ConfigureAwait(true);
        job.Stopping.ThrowIfCancellationRequested();
        ScheduleState state = OutboxPlanner.SendNow(Adopt(), _outbox.Count, _outbox.Bytes, Now);
        if (state.IsRunning)
        {
            state = _planner.BeginDue(state, Now);
        }

        state = await CommitAndRunAsync(state, new JobChanges()).ConfigureAwait(true);
        while (!job.Stopping.IsCancellationRequested && await job.ReceiveAsync().ConfigureAwait(true) is { } delivery)
        {
            state = delivery.Message switch
            {
                ScheduleRunNow => _planner.BeginManual(state, delivery.StoredAt, Now),
                ScheduleRetry retry => _planner.BeginRetry(state, retry.DueAt, Now),
                _ => _planner.BeginDue(state, Now),
            };
            state = await CommitAndRunAsync(state, new JobChanges().Acknowledge(delivery)).ConfigureAwait(true);
        }
    }

    private ScheduleState Adopt()
    {
        ScheduleState state = _planner.Adopt(job.Checkpoint, Now);
        if ((job.Checkpoint?.Expression, job.Checkpoint?.TimeZone) != (state.Expression, state.TimeZone))
        {
            _telemetry.Changed(schedule.Name, state.Expression, state.TimeZone);
        }

        if (state.HandledUntil - Now > MaxClockSkew)
        {
            _telemetry.AheadOfClock("AO-JOB-0342", schedule.Name, state.HandledUntil);
        }

        return state;
    }

    /// <summary>Saves a state, runs its attempt if one has begun, and sends the commands that are due.</summary>
    private async Task<ScheduleState> CommitAndRunAsync(ScheduleState state, JobChanges changes)
    {
        await SaveAsync(state, changes).ConfigureAwait(true);
        if (state.IsRunning)
        {
            state = await RunAsync(state).ConfigureAwait(true);
        }

        if (state.Outbox?.SendAt <= Now)
        {
            state = await _outbox.SendAsync(state).ConfigureAwait(true);
            _reported = state.History;
            await SaveAsync(state, new JobChanges()).ConfigureAwait(true);
        }

        return state;
    }

    private async Task<ScheduleState> RunAsync(ScheduleState state)
    {
        OpenRun run = state.Run!;
        using Activity? span = _telemetry.Started(schedule.Name, run.DueAt, run.Attempts);
        using var overdue = new CancellationTokenSource(Timeout.InfiniteTimeSpan, job.Time);
        using var interrupt = CancellationTokenSource.CreateLinkedTokenSource(job.Lost, overdue.Token);
        using CancellationTokenRegistration onStop = job.Stopping.Register(() => overdue.CancelAfter(stopTimeout));
        RunCommands commands = _outbox.BeginAttempt();
        Exception? fault = null;
        try
        {
            await AttemptAsync(run, commands, interrupt.Token).ConfigureAwait(true);
        }
        catch (Exception thrown)
        {
            fault = thrown;
        }

        // Code obeys a token by returning early, or by throwing anything. So neither is an outcome of the run.
        if (interrupt.IsCancellationRequested || !job.IsHeld)
        {
            _telemetry.Interrupted(run.Attempts, schedule.Name, fault is OperationCanceledException ? null : fault);
            throw new OperationCanceledException(interrupt.Token);
        }

        if (fault is null)
        {
            return await SucceedAsync(state, commands.All, interrupt.Token).ConfigureAwait(true);
        }

        span?.SetStatus(ActivityStatusCode.Error, fault.Message);
        _telemetry.AttemptFailed("AO-JOB-0340", run.Attempts, schedule.Name, fault);
        ScheduleState failed =
            _planner.End(state, FailureTracker.TextOf(fault), Now, fault is PermanentFailureException);
        string stackTrace = ExceptionChain.TextOf(fault, MaxStackTraceLength);
        return await SaveAsync(failed with { StackTrace = stackTrace }, new JobChanges()).ConfigureAwait(true);
    }

    private async Task<ScheduleState> SucceedAsync(
        ScheduleState state, List<Envelope> commands, CancellationToken interrupt)
    {
        ScheduleState ended = _planner.End(state with { StackTrace = null }, error: null, Now);
        if (_outbox.Bypass(commands) is { } direct)
        {
            try
            {
                return await SaveAsync(ended, direct).ConfigureAwait(true);
            }
            catch (JobException) when (job.IsHeld)
            {
                // Nothing was saved. The outbox finds and reports the job that refuses its command.
            }
        }

        JobChanges staged = await _outbox.StageAsync(commands, state.Run!.DueAt, interrupt).ConfigureAwait(true);
        return await SaveAsync(OutboxPlanner.SendNow(ended, _outbox.Count, _outbox.Bytes, Now), staged)
            .ConfigureAwait(true);
    }

    private async Task AttemptAsync(OpenRun open, RunCommands commands, CancellationToken interrupt)
    {
        TimeSpan limit = schedule.Options.Timeout ?? Timeout.InfiniteTimeSpan;
        using var timeout = new CancellationTokenSource(limit, job.Time);
        using var cancel = CancellationTokenSource.CreateLinkedTokenSource(interrupt, timeout.Token);
        AsyncServiceScope? scope = job.Services.GetService<IServiceScopeFactory>()?.CreateAsyncScope();
        var run = new ScheduledRun(job, scope?.ServiceProvider ?? job.Services, commands.Add)
        {
            DueAt = open.DueAt,
            IsManual = open.IsManual,
            Attempt = open.Attempts,
        };
        RetriedWork.Current = new RetriedWork(HoldOf(open));
        try
        {
            await schedule.Run(run, cancel.Token).ConfigureAwait(true);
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

    // The checkpoint has the run until it has succeeded or is given up.
    private IdHold HoldOf(OpenRun run) =>
        new([$"{new JobKeys(setting.Reserved.Root).Checkpoint(JobAddress.Of(ScheduleDefinition.Kind, job.Id))}"])
        {
            Member = ["run", "dueAt"],
            Text = JsonSerializer.SerializeToElement(run.DueAt, ScheduleJson.Default.DateTimeOffset).GetString(),
        };

    private async Task<ScheduleState> SaveAsync(ScheduleState state, JobChanges changes)
    {
        if (!state.IsRunning)
        {
            DateTimeOffset wakeAt = state.Outbox?.SendAt < state.WakeAt ? state.Outbox.SendAt : state.WakeAt;
            changes.Schedule(ReminderName, new ScheduleDue(), wakeAt);
        }

        await job.SaveAsync(state, changes).ConfigureAwait(true);
        foreach (ScheduleRunRecord run in state.History.Except(_reported).Reverse())
        {
            _telemetry.Recorded(schedule.Name, run);
        }

        _reported = state.History;
        return state;
    }
}
