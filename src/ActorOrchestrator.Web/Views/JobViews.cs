namespace ActorOrchestrator.Dashboard.Views;

/// <summary>Jobs as the page and <c>ao job</c> show them. Pure.</summary>
internal static class JobViews
{
    /// <summary>Whether it does not do what is wanted of it.</summary>
    public static bool NeedsAttention(this JobStatus job) =>
        job.State is JobState.Stuck or JobState.Failed or JobState.Retrying or JobState.Waiting;

    public static string Name(this JobStatus job) => $"{job.Kind}/{job.Id}";

    /// <summary>Keeps the order otherwise. So a list that is cut still has the jobs that somebody looks for.</summary>
    public static IEnumerable<JobStatus> WorstFirst(this IEnumerable<JobStatus> jobs) =>
        jobs.OrderBy(job => job.State switch
        {
            JobState.Stuck or JobState.Failed => 0,
            JobState.Retrying => 1,
            JobState.Waiting => 2,
            _ => 3,
        });

    /// <summary>Keeps the order within each state.</summary>
    public static IEnumerable<InboxEntry> DeadLettersFirst(this IEnumerable<InboxEntry> entries) =>
        entries.OrderBy(entry => entry.State is not InboxEntryState.DeadLetter).ThenBy(entry => entry.State);

    /// <summary>Those with this kind, state and member; null stands for any.</summary>
    public static IEnumerable<JobStatus> Matching(
        this IEnumerable<JobStatus> jobs, string? kind, JobState? state, string? member) =>
        jobs.Where(job => (state is null || job.State == state)
            && (kind is null || kind.Equals(job.Kind, StringComparison.Ordinal))
            && (member is null || member.Equals(job.Member, StringComparison.Ordinal)));

    /// <summary>Whether a column of the page has this text.</summary>
    public static bool Mentions(this JobStatus job, string text) =>
        new[] { job.Name(), JobAlerts.Word(job.State), job.Member, job.Reason, job.LastError }
            .Any(column => column?.Contains(text, StringComparison.OrdinalIgnoreCase) is true);

    public static ImmutableArray<JobCount> CountBy(IEnumerable<JobStatus> jobs, Func<JobStatus, string?> nameOf) =>
    [
        .. jobs.Select(nameOf).OfType<string>().CountBy(name => name, StringComparer.Ordinal)
            .OrderBy(count => count.Key, StringComparer.Ordinal).Select(count => new JobCount(count.Key, count.Value)),
    ];

    public static ImmutableArray<JobCount> CountByState(IEnumerable<JobStatus> jobs) =>
    [
        .. jobs.CountBy(job => job.State).OrderBy(count => count.Key)
            .Select(count => new JobCount(JobAlerts.Word(count.Key), count.Value)),
    ];

    /// <summary>Its message without the code, which is shown apart.</summary>
    public static string Reason(this JobException failure) =>
        failure.Message.StartsWith(failure.Code, StringComparison.Ordinal)
            ? failure.Message[failure.Code.Length..].Trim()
            : failure.Message;
}
