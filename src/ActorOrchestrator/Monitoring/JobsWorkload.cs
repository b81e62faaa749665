using ActorOrchestrator.Etcd;
using ActorOrchestrator.Jobs;
using Google.Protobuf;

namespace ActorOrchestrator.Monitoring;

/// <summary>Summarizes the jobs during one leadership term, and publishes the summary when it has changed.</summary>
internal sealed class JobsWorkload(
    IEtcdClient etcd, JobKeys keys, InboxLimits limits, FenceToken term, TimeProvider time) : IWorkload, IDisposable
{
    private readonly JobIndexClient _index = new(etcd, keys, time);
    private readonly JobSummaryClient _stored = new(etcd, keys.Summary);

    public async Task<WorkloadReport> ReadAsync(long revision, CancellationToken stop)
    {
        bool isPublished = false;
        try
        {
            JobSummary summary = await _index.SummarizeAsync(revision, limits, stop).ConfigureAwait(false);
            DateTimeOffset now = time.GetUtcNow();
            ByteString? value = StoredSummary.Encode(summary, limits, term, now);
            isPublished = await TryStoreAsync(value, revision, stop).ConfigureAwait(false);
            return summary.ReportAt(now);
        }
        finally
        {
            // Readers would take the old summary for current. Even a full etcd accepts a delete.
            if (!isPublished && !stop.IsCancellationRequested)
            {
                await TryStoreAsync(value: null, revision, stop).ConfigureAwait(false);
            }
        }
    }

    public void Dispose() => _index.Dispose();

    private async Task<bool> TryStoreAsync(ByteString? value, long revision, CancellationToken stop)
    {
        try
        {
            await _stored.UpdateAsync(value, term, revision, stop).ConfigureAwait(false);
            return true;
        }
        catch (EtcdException)
        {
            return false; // The store has alerts of its own, and the next poll tries again.
        }
    }
}
