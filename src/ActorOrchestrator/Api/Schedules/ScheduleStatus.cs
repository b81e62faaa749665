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

    /// <summary>Whether a deploy has removed it from its program. It is deleted after 7 days, unless a process has it
    /// again.</summary>
    public bool IsRemoved { get; init; }

    /// <summary>When its next run or retry is due; null if it is paused, failed or removed, or has had no owner.
    /// </summary>
    public DateTimeOffset? NextRunAt { get; init; }

    /// <summary>When the attempt that is running began; null if none is.</summary>
    public DateTimeOffset? RunningSince { get; init; }

    /// <summary>Up to 20 runs that have ended or were skipped, newest first.</summary>
    public ImmutableArray<ScheduleRunRecord> History { get; init; } = [];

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

    /// <summary>Why it failed or was skipped, in up to 300 characters; null if it succeeded.</summary>
    public string? Error { get; init; }

    /// <summary>How many attempts began.</summary>
    public int Attempts { get; init; }

    /// <summary>How many occurrences were skipped. Counting stops at 100,000.</summary>
    public long Skipped { get; init; }

    /// <inheritdoc cref="ScheduledRun.IsManual"/>
    public bool IsManual { get; init; }
}

/// <summary>How a run of a schedule ended.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<ScheduleRunOutcome>))]
public enum ScheduleRunOutcome
{
    /// <summary>An attempt returned, and its commands are stored.</summary>
    Succeeded,

    /// <summary>Its last attempt failed, and it is not retried.</summary>
    Failed,

    /// <summary>It never began, because it was missed or would have overlapped another run.</summary>
    Skipped,
}
