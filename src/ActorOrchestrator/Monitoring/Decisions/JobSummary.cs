using System.Text.Json.Serialization;
using ActorOrchestrator.Entities.Projections;

namespace ActorOrchestrator.Monitoring;

/// <summary>What alerts, gauges, the dashboard and <c>ao status</c> show of all jobs. Its size does not grow with their
/// number. It has times instead of ages, so it stays the same while the cluster is idle.</summary>
/// <param name="Alerts">About jobs, inboxes and schedules.</param>
/// <param name="Jobs">For each kind and state.</param>
/// <param name="Inboxes">For each kind.</param>
/// <param name="Members">How many jobs each member holds.</param>
/// <param name="Holders">How many jobs have commands, reminders and dead letters.</param>
/// <param name="FirstRows">The beginning of the unfiltered list.</param>
internal sealed record JobSummary(
    ImmutableArray<Alert> Alerts, ImmutableArray<JobTally> Jobs, ImmutableArray<InboxTally> Inboxes,
    IReadOnlyDictionary<string, int> Members, IReadOnlyDictionary<InboxEntryState, int> Holders,
    ImmutableArray<JobRow> FirstRows)
{
    public const int MaxRows = 200;

    public static JobSummary Empty { get; } =
        new([], [], [], ImmutableDictionary<string, int>.Empty, ImmutableDictionary<InboxEntryState, int>.Empty, []);

    /// <summary>Only the leader's gauges need them.</summary>
    [JsonIgnore]
    public IReadOnlyList<ScheduleStatus>? Schedules { get; init; }

    /// <inheritdoc cref="Schedules"/>
    [JsonIgnore]
    public IReadOnlyList<ProjectionLag>? Projections { get; init; }

    /// <inheritdoc cref="JobIndex.InboxWeight"/>
    public long InboxWeight { get; init; }

    public int EntityKinds { get; init; }

    [JsonIgnore]
    public int Count => Jobs.Sum(tally => tally.Count);

    public WorkloadReport ReportAt(DateTimeOffset now) => new(Alerts)
    {
        Jobs = Jobs,
        Inboxes = [.. Inboxes.Select(tally => tally.At(now))],
        Schedules = [.. Schedules ?? []],
        ProjectionLags = [.. Projections?.Select(one => (one.Name, one.At(now))) ?? []],
    };
}

/// <summary>A job in a list. Its inbox is null if that is empty.</summary>
internal readonly record struct JobRow(JobStatus Job, InboxStatus? Inbox)
{
    public bool Holds(InboxEntryState state) => state switch
    {
        InboxEntryState.Command => Inbox?.Commands > 0,
        InboxEntryState.Reminder => Inbox?.Reminders > 0,
        _ => Inbox?.DeadLetters > 0,
    };
}

/// <summary>A part of a list, and the length of the whole list.</summary>
internal sealed record JobPage(ImmutableArray<JobRow> Rows, int Matches);
