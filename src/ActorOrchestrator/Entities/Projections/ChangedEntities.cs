using ActorOrchestrator.Context;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using Google.Protobuf;

namespace ActorOrchestrator.Entities.Projections;

/// <summary>Collects the entities of a kind that have changed. It keeps reading its watch while the projection is busy,
/// so a slow projection does not fall behind etcd's compaction. Thread-safe.</summary>
internal sealed class ChangedEntities : IAsyncDisposable
{
    // About 60 MB. Beyond that, all states are applied again.
    private const int MaxKeys = 500_000;

    private readonly Lock _lock = new();
    private readonly OrchestratorSetting _setting;
    private readonly EntityKeys _keys;
    private readonly ByteString _heartbeat;
    private readonly IEtcdWatcher _watcher;
    private readonly Task _collecting;
    private HashSet<ByteString> _changed = [];
    private TaskCompletionSource _arrived;
    private long _revision;

    /// <param name="revision">The changes after it are collected.</param>
    public ChangedEntities(OrchestratorSetting setting, EntityKeys keys, long revision)
    {
        _setting = setting;
        _keys = keys;
        _revision = revision;
        _arrived = new TaskCompletionSource(setting.Continuations);
        var states = KeyRange.Prefix(keys.Records);
        _heartbeat = states.End;
        var withHeartbeat = KeyRange.Between(states.Key, ByteString.CopyFrom([.. _heartbeat.Span, 0]));
        _watcher = setting.Etcd.Watch.Open(new(withHeartbeat) { StartRevision = revision + 1 });
        _collecting = CollectAsync();
    }

    public bool IsLive => _watcher.Phase is WatchPhase.Live;

    /// <summary>A write that moves the watch forward without a change of an entity.</summary>
    /// <remarks>The watch of a quiet kind gets no events, so its revision would fall behind etcd's compaction, and the
    /// next start would rebuild. A progress notification does not help everywhere: before 3.4.25 and 3.5.8 it can
    /// overtake events, and etcd's gRPC proxy sends none on request. So the watch also covers the first key after the
    /// states, which belongs to no kind.</remarks>
    public RequestOp Heartbeat => Op.Put(_heartbeat, ByteString.Empty);

    /// <summary>Completes when there is something to take.</summary>
    public Task Arrived => _arrived.Task;

    /// <returns>The ids, and the revision up to which they are complete. Null if changes were missed.</returns>
    /// <exception cref="EtcdException">etcd refuses the watch.</exception>
    public async ValueTask<(string[] Ids, long Revision)?> TakeAsync()
    {
        if (_collecting.IsCompleted)
        {
            await _collecting.ConfigureAwait(false);
            return null;
        }

        HashSet<ByteString> taken;
        long revision;
        lock (_lock)
        {
            taken = _changed;
            revision = _revision;
            _changed = [];
            _arrived = new TaskCompletionSource(_setting.Continuations);
        }

        return ([.. taken.Select(_keys.IdOf)], revision);
    }

    public ValueTask DisposeAsync() => _watcher.DisposeAsync();

    private async Task CollectAsync()
    {
        try
        {
            await foreach (WatchBatch batch in _watcher.ReadAllAsync(CancellationToken.None).ConfigureAwait(false))
            {
                if (!TryAdd(batch))
                {
                    return;
                }
            }
        }
        catch (EtcdException late) when (late.CompactRevision > 0)
        {
            // The end of this task says that changes were missed.
        }
    }

    private bool TryAdd(WatchBatch batch)
    {
        TaskCompletionSource? arrived;
        lock (_lock)
        {
            foreach (Event change in batch.Events)
            {
                _changed.Add(change.Kv.Key);
            }

            _changed.Remove(_heartbeat);
            _revision = Math.Max(_revision, batch.LastRevision);
            arrived = _changed.Count > 0 ? _arrived : null;
            if (_changed.Count > MaxKeys)
            {
                return false;
            }
        }

        arrived?.TrySetResult();
        return true;
    }
}
