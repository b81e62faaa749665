using ActorOrchestrator.Commits;
using ActorOrchestrator.Entities;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Inboxes;
using ActorOrchestrator.Keys;

namespace ActorOrchestrator.Monitoring;

/// <summary>Adds the entities to a summary of the jobs. Its reads grow neither with their number nor with their calls.
/// Calls do not overlap.</summary>
internal sealed class EntityBacklogClient(IEtcdClient etcd, InboxKeys keys, TimeProvider time)
{
    private SortedDictionary<string, int> _kinds = new(StringComparer.Ordinal);
    private long _revision;

    /// <inheritdoc cref="JobIndexClient.SummarizeAsync" path="/param"/>
    public async Task<JobSummary> AddToAsync(JobSummary jobs, long revision, InboxLimits limits, CancellationToken stop)
    {
        if (revision != _revision)
        {
            _kinds = await EntityStoreClient.ListKindsAsync(etcd, keys, stop).ConfigureAwait(false);
            _revision = revision;
        }

        List<PartitionIds> ids = [];
        foreach ((string kind, int partitions) in _kinds)
        {
            JobTally[] states = [.. jobs.Jobs.Where(tally => IsOwn(tally.Kind))];
            EntityBacklog backlog = await ReadAsync(new(kind, partitions, states), stop).ConfigureAwait(false);
            ids.AddRange(backlog.Ids);
            bool isOfJobs = partitions == 0 && states is not [];
            jobs = jobs with
            {
                EntityKinds = _kinds.Count,
                Alerts = jobs.Alerts.AddRange(backlog.AlertsAt(time.GetUtcNow(), limits)),
                Inboxes =
                    isOfJobs ? jobs.Inboxes : jobs.Inboxes.RemoveAll(tally => IsOwn(tally.Kind)).Add(backlog.Tally),
            };

            bool IsOwn(string name) => name.Equals(kind, StringComparison.Ordinal);
        }

        if (ids is [])
        {
            return jobs;
        }

        List<Alert> alerts = [.. IdAlerts.OfMemory(ids, jobs.Members.ContainsKey)];
        if (await ReadUsageAsync().ConfigureAwait(false) is { } usage && IdAlerts.OfStore(ids, usage) is { } filling)
        {
            alerts.Add(filling);
        }

        return jobs with { Alerts = jobs.Alerts.AddRange(alerts) };
    }

    private async Task<StoreUsage?> ReadUsageAsync()
    {
        var store = new EtcdCommitStore(etcd);
        try
        {
            StatusResponse status = await store.StatusAsync().ConfigureAwait(false);
            var quota = new StoreQuota(store, keys.Quota, StoreUsage.DefaultQuota);
            return await quota.UsageOfAsync(status).ConfigureAwait(false);
        }
        catch (EtcdException denied) when (denied.Status is GrpcStatusCode.PermissionDenied)
        {
            // Some releases of etcd tell their status only to root. That must not hide the other alerts.
            return null;
        }
    }

    private async Task<EntityBacklog> ReadAsync(EntityBacklog kind, CancellationToken stop)
    {
        var own = new EntityKeys(new EntityInboxKeys(keys.Root), kind.Kind);
        List<RequestOp> reads =
        [
            Op.Get(KeyRange.Prefix(own.Reports)),
            InboxClient.First(own.Inbox.Entries(own.Address, InboxKeys.DeadLetters), limit: 1),
        ];
        if (kind.NeedsCount)
        {
            // Not otherwise, because etcd also walks all commands that were handled since its last compaction.
            reads.Add(TxnParts.Count(own.Inbox.Entries(own.Address, InboxKeys.Commands)));
        }

        RangeResponse[] read = await EntityStoreClient.ReadAsync(etcd, reads, stop).ConfigureAwait(false);
        return kind with
        {
            Reports = [.. read[0].Kvs.Select(report => PartitionReport.Decode(report.Value)).OfType<PartitionReport>()],
            DeadLetters = read[1].Count,
            FirstDeadLetter = read[1].Kvs is [var dead] ? LateEntity.Of(StoredMessage.Of(own.Inbox, dead)) : null,
            CountedCommands = kind.NeedsCount ? read[2].Count : null,
        };
    }
}
