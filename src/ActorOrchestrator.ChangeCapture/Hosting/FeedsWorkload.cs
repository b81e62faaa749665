using ActorOrchestrator.ChangeCapture.Operations;
using ActorOrchestrator.Monitoring;

namespace ActorOrchestrator.ChangeCapture.Hosting;

/// <summary>The feeds of a cluster.</summary>
internal sealed class FeedsWorkload(IEtcdClient etcd, string cluster, TimeProvider time) : IWorkload
{
    private readonly FeedClient _feeds = new(etcd, cluster, time);

    public async Task<WorkloadReport> ReadAsync(long revision, CancellationToken stop) =>
        FeedAlerts.ReportOf(await _feeds.ListAsync(stop).ConfigureAwait(false), time.GetUtcNow());
}
