namespace ActorOrchestrator.Dashboard.Views;

/// <summary>Jobs as the page and <c>ao job</c> show them. Pure.</summary>
internal static class JobViews
{
    /// <summary>Whether it does not do what is wanted of it.</summary>
    public static bool NeedsAttention(this JobStatus job) =>
        job.State is JobState.Stuck or JobState.Failed or JobState.Retrying or JobState.Waiting;

    public static string Name(this JobStatus job) => $"{job.Kind}/{job.Id}";

    /// <summary>Keeps the order otherwise. So a list that is cut still has the jobs that somebody looks for.</summary>
    public static IEnumerable<JobStatus> WorstFirst(this IEnumerable<JobStatus> jobs) => jobs.OrderBy(JobAlerts.RankOf);

    /// <summary>Keeps the order within each state.</summary>
    public static IEnumerable<InboxEntry> DeadLettersFirst(this IEnumerable<InboxEntry> entries) =>
        entries.OrderBy(entry => entry.State is not InboxEntryState.DeadLetter).ThenBy(entry => entry.State);

    /// <summary>Whether it has this kind, state and member; null stands for any.</summary>
    public static bool Matches(this JobStatus job, string? kind, JobState? state, string? member) =>
        (state is null || job.State == state)
        && (kind is null || kind.Equals(job.Kind, StringComparison.Ordinal))
        && (member is null || member.Equals(job.Member, StringComparison.Ordinal));

    /// <summary>Whether a column of the page has this text.</summary>
    public static bool Mentions(this JobStatus job, string text) =>
        new[] { job.Name(), JobAlerts.Word(job.State), job.Member, job.Reason, job.LastError }
            .Any(column => column?.Contains(text, StringComparison.OrdinalIgnoreCase) is true);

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
