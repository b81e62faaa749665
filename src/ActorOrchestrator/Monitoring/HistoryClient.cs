using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;

namespace ActorOrchestrator.Monitoring;

/// <summary>Finds out whether etcd grows without being compacted. Calls must not overlap.</summary>
/// <param name="root">A key that the login may read.</param>
internal sealed class HistoryClient(IEtcdClient etcd, KeyPrefix root, TimeProvider time)
{
    private static readonly CallOptions Call = new() { Deadline = TimeSpan.FromSeconds(2) };

    private HistoryGrowth? _growth;
    private bool _wasCompacted;
    private bool _isEtcdItself;
    private bool _isUncompacted;

    public async Task<bool> IsUncompactedAsync(StoreInfo store, long revision, CancellationToken stop)
    {
        StoreStatus? status = store.Endpoints.Select(one => one.Space).MaxBy(one => one?.Usage?.Share);
        if (status?.Usage is not { } usage)
        {
            return _isUncompacted;
        }

        // The embedded etcd compacts by size, so it may wait long. It reports its quota, and has no free pages.
        _isEtcdItself |= usage.IsAssumed || status.SizeBytes != status.SizeInUseBytes;
        var current = new HistoryGrowth(revision, usage.UsedBytes, time.GetElapsedTime(0));
        // A quiet time must not dilute the growth that follows it.
        if (_growth is null || current.UsedBytes <= _growth.UsedBytes)
        {
            _growth = current;
        }

        if (!_isEtcdItself || _growth.SuspectRevision(usage, current.At, _wasCompacted) is not { } suspect)
        {
            return _isUncompacted = false;
        }

        try
        {
            var read = new RangeRequest { Key = root.Range.Key, Revision = suspect, CountOnly = true };
            await etcd.Kv.RangeAsync(read, Call, stop).ConfigureAwait(false);
            _isUncompacted = true;
        }
        catch (EtcdException gone) when (gone.Is(EtcdErrorTexts.Compacted) || gone.Is(EtcdErrorTexts.FutureRevision))
        {
            _wasCompacted = true;
            _growth = current;
            _isUncompacted = false;
        }
        catch (EtcdException)
        {
            // An outage has its own alert. What was known last stands.
        }

        return _isUncompacted;
    }
}
