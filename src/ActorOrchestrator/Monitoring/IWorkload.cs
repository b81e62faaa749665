using System.Text.Json.Serialization;
using ActorOrchestrator.Etcd;

namespace ActorOrchestrator.Monitoring;

/// <summary>A kind of work that a cluster runs, such as jobs, tasks or feeds. The leader polls it for alerts.</summary>
internal interface IWorkload
{
    /// <summary>Reads its state from etcd. Calls do not overlap.</summary>
    /// <param name="revision">Of the store, just before this call. If it is unchanged, so are the keys.</param>
    /// <param name="stop">Cancels the reads.</param>
    Task<WorkloadReport> ReadAsync(long revision, CancellationToken stop);
}

/// <summary>Creates a workload for a leadership term.</summary>
internal delegate IWorkload WorkloadFactory(IEtcdClient etcd, TimeProvider time, IServiceProvider? services);

/// <summary>The state of a workload at one moment.</summary>
internal sealed record WorkloadReport(ImmutableArray<Alert> Alerts)
{
    public static WorkloadReport Empty { get; } = new([]);

    /// <summary>The items that are held after a restore, such as "task orders". They share one alert.</summary>
    public ImmutableArray<string> Held { get; init; } = [];

    public ImmutableArray<JobTally> Jobs { get; init; } = [];

    public ImmutableArray<InboxTally> Inboxes { get; init; } = [];

    public ImmutableArray<ScheduleStatus> Schedules { get; init; } = [];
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

/// <summary>How an orchestrator monitors its cluster.</summary>
internal sealed class MonitorOptions
{
    /// <summary>The workloads besides jobs, which every cluster can have.</summary>
    public List<WorkloadFactory> Workloads { get; } = [];

    /// <summary>The time between polls; null if another orchestrator of the process monitors this cluster.</summary>
    public TimeSpan? Interval { get; set; } = TimeSpan.FromSeconds(5);
}
