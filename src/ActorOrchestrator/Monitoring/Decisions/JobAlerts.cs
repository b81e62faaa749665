using System.Text.Json;

namespace ActorOrchestrator.Monitoring;

/// <summary>Judges the health of jobs. Pure.</summary>
internal static class JobAlerts
{
    public const string KeptCode = "AO-JOB-0345";

    /// <param name="state">Of the job.</param>
    /// <param name="hasMembers">Whether any member of its cluster runs.</param>
    public static HealthState HealthOf(JobState state, bool hasMembers) => state switch
    {
        JobState.Stuck or JobState.Failed => HealthState.Failed,
        JobState.Waiting when !hasMembers => HealthState.NoWorker,
        JobState.Waiting or JobState.Stopping => HealthState.Waiting,
        JobState.Retrying => HealthState.Retrying,
        JobState.Paused => HealthState.Paused,
        JobState.Finished => HealthState.Finished,
        _ => HealthState.Normal,
    };

    /// <summary>One alert for each kind and state, so that a thousand failing jobs do not hide all others.</summary>
    /// <param name="jobs">At least those for which <see cref="HasAlert"/> holds.</param>
    /// <param name="waitingSince">When a waiting job began to wait; null if that is not known.</param>
    public static ImmutableArray<Alert> Of(
        IEnumerable<JobStatus> jobs, Func<JobStatus, DateTimeOffset?>? waitingSince = null) =>
    [
        .. jobs.Where(HasAlert).GroupBy(job => (job.Kind, State: AlertedStateOf(job), job.IsQuarantined))
            .Select(same => AlertOf([.. same], same.Key.State, waitingSince ?? (_ => null))),
    ];

    public static bool HasAlert(JobStatus job) =>
        AlertedStateOf(job) is JobState.Stuck or JobState.Failed or JobState.Retrying or JobState.Waiting;

    /// <summary>Orders lists, the worst first.</summary>
    public static int RankOf(JobStatus job) => job.State switch
    {
        JobState.Stuck or JobState.Failed => 0,
        JobState.Retrying => 1,
        JobState.Waiting => 2,
        _ => 3,
    };

    /// <summary>One alert for each kind with finished jobs that would have expired, but for their inboxes.</summary>
    public static IEnumerable<Alert> OfKept(IEnumerable<InboxStatus> inboxes)
    {
        foreach (IGrouping<string, InboxStatus> kind in inboxes.GroupBy(inbox => inbox.Kind, StringComparer.Ordinal))
        {
            string jobs = ListText.CountOf(kind.Count(), "finished job");
            string text = $"{jobs}, such as {kind.First().Id}, cannot expire while the inbox is not empty. "
                + "Run `ao inbox list`.";
            yield return new Alert(Severity.Warning, Area.Job, kind.Key, text) { Code = KeptCode };
        }
    }

    /// <summary>Whether it is expected to receive its commands and reminders.</summary>
    public static bool ShouldRun(JobStatus job) =>
        job.State is not (JobState.Paused or JobState.Stopping or JobState.Finished or JobState.Failed);

    public static string Word(JobState state) => JsonNamingPolicy.CamelCase.ConvertName(state.ToString());

    // The alert must not end each time that an attempt begins.
    private static JobState AlertedStateOf(JobStatus job) =>
        job is { State: JobState.Running, FailingSince: not null } ? JobState.Retrying : job.State;

    private static Alert AlertOf(JobStatus[] jobs, JobState state, Func<JobStatus, DateTimeOffset?> waitingSince)
    {
        JobStatus first = jobs[0];
        (HealthState health, string? code, string reason) = state switch
        {
            JobState.Stuck => (HealthState.Failed, "AO-JOB-0312", $"{first.Reason}. Restart {first.Member}."),
            JobState.Failed => (HealthState.Failed, first.IsQuarantined ? "AO-JOB-0315" : "AO-JOB-0311", first.Reason),
            JobState.Retrying => (HealthState.Retrying, "AO-JOB-0311", first.LastError ?? ""),
            _ => (HealthState.Waiting, (string?)null, $"{first.Reason}."),
        };
        (string one, string many) = state is JobState.Failed ? ("has", "have") : ("is", "are");
        (string subject, string text) = jobs.Length == 1
            ? ($"{first.Kind}/{first.Id}", $"The job {one} {Word(state)}: {reason}")
            : (first.Kind, FormattableString.Invariant(
                $"{jobs.Length:N0} jobs {many} {Word(state)}, such as {first.Id}: {reason}"));
        DateTimeOffset? since = state switch
        {
            JobState.Retrying => jobs.Min(job => job.FailingSince),
            JobState.Waiting when jobs.All(job => waitingSince(job) is not null) => jobs.Min(waitingSince),
            _ => null,
        };
        return Alert.Of(health, Area.Job, subject, text) with { Code = code, Since = since };
    }
}
