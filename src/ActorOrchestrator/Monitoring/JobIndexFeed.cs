using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;

namespace ActorOrchestrator.Monitoring;

/// <summary>Fills an index by one read in pages, and then follows watches until one fails. Thread-safe.</summary>
/// <remarks>Each family of keys has its own watch, because checkpoints and mail lie between them. So the index can show
/// half of a transaction for a moment, which is too short to become an alert.</remarks>
internal sealed class JobIndexFeed : IDisposable
{
    private readonly Lock _gate = new();
    private readonly CancellationTokenSource _stop = new();
    private readonly List<IEtcdWatcher> _watchers = [];
    private readonly IEtcdClient _etcd;
    private readonly JobIndex _index;
    private readonly TimeProvider _time;
    private readonly Task _loading;
    private volatile bool _hasEnded;

    public JobIndexFeed(IEtcdClient etcd, JobIndex index, TimeProvider time)
    {
        (_etcd, _index, _time) = (etcd, index, time);

        // The read continues when a caller stops waiting, so that even a slow one completes.
        _loading = LoadAsync(_stop.Token);
    }

    /// <summary>Whether the index misses changes, such as after a compaction, and must be replaced.</summary>
    public bool HasEnded => _hasEnded || _loading is { IsCompleted: true, IsCompletedSuccessfully: false };

    /// <exception cref="EtcdException">The read has failed, or a watch is interrupted.</exception>
    public async Task<T> QueryAsync<T>(Func<JobIndex, T> query, CancellationToken cancel)
    {
        await _loading.WaitAsync(cancel).ConfigureAwait(false);

        // In an index that is behind, commands that were handled long ago would seem to wait.
        EtcdException? trouble = _watchers.Select(watcher => watcher.Trouble).FirstOrDefault(one => one is not null);
        if (trouble is not null && !HasEnded)
        {
            throw trouble;
        }

        lock (_gate)
        {
            return query(_index);
        }
    }

    public void Dispose() => _stop.Cancel();

    private async Task LoadAsync(CancellationToken stop)
    {
        long revision = 0;
        foreach (JobPart part in Enum.GetValues<JobPart>())
        {
            var paging = new PagingOptions { Revision = revision };
            await foreach (RangePage page in
                _etcd.Kv.RangePagesAsync(_index.RangeOf(part), paging, stop).ConfigureAwait(false))
            {
                revision = page.Revision;
                foreach (KeyValue kv in page.Kvs)
                {
                    _index.Apply(part, kv, isDeleted: false, changedAt: null);
                }
            }
        }

        foreach (JobPart part in Enum.GetValues<JobPart>())
        {
            // Progress lets a quiet watch resume after a compaction. A lost session deletes all its claims at once.
            IEtcdWatcher watcher = _etcd.Watch.Open(
                new(_index.RangeOf(part)) { StartRevision = revision + 1, ProgressNotify = true, AllowPartial = true });
            _watchers.Add(watcher);
            _ = FollowAsync(part, watcher, stop);
        }
    }

    private async Task FollowAsync(JobPart part, IEtcdWatcher watcher, CancellationToken stop)
    {
        try
        {
            await foreach (WatchBatch batch in watcher.ReadAllAsync(stop).ConfigureAwait(false))
            {
                DateTimeOffset now = _time.GetUtcNow();
                lock (_gate)
                {
                    foreach (Event change in batch.Events)
                    {
                        _index.Apply(part, change.Kv, change.Type is Event.Types.EventType.Delete, now);
                    }
                }
            }
        }
        catch (Exception end) when (end is EtcdException or OperationCanceledException or ObjectDisposedException)
        {
            // If the cause lasts, the read of the next feed reports it.
        }
        finally
        {
            _hasEnded = true;
            await watcher.DisposeAsync().ConfigureAwait(false);
        }
    }
}
