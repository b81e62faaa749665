using ActorOrchestrator.Etcd.Protocol;
using Google.Protobuf;

namespace ActorOrchestrator.Deciding.Jobs;

/// <summary>The keys of one job, as they were read. Null is absent. Pure.</summary>
internal sealed record StoredJob(
    JobKeys Keys, string Path, KeyState? SpecKey, KeyState? ClaimKey, KeyState? ReportKey, ByteString? Checkpoint)
{
    /// <summary>Null also if it cannot be read; see <see cref="Malformed"/>.</summary>
    public JobSpec? Spec => ValueOf(SpecKey, Keys.Specs);

    /// <summary>Why the spec cannot be read; null if it can.</summary>
    public JobException? Malformed => SpecKey?.Read(Keys.Specs.Form) is Lookup<JobSpec>.Malformed bad
        ? new JobException("AO-JOB-0303", $"The key {SpecKey.Key} cannot be read: {bad.Reason}")
        : null;

    public JobReport Report => ValueOf(ReportKey, Keys.Reports) ?? new JobReport();

    /// <summary>From an answer that ends with <see cref="JobTxns.Reads"/>.</summary>
    public static StoredJob Of(JobKeys keys, string path, IEnumerable<ResponseOp> responses)
    {
        KeyState?[] found = [.. responses.TakeLast(4).Select(StateOf)];
        return new StoredJob(keys, path, found[0], found[1], found[2], found[3]?.Value);
    }

    public static KeyState? StateOf(ResponseOp read) => read.ResponseRange.Kvs is [var kv] ? KeyState.Of(kv) : null;

    /// <param name="wait">Its key among <see cref="JobKeys.Waits"/>.</param>
    public JobStatus StatusOf(KeyState? wait)
    {
        (JobSpec spec, JobReport report) = (Spec ?? new JobSpec(), Report);
        Claim? claim = ValueOf(ClaimKey, Keys.Claims);
        bool isCurrent = report.Token == ClaimKey?.CreateRevision;
        string waits = ValueOf(wait, Keys.Waits)?.Why ?? "no process has taken it yet";
        (JobState state, string reason) = (spec, ClaimKey) switch
        {
            _ when isCurrent && report.Stuck => (JobState.Stuck, "it was asked to stop, and does not end"),
            ({ Deleted: true }, _) => (JobState.Stopping, "it is being deleted"),
            ({ Finished: true }, _) => (JobState.Finished, ""),
            ({ Paused: true }, null) => (JobState.Paused, ""),
            ({ Paused: true }, _) => (JobState.Stopping, "it is being paused"),
            (_, null) => (JobState.Waiting, waits),
            _ when isCurrent && report.NextTry is not null => (JobState.Retrying, claim?.Why ?? ""),
            _ => (JobState.Running, claim?.Why ?? ""),
        };
        return new JobStatus(JobKeys.KindOf(Path), JobKeys.IdOf(Path), state)
        {
            Member = claim?.Member,
            Token = ClaimKey?.CreateRevision ?? 0,
            Since = claim?.Since,
            Reason = Malformed?.Message ?? reason,
            Restarts = report.Restarts,
            LastError = report.Error,
            FailedAt = report.FailedAt,
            NextTry = state is JobState.Retrying ? report.NextTry : null,
            PinnedTo = spec.Pin,
            Weight = spec.Weight,
        };
    }

    private static T? ValueOf<T>(KeyState? state, KeyFamily<string, T> family)
        where T : class => (state?.Read(family.Form) as Lookup<T>.Found)?.Value;
}
