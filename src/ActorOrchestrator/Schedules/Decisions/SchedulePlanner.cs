using ActorOrchestrator.Activations;
using ActorOrchestrator.Context.Options;

namespace ActorOrchestrator.Schedules;

/// <summary>Decides when a schedule runs: each method takes its checkpoint, and returns the next one. Pure.</summary>
/// <remarks>Each occurrence is passed exactly once and in order: it either begins a run, or is counted as skipped. At
/// most one run is open, and it stays in the checkpoint until it has succeeded or failed for good.</remarks>
/// <param name="schedule">Checked before.</param>
/// <param name="member">The process that runs it.</param>
internal sealed class SchedulePlanner(ScheduleDefinition schedule, string member)
{
    public const int MaxHistory = 20;
    public const int MaxBacklog = 1_000;
    public const int MaxCounted = 100_000;
    public const int MaxErrorLength = 300;

    // Longer than a failover takes, so that one alone makes no run count as missed.
    private static readonly TimeSpan Tolerance = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan MaxRetryDelay = TimeSpan.FromMinutes(10);

    private readonly CronTimetable _timetable = CronTimetable.Parse(schedule.Expression, schedule.TimeZone);

    private ScheduleOptions Options => schedule.Options;

    /// <summary>Takes a schedule over. This process's expression applies from now on, and what was due stays due.
    /// </summary>
    /// <param name="stored">Null for a new schedule.</param>
    /// <param name="now">By the wall clock.</param>
    public ScheduleState Adopt(ScheduleState? stored, DateTimeOffset now)
    {
        ScheduleState state = stored ?? new(ScheduleState.Format, "", "", now, DateTimeOffset.MaxValue);

        // A deploy may have fixed a failing run, so it is tried at once. That attempt does not use up MaxAttempts.
        if (state.Run is { } failing && failing.RetryAt > now)
        {
            int failures = Options.HasMaxAttempts ? failing.Failures - 1 : failing.Failures;
            state = state with { Run = failing with { RetryAt = now, Failures = failures } };
        }

        // In some zones, release 0.4.0 has stored a next run that it had handled already.
        bool isDue = state.NextRunAt <= now && state.NextRunAt > state.HandledUntil;
        if ((state.Expression, state.TimeZone) == (schedule.Expression, schedule.TimeZone))
        {
            // The rules of the zone may have changed since the next run was computed.
            return isDue ? state : PassUntil(state, state.HandledUntil);
        }

        ScheduleState changed = state with { Expression = schedule.Expression, TimeZone = schedule.TimeZone };
        return isDue
            ? changed with { Former = state.Former ?? new FormerExpression(state.Expression, state.TimeZone, now) }
            : PassUntil(changed with { Former = null }, now);
    }

    /// <summary>Begins the attempt that is due, if there is one; see <see cref="ScheduleState.IsRunning"/>.</summary>
    public ScheduleState BeginDue(ScheduleState state, DateTimeOffset now)
    {
        if (state.Run is { } open)
        {
            if (open.RetryAt > now)
            {
                return state;
            }

            if (state.IsRunning || MayRetryAt(state, now))
            {
                return BeginAttempt(state, open, now);
            }

            state = Close(state, open);
        }

        if (state.Reopened is [var reopened, .. var others])
        {
            return BeginAttempt(state with { Reopened = others is [] ? null : others }, reopened, now);
        }

        state = SkipMissed(state, now);
        return state.NextRunAt > now
            ? state
            : BeginAttempt(PassUntil(state, state.NextRunAt), new OpenRun(state.NextRunAt, IsManual: false), now);
    }

    /// <summary>Begins a run that was requested. If a run waits for its retry, that retry begins instead.</summary>
    public ScheduleState BeginManual(ScheduleState state, DateTimeOffset requestedAt, DateTimeOffset now) =>
        BeginAttempt(state, state.Run ?? new OpenRun(requestedAt, IsManual: true), now);

