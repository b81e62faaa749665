using ActorOrchestrator.Entities;
using ActorOrchestrator.Entities.Projections;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Jobs;
using ActorOrchestrator.Keys;

namespace ActorOrchestrator.Monitoring;

/// <summary>Adds the lag of projections to a summary of the jobs. It is the age of their checkpoints, so it also grows
/// while a projection hangs, fails or has no process.</summary>
internal sealed class ProjectionLagClient(IEtcdClient etcd, JobKeys keys, TimeProvider time)
{
    private static readonly TimeSpan LongLag = TimeSpan.FromMinutes(1);

    public async Task<JobSummary> AddToAsync(JobSummary jobs, CancellationToken stop)
    {
        if (jobs.EntityKinds == 0)
        {
            return jobs;
        }

        string prefix = new EntityInboxKeys(keys.Inbox.Root).Projection("");
        List<ProjectionLag> lags = [];
        foreach (KeyValue numbering in await ReadAsync(KeyRange.Prefix(prefix), stop).ConfigureAwait(false))
        {
            string name = numbering.Key.ToStringUtf8()[prefix.Length..];
            var key = KeyRange.Single(keys.Checkpoint(JobAddress.Of(name, name)).Bytes);
            IList<KeyValue> saved = await ReadAsync(key, stop).ConfigureAwait(false);
            if (ProjectionCheckpoint.Decode(saved.FirstOrDefault()?.Value) is { } checkpoint)
            {
                lags.Add(new ProjectionLag(name, checkpoint));
            }
        }

        DateTimeOffset now = time.GetUtcNow();
        IEnumerable<Alert> alerts = lags.Where(lag => lag.At(now) >= LongLag).Select(AlertOf);
        return jobs with { Projections = lags, Alerts = jobs.Alerts.AddRange(alerts) };
    }

    private static Alert AlertOf(ProjectionLag lag)
    {
        string cause = lag.Checkpoint.IsRebuilding ? ", and is applying all states again" : "";
        string text = $"The projection is over a minute behind{cause}. Run `ao job show {lag.Name}/{lag.Name}`.";
        return new Alert(Severity.Warning, Area.Job, $"{lag.Name}/{lag.Name}", text)
        {
            Code = "AO-JOB-0339",
            Since = lag.Checkpoint.CompleteAt,
        };
    }

    private async Task<IList<KeyValue>> ReadAsync(KeyRange range, CancellationToken stop) =>
        (await EntityStoreClient.ReadAsync(etcd, [Op.Get(range)], stop).ConfigureAwait(false))[0].Kvs;
}
