using ActorOrchestrator.Context.Options;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Jobs;
using ActorOrchestrator.Keys;
using Google.Protobuf;

namespace ActorOrchestrator.Monitoring;

/// <summary>Lists the jobs when their status has changed, and adds what <see cref="JobSurvey"/> finds.</summary>
/// <remarks>The store's revision says little, since every checkpoint raises it. So one transaction, which returns no
/// key, asks whether a key of the status was written since the last list, and counts those keys to notice a delete.
/// Checkpoints and mail lie outside these ranges.</remarks>
internal sealed class JobsWorkload(IEtcdClient etcd, KeyPrefix root, string reservedPath, TimeProvider time) : IWorkload
{
    // A key that comes just after the transaction, is listed, and goes before the next one leaves no trace.
    private static readonly TimeSpan MaxAge = TimeSpan.FromSeconds(30);

    private static readonly CallOptions Call =
        new() { Deadline = TimeSpan.FromSeconds(5), Repeat = RepeatRule.Idempotent };

    private readonly KeyRange[] _ranges = RangesOf(new JobKeys(new ReservedKeys(root, reservedPath).Root));
    private WorkloadReport _report = WorkloadReport.Empty;
    private HashSet<(string Kind, string Id)> _stopped = [];
    private Dictionary<(string Kind, string Id), DateTimeOffset?> _expiries = [];
    private long[] _counts = [];
    private long _revision;
    private (long At, long Revision) _listed;

    // Null until the first list: a job that is waiting then may have waited for hours.
    private Dictionary<(string Kind, string Id), DateTimeOffset?>? _placingSince;

    /// <summary>Whether <see cref="Jobs"/> is wanted. Ten thousand statuses take megabytes.</summary>
    public bool KeepsJobs { get; init; }

    /// <summary>As they were last listed; the same array until they are listed again.</summary>
    public ImmutableArray<JobStatus> Jobs { get; private set; } = [];

    public JobSurvey Survey { get; } = new(etcd, root, reservedPath, time);

    public async Task<WorkloadReport> ReadAsync(long revision, CancellationToken stop)
    {
        await UpdateStatesAsync(revision, stop).ConfigureAwait(false);
        string[] kinds = [.. _report.Jobs.Select(tally => tally.Kind).Distinct(StringComparer.Ordinal)];
        if (kinds is [])
        {
            return _report;
        }

        bool hasSchedules = kinds.Contains(ScheduleDefinition.Kind, StringComparer.Ordinal);
        await Survey.UpdateAsync(revision, hasSchedules, stop).ConfigureAwait(false);
        return _report with
        {
            Alerts = _report.Alerts.AddRange(SurveyAlerts()),
            Inboxes = [.. InboxAlerts.TalliesOf(kinds, Survey.Inboxes, Survey.AsOf)],
            Schedules = Survey.Schedules,
        };
    }

    private IEnumerable<Alert> SurveyAlerts()
    {
        // A schedule receives nothing during a run, which may take hours.
        HashSet<(string Kind, string Id)> busy =
            [.. Survey.Schedules.Where(schedule => schedule.RunningSince is not null).Select(JobOf)];
        Alert?[] alerts =
        [
            .. InboxAlerts.Of(Survey.Inboxes, Survey.AsOf, inbox => ShouldReceive((inbox.Kind, inbox.Id))),
            .. Survey.Schedules.Where(schedule => !_stopped.Contains(JobOf(schedule)))
                .Select(schedule => ScheduleAlerts.Of(schedule, Survey.AsOf)),
            .. JobAlerts.OfKept(Survey.Inboxes.Where(IsExpired)),
            Survey.Failure,
        ];
        return alerts.OfType<Alert>();

        bool IsExpired(InboxStatus inbox) => _expiries.GetValueOrDefault((inbox.Kind, inbox.Id)) <= Survey.AsOf;

        bool ShouldReceive((string Kind, string Id) job) => !_stopped.Contains(job) && !busy.Contains(job);

        static (string Kind, string Id) JobOf(ScheduleStatus schedule) => (ScheduleDefinition.Kind, schedule.Name);
    }

    private async Task UpdateStatesAsync(long revision, CancellationToken stop)
    {
        bool isOld = revision != _listed.Revision && time.GetElapsedTime(_listed.At) > MaxAge;
        if (revision == _revision && !isOld)
        {
            return;
        }

        RequestOp[] count = [.. _ranges.Select(TxnParts.Count)];
        TxnResponse probe = await Etcd.Txn
            .When([.. _ranges.Select(one => Guard.ModRevision(one).LessThan(_revision + 1))])
            .Then(count).Else(count).CommitAsync(etcd.Kv, Call, stop).ConfigureAwait(false);
        long[] counts = [.. probe.Responses.Select(response => response.ResponseRange.Count)];
        if (counts[0] == 0)
        {
            (Jobs, _report, _placingSince) = ([], WorkloadReport.Empty, []);
            Survey.KeepOnly([]);
        }
        else if (!probe.Succeeded || !counts.SequenceEqual(_counts) || isOld)
        {
            ImmutableArray<JobStatus> jobs =
                await new JobClient(etcd, root, reservedPath).ListAsync(kind: null, stop).ConfigureAwait(false);
            (Jobs, _report) = (KeepsJobs ? jobs : [], ReportOf(jobs));
            _stopped = [.. jobs.Where(job => !JobAlerts.ShouldRun(job)).Select(job => (job.Kind, job.Id))];
            _expiries = jobs.Where(job => job.ExpiresAt is not null).DistinctBy(job => (job.Kind, job.Id))
                .ToDictionary(job => (job.Kind, job.Id), job => job.ExpiresAt);
            Survey.KeepOnly(jobs);
            _listed = (time.GetTimestamp(), probe.Header.Revision);
        }

        (_revision, _counts) = (probe.Header.Revision, counts);
    }

    // etcd does not record when a wait began, and the short wait of a start or a move must not be an alert.
    private WorkloadReport ReportOf(ImmutableArray<JobStatus> jobs)
    {
        Dictionary<(string Kind, string Id), DateTimeOffset?>? before = _placingSince;
        DateTimeOffset now = time.GetUtcNow();
        _placingSince = jobs.Where(job => job.IsBeingPlaced)
            .DistinctBy(job => (job.Kind, job.Id))
            .ToDictionary(job => (job.Kind, job.Id), job => before?.GetValueOrDefault((job.Kind, job.Id), now));
        return JobAlerts.ReportOf(jobs, job => _placingSince.GetValueOrDefault((job.Kind, job.Id)));
    }

    private static KeyRange[] RangesOf(JobKeys keys) =>
        [RangeOf(keys.Specs), RangeOf(keys.Claims), RangeOf(keys.Waits), RangeOf(keys.Reports)];

    private static KeyRange RangeOf<T>(KeyFamily<string, T> family) =>
        KeyRange.Prefix(ByteString.CopyFrom(family.Head));
}
