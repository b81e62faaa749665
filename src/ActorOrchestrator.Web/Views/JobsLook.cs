using System.Text.Json;

namespace ActorOrchestrator.Dashboard.Views;

/// <summary>The summary of all jobs at one moment, with its counts as the API shows them.</summary>
internal sealed record JobsLook(JobSummary Summary, DateTimeOffset At)
{
    public static JobsLook None { get; } = new(JobSummary.Empty, default);

    public WorkloadReport Report => Summary.ReportAt(At);

    public ImmutableArray<JobCount> States =>
    [
        .. Summary.Jobs.Where(tally => tally.Count > 0).GroupBy(tally => tally.State).OrderBy(state => state.Key)
            .Select(state => new JobCount(JobAlerts.Word(state.Key), state.Sum(tally => tally.Count))),
    ];

    public ImmutableArray<JobCount> Kinds =>
    [
        .. Summary.Jobs.GroupBy(tally => tally.Kind, StringComparer.Ordinal)
            .Select(kind => new JobCount(kind.Key, kind.Sum(tally => tally.Count))),
    ];

    public ImmutableArray<JobCount> Members =>
    [
        .. Summary.Members.OrderBy(member => member.Key, StringComparer.Ordinal)
            .Select(member => new JobCount(member.Key, member.Value)),
    ];

    /// <summary>How many jobs have commands, reminders and dead letters.</summary>
    public ImmutableArray<JobCount> Inboxes =>
    [
        .. Summary.Holders.OrderBy(state => state.Key)
            .Select(state => new JobCount(JsonNamingPolicy.KebabCaseLower.ConvertName($"{state.Key}"), state.Value)),
    ];
}
