using System.Text.Json.Serialization;

namespace ActorOrchestrator;

/// <summary>What etcd says of one schedule. Times are in UTC, by the clock of the process that ran it.</summary>
/// <param name="Name">As in <c>AddSchedule</c>.</param>
/// <param name="State">Of its job. It is <see cref="JobState.Running"/> between runs too.</param>
public sealed record ScheduleStatus(string Name, JobState State)
{
    /// <summary>The cron expression of its current or last owner; null if it has had none.</summary>
    public string? Expression { get; init; }

    /// <summary>The time zone of that expression.</summary>
    public string? TimeZone { get; init; }

    /// <summary>The process that holds it; null if none does.</summary>
    public string? Member { get; init; }

    /// <summary>What it waits for, or why it is on that process.</summary>
    public string Reason { get; init; } = "";

    /// <summary>When its next run or retry is due; null if it is paused or failed, or has had no owner.</summary>
    public DateTimeOffset? NextRunAt { get; init; }

    /// <summary>When the attempt that is running began; null if none is.</summary>
    public DateTimeOffset? RunningSince { get; init; }

    /// <summary>The <see cref="ScheduledRun.DueAt"/> of the run that has begun and not ended; null if there is none.
    /// </summary>
    public DateTimeOffset? RunDueAt { get; init; }

    /// <summary>The latest attempt of that run, counted from 1; null if there is no such run.</summary>
    public int? Attempt { get; init; }

    /// <summary>When that run first failed; null if it has not. <see cref="Reason"/> has the error.</summary>
    public DateTimeOffset? FailingSince { get; init; }

    /// <summary>How many commands of successful runs are not yet in the inboxes of their jobs. It is updated when
    /// all have been tried, so it is an upper bound while they are being sent.</summary>
    public int UnsentCommands { get; init; }

    /// <summary>Up to 20 runs that have ended or were skipped, newest first. Failed runs are kept longest.</summary>
    public ImmutableArray<ScheduleRunRecord> History { get; init; } = [];

    /// <inheritdoc cref="Schedules.ScheduleState.StackTrace"/>
    internal string? StackTrace { get; init; }

    /// <summary>The size of the <see cref="UnsentCommands"/>.</summary>
    internal long UnsentBytes { get; init; }

    /// <summary>Since when unsent commands have been refused; null if none is.</summary>
    internal DateTimeOffset? RefusedSince { get; init; }

    /// <summary>Its state, its expression and its next run.</summary>
    public override string ToString() =>
        $"{Name}: {State}, \"{Expression}\" in {TimeZone}" + (NextRunAt is { } next ? $", next run at {next:u}" : "");
}

/// <summary>A run that has ended, or consecutive occurrences that were skipped.</summary>
/// <param name="DueAt">See <see cref="ScheduledRun.DueAt"/>. Of skipped occurrences, the first.</param>
/// <param name="Outcome">How it ended.</param>
public sealed record ScheduleRunRecord(DateTimeOffset DueAt, ScheduleRunOutcome Outcome)
{
    /// <summary>When its last attempt began; null if it was skipped.</summary>
    public DateTimeOffset? StartedAt { get; init; }

    /// <summary>When that attempt ended.</summary>
    public DateTimeOffset? EndedAt { get; init; }

    /// <summary>The process of that attempt.</summary>
    public string? Member { get; init; }

    /// <summary>Why it failed, was skipped or has dropped commands, in up to 300 characters; else null.</summary>
    public string? Error { get; init; }

    /// <summary>How many attempts began.</summary>
    public int Attempts { get; init; }

    /// <summary>How many occurrences were skipped. Counting stops at 100,000.</summary>
    public long Skipped { get; init; }

    /// <summary>How many of its commands were dropped, because their jobs did not exist.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int DroppedCommands { get; init; }

    /// <inheritdoc cref="ScheduledRun.IsManual"/>
    public bool IsManual { get; init; }
}

/// <summary>How a run of a schedule ended.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<ScheduleRunOutcome>))]
public enum ScheduleRunOutcome
{
    /// <summary>An attempt returned, and its commands are stored.</summary>
    Succeeded,

    /// <summary>Its last attempt failed, and it is repeated only on request.</summary>
    Failed,

    /// <summary>It never began, because it was missed or would have overlapped another run.</summary>
    Skipped,
}
