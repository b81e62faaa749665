using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Inboxes;
using ActorOrchestrator.Keys;
using Google.Protobuf;

namespace ActorOrchestrator.Jobs;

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

    public Claim? Claim => ValueOf(ClaimKey, Keys.Claims);

    /// <summary>The lease of the session that has the claim; null if none has.</summary>
    public long? OwnerSession => Claim?.Session ?? ClaimKey?.LeaseId;

    public JobReport Report => ValueOf(ReportKey, Keys.Reports) ?? JobReport.Empty;

    /// <summary>The messages that an earlier owner has left. Only a claim reads them.</summary>
    public KeyState? BacklogKey { get; init; }

    /// <summary>Whether the owner before the current one ended without a release. Only a claim reads it.</summary>
    public bool WasAbandoned { get; init; }

    /// <summary>From the answer to <see cref="JobTxns.Claim"/>.</summary>
    public static StoredJob OfClaim(JobKeys keys, string path, IList<ResponseOp> responses, bool isSingleton) =>
        Of(keys, path, responses) with
        {
            WasAbandoned = TxnParts.StateOf(responses[^6]) is { Version: > 1 },
            BacklogKey = TxnParts.StateOf(responses[^5]) ?? (isSingleton ? TxnParts.StateOf(responses[^8]) : null),
        };

    /// <summary>The keys of <see cref="InboxKeys.Cursors"/> in the answer to <see cref="JobTxns.Claim"/>.</summary>
    public static IList<KeyValue> CursorsOfClaim(IList<ResponseOp> responses) => responses[^7].ResponseRange.Kvs;

    /// <summary>From an answer that ends with <see cref="JobTxns.Reads"/>.</summary>
    public static StoredJob Of(JobKeys keys, string path, IEnumerable<ResponseOp> responses)
    {
        KeyState?[] found = [.. responses.TakeLast(4).Select(TxnParts.StateOf)];
        return new StoredJob(keys, path, found[0], found[1], found[2], found[3]?.Value);
    }

    /// <param name="wait">Its key among <see cref="JobKeys.Waits"/>.</param>
    public JobStatus StatusOf(KeyState? wait)
    {
        (JobSpec spec, JobReport report) = (Spec ?? new JobSpec(), Report);
        Claim? claim = Claim;
        bool isCurrent = report.Token == ClaimKey?.CreateRevision;
        Assignment? waiting = ValueOf(wait, Keys.Waits);
        string waits = waiting switch
        {
            null => "no process has taken it yet",
            { IsRemoved: true } => ScheduleOffers.NotOffered,
            _ => waiting.Why,
        };
        (JobState state, string reason) = (spec, ClaimKey) switch
        {
            _ when isCurrent && report.Stuck => (JobState.Stuck, "it was asked to stop, and does not end"),
            ({ Deleted: true }, _) => (JobState.Stopping, "it is being deleted"),
            ({ Finished: true }, _) => (JobState.Finished, ""),
            ({ Failed: { } why }, _) => (JobState.Failed, why),
            ({ Paused: true }, null) => (JobState.Paused, ""),
            ({ Paused: true }, _) => (JobState.Stopping, "it is being paused"),
            (_, null) => (JobState.Waiting, waits),
            _ when isCurrent && report.Crash is { IsWaiting: true } crash => (JobState.Waiting,
                $"its process has crashed {crash.Crashes} times in a row, so the jobs start one after the other"),
            _ when isCurrent && report.NextTry is not null => (JobState.Retrying, claim?.Why ?? ""),
            _ => (JobState.Running, claim?.Why ?? ""),
        };
        var address = JobAddress.FromPath(Path);
        return new JobStatus(address.Kind, address.Id, state)
        {
            Member = claim?.Member,
            Token = ClaimKey?.CreateRevision ?? 0,
            Since = claim?.Since,
            Reason = Malformed?.Message ?? reason,
            Restarts = report.Restarts,
            LastError = report.Error,
            FailedAt = report.FailedAt,
            NextTry = state is JobState.Retrying ? report.NextTry : null,
            FailingSince = isCurrent ? report.FailingSince : null,
            IsBeingPlaced = state is JobState.Waiting && ClaimKey is null && wait is null,
            IsRestartPending = report.Generation < spec.Generation,
            ExpiresAt = state is JobState.Finished ? spec.ExpiresAt : null,
            SavedAt = report.SavedAt,
            Crashes = report.Crash?.Crashes ?? 0,
            IsQuarantined = spec.Quarantined,
            PinnedTo = spec.Pin,
            Weight = spec.Weight,
        };
    }

    private static T? ValueOf<T>(KeyState? state, KeyFamily<string, T> family)
        where T : class => (state?.Read(family.Form) as Lookup<T>.Found)?.Value;
}
