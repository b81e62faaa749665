using ActorOrchestrator.Context.Options;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Jobs;
using ActorOrchestrator.Keys;

namespace ActorOrchestrator.Monitoring;

/// <summary>Reads what changes too often to be read after each change: all inboxes and schedules.</summary>
/// <remarks>It reads at most once in <see cref="Interval"/>, and not at all while the store's revision is the same.
/// </remarks>
internal sealed class JobSurvey(IEtcdClient etcd, KeyPrefix root, string reservedPath, TimeProvider time)
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(30);

    private static readonly CallOptions Call =
        new() { Deadline = TimeSpan.FromSeconds(5), Repeat = RepeatRule.Idempotent };

    private readonly KeyRange _entries =
        KeyRange.Prefix(new JobKeys(new ReservedKeys(root, reservedPath).Root).Inbox.All.Text);

    private long _revision;
    private long? _triedAt;

    public ImmutableArray<InboxStatus> Inboxes { get; private set; } = [];

    public ImmutableArray<ScheduleStatus> Schedules { get; private set; } = [];

    /// <summary>The last time at which the results are known to have been true. Ages are measured up to it: a command
    /// that was seen 20 seconds ago has probably been handled since.</summary>
    public DateTimeOffset AsOf { get; private set; }

    /// <summary>Why the last read failed; null if it did not. The results are then those of the read before.</summary>
    public Alert? Failure { get; private set; }

    /// <param name="revision">Of the store, just before this call.</param>
    /// <param name="hasSchedules">Whether any job is a schedule.</param>
    /// <param name="stop">Cancels the reads.</param>
    public async Task UpdateAsync(long revision, bool hasSchedules, CancellationToken stop)
    {
        DateTimeOffset now = time.GetUtcNow();
        if (revision == _revision)
        {
            AsOf = now;
            return;
        }

        if (_triedAt is { } last && time.GetElapsedTime(last) < Interval)
        {
            return;
        }

        try
        {
            Inboxes = await ReadInboxesAsync(stop).ConfigureAwait(false);
            Schedules = hasSchedules
                ? await new ScheduleClient(etcd, root, reservedPath).ListAsync(stop).ConfigureAwait(false)
                : [];
            (_revision, AsOf, Failure) = (revision, now, null);
        }
        catch (Exception failure) when (failure is JobException or EtcdException)
        {
            // The alerts about the states of jobs must not depend on this read.
            Failure = StoredAlertsClient.Unknown with { Text = $"Some alerts are missing: {failure.Message}" };
        }
        finally
        {
            // A read that fails, or is cancelled because it takes too long, is not repeated sooner either.
            _triedAt = time.GetTimestamp();
        }
    }

    /// <summary>Drops the results of jobs that have been deleted since the last read.</summary>
    public void KeepOnly(ImmutableArray<JobStatus> jobs)
    {
        if (Inboxes.IsEmpty && Schedules.IsEmpty)
        {
            return;
        }

        HashSet<(string Kind, string Id)> existing = [.. jobs.Select(job => (job.Kind, job.Id))];
        Inboxes = Inboxes.RemoveAll(inbox => !existing.Contains((inbox.Kind, inbox.Id)));
        Schedules = Schedules.RemoveAll(schedule => !existing.Contains((ScheduleDefinition.Kind, schedule.Name)));
    }

    // Listing reads every inbox that was ever used, also the empty ones.
    private async Task<ImmutableArray<InboxStatus>> ReadInboxesAsync(CancellationToken stop)
    {
        var count = new RangeRequest { Key = _entries.Key, RangeEnd = _entries.End, CountOnly = true };
        RangeResponse entries = await etcd.Kv.RangeAsync(count, Call, stop).ConfigureAwait(false);
        return entries.Count == 0
            ? []
            : await new JobClient(etcd, root, reservedPath).ListInboxesAsync(kind: null, stop).ConfigureAwait(false);
    }
}