    /// <summary>Repeats a failed run, after the open one. The run leaves the history until it has ended again, so a
    /// second request cannot repeat it after a success.</summary>
    public ScheduleState BeginRetry(ScheduleState state, DateTimeOffset dueAt, DateTimeOffset now)
    {
        if (state.Run is { } open && open.DueAt == dueAt)
        {
            return BeginAttempt(state, open, now);
        }

        if (Array.Find(state.History, run => run.DueAt == dueAt && IsFailed(run)) is not { } failed)
        {
            return state;
        }

        var reopened = new OpenRun(dueAt, failed.IsManual)
        {
            Attempts = failed.Attempts,
            FailingSince = failed.EndedAt,
            Error = failed.Error,
        };
        ScheduleState requested = state with
        {
            Reopened = [.. state.Reopened ?? [], reopened],
            History = [.. state.History.Where(run => !ReferenceEquals(run, failed))],
        };
        return BeginDue(requested, now);
    }

    /// <summary>Ends the attempt that is running.</summary>
    /// <param name="state">It is running.</param>
    /// <param name="error">Null if the attempt has succeeded.</param>
    /// <param name="now">By the wall clock.</param>
    /// <param name="isPermanent">Whether the error rules out a retry.</param>
    public ScheduleState End(ScheduleState state, string? error, DateTimeOffset now, bool isPermanent = false)
    {
        OpenRun run = state.Run! with { EndedAt = now, Error = Shorten(error) };
        if (error is not null && !isPermanent)
        {
            TimeSpan longest = Options.RetryDelay > MaxRetryDelay ? Options.RetryDelay : MaxRetryDelay;
            DateTimeOffset retryAt = now + Backoff.Doubled(Options.RetryDelay, longest, run.Failures);
            DateTimeOffset since = run is { Failures: > 0, FailingSince: { } first } ? first : now;
            run = run with { Failures = run.Failures + 1, FailingSince = since };
            ScheduleState waiting = HandleOverlap(state with { Run = run with { RetryAt = retryAt } }, run, now);
            if (run.Failures < Options.MaxAttempts && MayRetryAt(waiting, retryAt))
            {
                return waiting;
            }
        }

        return HandleOverlap(Close(state, run), run, now);
    }

    private static ScheduleState Close(ScheduleState state, OpenRun run)
    {
        ScheduleRunOutcome outcome = run.Error is null ? ScheduleRunOutcome.Succeeded : ScheduleRunOutcome.Failed;
        return Record(state with { Run = null }, new ScheduleRunRecord(run.DueAt, outcome)
        {
            StartedAt = run.StartedAt,
            EndedAt = run.EndedAt,
            Member = run.Member,
            Error = run.Error,
            Attempts = run.Attempts,
            IsManual = run.IsManual,
        });
    }

    // The older half keeps failed runs in preference, so that an operator still finds them after many successes.
    private static ScheduleState Record(ScheduleState state, ScheduleRunRecord record)
    {
        List<ScheduleRunRecord> history = [record, .. state.History];
        if (history.Count > MaxHistory)
        {
            int oldestOther = history.FindLastIndex(run => !IsFailed(run));
            history.RemoveAt(oldestOther >= MaxHistory / 2 ? oldestOther : history.Count - 1);
        }

        return state with { History = [.. history] };
    }

    private static bool IsFailed(ScheduleRunRecord run) => run.Outcome is ScheduleRunOutcome.Failed;

    private static DateTimeOffset Later(DateTimeOffset one, DateTimeOffset other) => one > other ? one : other;

    private static string? Shorten(string? error) =>
        error is null ? null : ErrorText.Shorten(error, MaxErrorLength);

    private ScheduleState BeginAttempt(ScheduleState state, OpenRun run, DateTimeOffset now) => state with
    {
        Run = new OpenRun(run.DueAt, run.IsManual)
        {
            Attempts = run.Attempts + 1,
            Failures = run.Failures,
            FailingSince = run.FailingSince,
            Error = run.Error,
            StartedAt = now,
            Member = member,
        },
    };

