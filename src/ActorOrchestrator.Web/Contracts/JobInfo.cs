using System.ComponentModel;
using ActorOrchestrator.Dashboard.Views;
using ActorOrchestrator.Jobs;

namespace ActorOrchestrator.Dashboard.Contracts;

/// <summary>Some jobs, and how many there are.</summary>
internal sealed record JobList(
    [Description("A page of those that match; stuck, retrying and waiting ones come first.")]
    ImmutableArray<JobInfo> Jobs,
    [Description("How many match.")] int Matches,
    [Description("All jobs, by state.")] ImmutableArray<JobCount> States,
    [Description("All jobs, by kind.")] ImmutableArray<JobCount> Kinds,
    [Description("All jobs that a member holds, by member.")] ImmutableArray<JobCount> Members,
    [Description("All jobs whose inbox holds a command, a reminder or a dead-letter.")]
    ImmutableArray<JobCount> Inboxes);

/// <summary>How many jobs have one state, kind or member.</summary>
internal sealed record JobCount(string Name, int Jobs);

/// <summary>A job without its value and checkpoint.</summary>
internal sealed record JobInfo(
    string Kind,
    string Id,
    JobState State,
    [Description("The member that holds it. A dead one does until its session expires.")] string? Member,
    [Description("Since when that member holds it.")] DateTimeOffset? Since,
    [Description("That member's fencing token; 0 if none holds it.")] long Token,
    [Description("Why it is on that member, or what it waits for.")] string Reason,
    [Description("How often it has failed, on all members.")] long Restarts,
    string? LastError,
    DateTimeOffset? FailedAt,
    [Description("When it starts again; null unless it is retrying.")] DateTimeOffset? NextTry,
    [Description("The member that it was moved to by hand.")] string? PinnedTo,
    int Weight)
{
    public HealthState Health { get; init; }

    [Description("Null if it is empty.")]
    public InboxCounts? Inbox { get; init; }

    public static JobInfo Of(JobStatus job, InboxStatus? inbox, Look look) => new(
        job.Kind, job.Id, job.State, job.Member, job.Since, job.Token, job.Reason, job.Restarts, job.LastError,
        job.FailedAt, job.NextTry, job.PinnedTo, job.Weight)
    {
        Health = JobAlerts.HealthOf(job.State, hasMembers: !look.Members.Value.IsEmpty),
        Inbox = inbox is null ? null : InboxCounts.Of(inbox),
    };
}

/// <summary>All of one job.</summary>
internal sealed record JobDetail(
    JobInfo Job,
    [Description("Null if the job's key cannot be read.")] JobText? Value,
    [Description("Null if nothing was saved.")] JobText? Checkpoint,
    [Description("The members that it can be moved to.")] ImmutableArray<string> Members,
    FailureHistory Failures,
    [Description("Whether it runs entities. It then has no inbox of its own.")] bool IsPartition);

/// <summary>A value, a checkpoint or a message, read as UTF-8.</summary>
internal sealed record JobText(
    string Text,
    [Description("Whether it is truncated: a value or a checkpoint after 65,536 characters.")] bool IsCut,
    [Description("Whether secrets in it were replaced.")] bool IsMasked);

/// <summary>What a job can be told to do.</summary>
internal enum JobOrder
{
    Pause,
    Resume,
    Move,
    Unpin,
    Restart,
    Reset,
}
