namespace ActorOrchestrator;

/// <summary>What etcd says of one job. Times are by the clock of the process that ran it.</summary>
/// <param name="Kind">As it was named in <c>AddJobs</c>.</param>
/// <param name="Id">Unique in its kind.</param>
/// <param name="State">What it does.</param>
public sealed record JobStatus(string Kind, string Id, JobState State)
{
    /// <summary>The process that holds it; null if none does. A dead process holds it until its session expires.
    /// </summary>
    public string? Member { get; init; }

    /// <summary>The fencing token of that process; 0 if there is none.</summary>
    public long Token { get; init; }

    /// <summary>Since when that process holds it.</summary>
    public DateTimeOffset? Since { get; init; }

    /// <summary>Why it is on that process, or what it waits for.</summary>
    public string Reason { get; init; } = "";

    /// <summary>How often it has failed, on all processes.</summary>
    public long Restarts { get; init; }

    /// <summary>What it threw last; null if it has never failed.</summary>
    public string? LastError { get; init; }

    /// <summary>When that was.</summary>
    public DateTimeOffset? FailedAt { get; init; }

    /// <summary>When it starts again; null unless it is <see cref="JobState.Retrying"/>.</summary>
    public DateTimeOffset? NextTry { get; init; }

    /// <summary>When it last saved a checkpoint; null if it has not. A save shows here within 5 seconds.</summary>
    public DateTimeOffset? SavedAt { get; init; }

    /// <summary>How many processes in a row have ended without releasing it. Ten minutes of running reset it.</summary>
    public int Crashes { get; init; }

    /// <summary>Whether it is <see cref="JobState.Failed"/> because it crashes the processes that run it.</summary>
    public bool IsQuarantined { get; init; }

    /// <summary>The process that it was moved to by hand; null if it may run anywhere.</summary>
    public string? PinnedTo { get; init; }

    /// <summary>How much it counts.</summary>
    public int Weight { get; init; }

    /// <summary>Its value as UTF-8 text, which is JSON by default. Null in lists.</summary>
    public string? Value { get; init; }

    /// <summary>Its checkpoint as UTF-8 text. Null in lists, and if nothing was saved.</summary>
    public string? Checkpoint { get; init; }

    /// <summary>Since when it has failed again and again on its process; null if it runs well.</summary>
    internal DateTimeOffset? FailingSince { get; init; }

    /// <summary>Whether it waits only for the leader's decision or a member's claim, as with every start and move.
    /// </summary>
    internal bool IsBeingPlaced { get; init; }

    /// <summary>Whether a restart was requested, and no instance has started since.</summary>
    internal bool IsRestartPending { get; init; }

    /// <summary>When its <see cref="JobOptions.KeepFinished"/> is over; null unless it has finished.</summary>
    internal DateTimeOffset? ExpiresAt { get; init; }

    // Its holder cannot write that into a full store.
    internal JobStatus InFullStore() => State is JobState.Running or JobState.Waiting
        ? this with { State = JobState.Waiting, Reason = "etcd is full (NOSPACE), so it cannot start or save" }
        : this;
}

/// <summary>What a job does.</summary>
[System.Text.Json.Serialization.JsonConverter(typeof(System.Text.Json.Serialization.JsonStringEnumConverter<JobState>))]
public enum JobState
{
    /// <summary>It does not run yet, or cannot save; <see cref="JobStatus.Reason"/> says why.</summary>
    Waiting,

    /// <summary>A process runs it.</summary>
    Running,

    /// <summary>It has failed, and starts again after a pause.</summary>
    Retrying,

    /// <summary>It was paused or deleted, and has not ended yet.</summary>
    Stopping,

    /// <summary>It was asked to end, and has not within its time. Its process must be restarted.</summary>
    Stuck,

    /// <summary>It was paused, and runs nowhere.</summary>
    Paused,

    /// <summary>It has said that it is done. It runs again only when it is resumed, or gets another value.</summary>
    Finished,

    /// <summary>It has used up its attempts, was stopped by its decider, or crashes its process;
    /// <see cref="JobStatus.Reason"/> says which. It runs again only when it is resumed, or gets another value.
    /// </summary>
    Failed,
}