    // A retry must not delay the next occurrence, unless that waits its turn anyway.
    private bool MayRetryAt(ScheduleState state, DateTimeOffset time)
    {
        bool isCatchingUp = Options.Missed is MissedRuns.RunAll && state.NextRunAt <= state.Run!.StartedAt;
        bool isQueued = Options.QueuesBehindFailures || Options.Overlap is OverlappingRuns.Queue;
        return time < state.NextRunAt || isQueued || isCatchingUp;
    }

    // Occurrences that were due before the attempt began are missed ones, and are left to that policy.
    private ScheduleState HandleOverlap(ScheduleState state, OpenRun run, DateTimeOffset now)
    {
        bool wasUpToDate = state.NextRunAt > run.StartedAt;
        bool isHeldUpByFailure = Options.QueuesBehindFailures && run.FailingSince is not null;
        if (Options.Overlap is OverlappingRuns.Skip && !isHeldUpByFailure)
        {
            // A run from the queue is late, not long. It does not extend the queue either, or that might never end.
            bool wasQueued = run.DueAt <= state.QueuedUntil;
            return wasUpToDate && !wasQueued ? Skip(state, now, "the previous run had not ended") : state;
        }

        bool isStillFailing = isHeldUpByFailure && run.Error is not null;
        bool continuesQueue = isStillFailing || run.StartedAt - state.QueuedUntil <= Tolerance;
        if (!wasUpToDate && !continuesQueue)
        {
            return state;
        }

        DateTimeOffset busyUntil = state.Run?.RetryAt ?? now;
        return state with { QueuedUntil = state.NextRunAt <= busyUntil ? busyUntil : null };
    }

    private ScheduleState SkipMissed(ScheduleState state, DateTimeOffset now)
    {
        if (state.NextRunAt > now)
        {
            return state;
        }

        // Occurrences behind a failing run all wait, however long it has failed. They take no room in the checkpoint.
        bool runsAll = Options.Missed is MissedRuns.RunAll;
        bool isQueued = state.NextRunAt <= state.QueuedUntil;
        if (isQueued && Options.QueuesBehindFailures && Options.Overlap is not OverlappingRuns.Queue)
        {
            return state;
        }

        if (runsAll || isQueued)
        {
            DateTimeOffset until = runsAll || now < state.QueuedUntil ? now : state.QueuedUntil!.Value;
            DateTimeOffset oldest = OccurrencesOf(state).EarliestOfLast(MaxBacklog, state.NextRunAt, until);
            return Skip(state, oldest.AddSeconds(-1), "too many runs were waiting");
        }

        DateTimeOffset latest = OccurrencesOf(state).EarliestOfLast(1, state.NextRunAt, now);
        bool isTooLate = Options.Missed is MissedRuns.Skip && now - latest > Tolerance;
        return Skip(
            state with { QueuedUntil = null }, isTooLate ? latest : latest.AddSeconds(-1),
            "the schedule was not running at that time");
    }

    private ScheduleState Skip(ScheduleState state, DateTimeOffset until, string why)
    {
        if (state.NextRunAt > until)
        {
            return state;
        }

        return Record(PassUntil(state, until), new ScheduleRunRecord(state.NextRunAt, ScheduleRunOutcome.Skipped)
        {
            Skipped = OccurrencesOf(state).Count(state.NextRunAt, until, MaxCounted),
            Error = why,
        });
    }

    private ScheduleState PassUntil(ScheduleState state, DateTimeOffset time)
    {
        DateTimeOffset handled = Later(time, state.HandledUntil);
        DateTimeOffset next = OccurrencesOf(state).After(handled);
        return state.Former is { } former && next > former.Until
            ? state with { HandledUntil = Later(handled, former.Until), NextRunAt = next, Former = null }
            : state with { HandledUntil = handled, NextRunAt = next };
    }

    private Occurrences OccurrencesOf(ScheduleState state) => new(_timetable, state.Former);
}
