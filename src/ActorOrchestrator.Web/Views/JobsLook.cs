using System.Text.Json;

namespace ActorOrchestrator.Dashboard.Views;

/// <summary>All jobs at one moment, with what every request would otherwise count anew.</summary>
internal sealed record JobsLook
{
    private readonly (ImmutableArray<JobStatus> Jobs, ImmutableArray<InboxStatus> Inboxes) _read;
    private readonly Dictionary<(string Kind, string Id), InboxStatus> _inboxes = [];

    public JobsLook(ImmutableArray<JobStatus> jobs, ImmutableArray<InboxStatus> inboxes)
    {
        _read = (jobs, inboxes);
        foreach (InboxStatus inbox in inboxes)
        {
            _inboxes[(inbox.Kind, inbox.Id)] = inbox;
        }

        Jobs = [.. jobs.OrderBy(job => !Holds(job, InboxEntryState.DeadLetter)).WorstFirst()];
        States = JobViews.CountByState(jobs);
        Kinds = JobViews.CountBy(jobs, job => job.Kind);
        Members = JobViews.CountBy(jobs, job => job.Member);
        Inboxes =
        [
            .. from state in Enum.GetValues<InboxEntryState>()
            let count = jobs.Count(job => Holds(job, state))
            where count > 0
            select new JobCount(JsonNamingPolicy.KebabCaseLower.ConvertName($"{state}"), count),
        ];
    }

    public static JobsLook None { get; } = new([], []);

    /// <summary>The worst first; within a state, those with dead letters first.</summary>
    public ImmutableArray<JobStatus> Jobs { get; }

    public WorkloadReport Report { get; init; } = WorkloadReport.Empty;

    public ImmutableArray<JobCount> States { get; }

    public ImmutableArray<JobCount> Kinds { get; }

    public ImmutableArray<JobCount> Members { get; }

    /// <summary>How many jobs have commands, reminders and dead letters.</summary>
    public ImmutableArray<JobCount> Inboxes { get; }

    /// <summary>Whether it was made of these very arrays.</summary>
    public bool IsOf(ImmutableArray<JobStatus> jobs, ImmutableArray<InboxStatus> inboxes) =>
        jobs == _read.Jobs && inboxes == _read.Inboxes;

    /// <returns>Null if it is empty.</returns>
    public InboxStatus? InboxOf(JobStatus job) => _inboxes.GetValueOrDefault((job.Kind, job.Id));

    public bool Holds(JobStatus job, InboxEntryState state) => state switch
    {
        InboxEntryState.Command => InboxOf(job)?.Commands > 0,
        InboxEntryState.Reminder => InboxOf(job)?.Reminders > 0,
        _ => InboxOf(job)?.DeadLetters > 0,
    };
}
