using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Keys;
using ActorOrchestrator.Keys.Snapshots;
using Google.Protobuf;

namespace ActorOrchestrator.Testing.Hosting;

/// <summary>All keys of a test's etcd, kept current by one watch. So a look at them costs only what has changed.
/// Calls do not overlap.</summary>
internal sealed class StoreCopy(IEtcdClient etcd) : IAsyncDisposable
{
    // Only a watch of all keys has an event for every revision, and so shows when it has caught up.
    private static readonly KeyRange All = KeyRange.Between(ByteString.CopyFrom(0), ByteString.CopyFrom(0));

    private KeyMap _keys = KeyMap.Empty;
    private long _revision;
    private IEtcdWatcher? _watcher;
    private IAsyncEnumerator<WatchBatch> _batches = null!;
    private Task<bool> _next = null!;

    /// <summary>Completes when etcd has changed since the last read.</summary>
    public Task Changed => _next;

    /// <returns>The keys at a revision that is no older than this call.</returns>
    public async Task<KeyMap> ReadAsync()
    {
        var any = new RangeRequest { Key = All.Key, CountOnly = true };
        long current = (await etcd.Kv.RangeAsync(any).ConfigureAwait(false)).Header.Revision;
        while (_revision < current)
        {
            if (_watcher is null || !await TryFollowAsync().ConfigureAwait(false))
            {
                await ListAsync().ConfigureAwait(false);
            }
        }

        return _keys;
    }

    public ValueTask DisposeAsync() => _watcher?.DisposeAsync() ?? ValueTask.CompletedTask;

    private async Task ListAsync()
    {
        await DisposeAsync().ConfigureAwait(false);
        RangeResponse listed = await etcd.Kv.GetAsync(All).ConfigureAwait(false);
        _keys = KeyMap.FromOrdered([.. listed.Kvs.Select(KeyState.Of)]);
        _revision = listed.Header.Revision;
        _watcher = etcd.Watch.Open(new(All) { StartRevision = _revision + 1 });
        _batches = _watcher.ReadAllAsync().GetAsyncEnumerator();
        _next = _batches.MoveNextAsync().AsTask();
    }

    /// <returns>False if a compaction has ended the watch.</returns>
    private async Task<bool> TryFollowAsync()
    {
        try
        {
            ObjectDisposedException.ThrowIf(!await _next.ConfigureAwait(false), etcd);
        }
        catch (EtcdException late) when (late.CompactRevision > 0)
        {
            return false;
        }

        foreach (KeyValue changed in _batches.Current.Events.Select(change => change.Kv))
        {
            _keys = changed.Version == 0 ? _keys.Remove(new EtcdKey(changed.Key)) : _keys.Set(KeyState.Of(changed));
            _revision = changed.ModRevision;
        }

        _next = _batches.MoveNextAsync().AsTask();
        return true;
    }
}
