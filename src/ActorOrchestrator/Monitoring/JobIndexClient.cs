using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Jobs;

namespace ActorOrchestrator.Monitoring;

/// <summary>Answers from an index of all jobs, which it loads at the first use and replaces when its feed has ended.
/// Thread-safe, but calls of <see cref="SummarizeAsync"/> do not overlap.</summary>
internal sealed class JobIndexClient(IEtcdClient etcd, JobKeys keys, TimeProvider time) : IDisposable
{
    private static readonly CallOptions Call = new() { Deadline = TimeSpan.FromSeconds(5) };

    private readonly Lock _gate = new();
    private readonly EntityBacklogClient _entities = new(etcd, keys.Inbox, time);
    private JobIndexFeed? _feed;
    private long _revision;
    private volatile bool _needsIndex;

    /// <param name="revision">Of the store, just before this call.</param>
    /// <param name="limits">For the alerts.</param>
    /// <param name="stop">Stops waiting.</param>
    public async Task<JobSummary> SummarizeAsync(long revision, InboxLimits limits, CancellationToken stop)
    {
        if (revision < _revision)
        {
            Unload(); // etcd was restored, and the watches wait for revisions of its earlier history.
        }

        // Many clusters never have a job, and need no watches.
        if (!_needsIndex && revision != _revision)
        {
            var specs = KeyRange.Prefix(JobKeys.PrefixOf(keys.Specs));
            var count = new RangeRequest { Key = specs.Key, RangeEnd = specs.End, CountOnly = true };
            _needsIndex = (await etcd.Kv.RangeAsync(count, Call, stop).ConfigureAwait(false)).Count > 0;
        }

        _revision = revision;
        if (!_needsIndex)
        {
            return await _entities.AddToAsync(JobSummary.Empty, revision, limits, stop).ConfigureAwait(false);
        }

        bool isFull = await new JobListClient(etcd, keys).IsFullAsync(stop).ConfigureAwait(false);
        JobSummary jobs = await Feed().QueryAsync(Summarize, stop).ConfigureAwait(false);
        jobs = await _entities.AddToAsync(jobs, revision, limits, stop).ConfigureAwait(false);
        return await new ProjectionLagClient(etcd, keys, time).AddToAsync(jobs, stop).ConfigureAwait(false);

        JobSummary Summarize(JobIndex index)
        {
            index.IsStoreFull = isFull;
            return JobSummarizer.Summarize(index, limits, time.GetUtcNow());
        }
    }

    /// <inheritdoc cref="JobIndex.Find"/>
    public Task<JobPage> FindAsync(Func<JobRow, bool>? filter, int offset, int limit, CancellationToken stop) =>
        Feed().QueryAsync(index => index.Find(filter, offset, limit), stop);

    /// <summary>Closes the watches and frees the index, until the next use.</summary>
    public void Unload()
    {
        lock (_gate)
        {
            _feed?.Dispose();
            _feed = null;
        }
    }

    public void Dispose() => Unload();

    private JobIndexFeed Feed()
    {
        lock (_gate)
        {
            _needsIndex = true;
            if (_feed is null or { HasEnded: true })
            {
                _feed?.Dispose();
                _feed = new JobIndexFeed(etcd, new JobIndex(keys), time);
            }

            return _feed;
        }
    }
}
