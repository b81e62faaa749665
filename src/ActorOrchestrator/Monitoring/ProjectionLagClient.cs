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
        return jobs with { Projections = lags, Alerts = jobs.Alerts.AddRange(lags.SelectMany(AlertsOf)) };

        IEnumerable<Alert> AlertsOf(ProjectionLag lag)
        {
            ProjectionFailure? failure = lag.Checkpoint.Failure;
            if (failure?.Entities.Count > 0)
            {
                string others = failure.States > 1 ? $" and {failure.States - 1} more" : "";
                yield return AlertOf(lag, "AO-JOB-0346", $"cannot apply the entity {failure.Entities[0]}{others}");
            }

            if (lag.At(now) >= LongLag)
            {
                string cause = lag.Checkpoint.IsRebuilding ? ", and is applying all states again" : "";
                yield return AlertOf(lag, "AO-JOB-0339", $"is over a minute behind{cause}");
            }
        }
    }

    private static Alert AlertOf(ProjectionLag lag, string code, string trouble)
    {
        string job = $"{lag.Name}/{lag.Name}";
        string error = lag.Checkpoint.Failure is { } failure ? $" The error: {failure.Error}" : "";
        return new Alert(Severity.Warning, Area.Job, job, $"The projection {trouble}. Run `ao job show {job}`.{error}")
        {
            Code = code,
            Since = lag.Checkpoint.CompleteAt,
        };
    }

    private async Task<IList<KeyValue>> ReadAsync(KeyRange range, CancellationToken stop) =>
        (await EntityStoreClient.ReadAsync(etcd, [Op.Get(range)], stop).ConfigureAwait(false))[0].Kvs;
}
