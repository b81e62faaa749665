namespace ActorOrchestrator;

/// <summary>What a schedule does about missed, overlapping, failing and long runs.</summary>
public sealed class ScheduleOptions
{
    private OverlappingRuns? _overlap;
    private int? _maxAttempts;

    internal ScheduleOptions()
    {
    }

    /// <summary>What happens to occurrences that passed while the schedule was paused, or no process ran it.</summary>
    /// <value>The default is <see cref="MissedRuns.RunOnce"/>.</value>
    public MissedRuns Missed { get; set; }

    /// <summary>What happens to occurrences that pass during a run. Runs of one schedule never overlap.</summary>
    /// <value>If it is not set, they are skipped during a healthy run, and wait behind a failing one.</value>
    public OverlappingRuns Overlap { get => _overlap ?? OverlappingRuns.Skip; set => _overlap = value; }

    /// <summary>How often a run may fail before it is recorded as failed. An attempt that is interrupted by a crash or
    /// a shutdown does not count. If this or <see cref="Overlap"/> is set, retries continue beyond the next occurrence
    /// only with <see cref="OverlappingRuns.Queue"/>.</summary>
    /// <value>At least 1. The default is <see cref="int.MaxValue"/>: no limit.</value>
    public int MaxAttempts { get => _maxAttempts ?? int.MaxValue; set => _maxAttempts = value; }

    /// <summary>The delay before the first retry. It doubles with each retry, up to 10 minutes or this value, whichever
    /// is longer.</summary>
    /// <value>The default is 5 seconds; 1 millisecond to 1 day.</value>
    public TimeSpan RetryDelay { get; set; } = TimeSpan.FromSeconds(5);

    /// <summary>How long one attempt may take before its cancellation token fires. If it then throws, it has failed.
    /// </summary>
    /// <value>The default is null: no limit. 1 millisecond to 30 days.</value>
    public TimeSpan? Timeout { get; set; }

    /// <summary>How long a run may continue when its process stops, or the schedule is paused. Then its cancellation
    /// token fires, and it is repeated later. The longest value of a process applies to all of its schedules.</summary>
    /// <value>The default is 10 seconds; 1 millisecond to 10 minutes. Keep it below
    /// <see cref="OrchestratorOptions.DrainTimeout"/>.</value>
    public TimeSpan StopTimeout { get; set; } = TimeSpan.FromSeconds(10);

    internal bool HasMaxAttempts => _maxAttempts is not null;

    internal bool QueuesBehindFailures => !HasMaxAttempts && _overlap is not OverlappingRuns.Skip;
}

/// <summary>What happens to occurrences that passed while a schedule could not run.</summary>
public enum MissedRuns
{
    /// <summary>The latest one runs, and the others are skipped.</summary>
    RunOnce,

    /// <summary>All are skipped, except that the latest one runs if it is at most a minute late.</summary>
    Skip,

    /// <summary>The latest 1,000 run, oldest first.</summary>
    RunAll,
}

/// <summary>What happens to occurrences that pass while the previous run has not ended.</summary>
public enum OverlappingRuns
{
    /// <summary>They are skipped.</summary>
    Skip,

    /// <summary>They run afterwards, oldest first. If more than 1,000 wait, the oldest are skipped.</summary>
    Queue,
}
