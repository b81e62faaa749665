using ActorOrchestrator.Etcd;
using ActorOrchestrator.Jobs;

namespace ActorOrchestrator.Monitoring;

/// <summary>The jobs for the dashboard and <c>ao status</c>: from the leader's summary, or from an index of its own
/// while there is no summary or a list needs more. Thread-safe, but calls of <see cref="ReadAsync"/> do not overlap.
/// </summary>
internal sealed class JobSummaryReader(IEtcdClient etcd, JobKeys keys, TimeProvider time) : IDisposable
{
    // Somebody who has searched is likely to search again.
    private static readonly TimeSpan KeepIndex = TimeSpan.FromMinutes(5);

    private readonly Lock _gate = new();
    private readonly JobIndexClient _index = new(etcd, keys, time);
    private readonly JobSummaryClient _stored = new(etcd, keys.Summary);
    private long? _searchedAt;

    /// <inheritdoc cref="IWorkload.ReadAsync"/>
    public async Task<JobSummary> ReadAsync(long revision, CancellationToken stop)
    {
        StoredSummary stored = await _stored.ReadAsync(revision, stop).ConfigureAwait(false);
        lock (_gate)
        {
            // While lists come from the index, so do the counts beside them.
            bool needsIndex = _searchedAt is { } at && time.GetElapsedTime(at) < KeepIndex;
            if (stored.Term is { } current && !needsIndex)
            {
                _index.Unload();
                return current.Summary;
            }
        }

        return await _index.SummarizeAsync(revision, stored.Limits, stop).ConfigureAwait(false);
    }

    /// <inheritdoc cref="JobIndex.Find"/>
    public Task<JobPage> FindAsync(
        JobSummary summary, Func<JobRow, bool>? filter, int offset, int limit, CancellationToken stop)
    {
        if (filter is null && Math.Min((long)offset + limit, summary.Count) <= summary.FirstRows.Length)
        {
            return Task.FromResult(new JobPage([.. summary.FirstRows.Skip(offset).Take(limit)], summary.Count));
        }

        lock (_gate)
        {
            _searchedAt = time.GetTimestamp();
        }

        return _index.FindAsync(filter, offset, limit, stop);
    }

    /// <inheritdoc cref="JobIndexClient.Unload"/>
    public void Unload() => _index.Unload();

    public void Dispose() => _index.Dispose();
}
