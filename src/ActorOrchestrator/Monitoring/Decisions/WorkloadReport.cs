using System.Text.Json.Serialization;

namespace ActorOrchestrator.Monitoring;

/// <summary>The state of a workload at one moment.</summary>
internal sealed record WorkloadReport(ImmutableArray<Alert> Alerts)
{
    public static WorkloadReport Empty { get; } = new([]);

    /// <summary>The items that are held after a restore, such as "task orders". They share one alert.</summary>
    public ImmutableArray<string> Held { get; init; } = [];

    public ImmutableArray<JobTally> Jobs { get; init; } = [];

    public ImmutableArray<InboxTally> Inboxes { get; init; } = [];

    public ImmutableArray<ScheduleStatus> Schedules { get; init; } = [];

    public ImmutableArray<(string Name, TimeSpan Lag)> ProjectionLags { get; init; } = [];
}

/// <summary>How many jobs of a kind are in a state.</summary>
internal sealed record JobTally(string Kind, JobState State, int Count);

/// <summary>What the inboxes of a kind hold, and how long their oldest command has waited.</summary>
internal sealed record InboxTally(
    string Kind, long Commands, long Reminders, long DeadLetters, DateTimeOffset? OldestCommandAt)
{
    [JsonIgnore]
    public TimeSpan OldestAge { get; private init; }

    // The sender's clock may be ahead.
    public InboxTally At(DateTimeOffset now) =>
        this with { OldestAge = OldestCommandAt < now ? now - OldestCommandAt.Value : TimeSpan.Zero };
}
