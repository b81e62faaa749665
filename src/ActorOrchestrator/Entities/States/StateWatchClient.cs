using System.Runtime.CompilerServices;
using System.Threading.Channels;
using ActorOrchestrator.Context;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Runtime;
using Google.Protobuf;

namespace ActorOrchestrator.Entities.States;

/// <summary>Lets any number of readers follow entities of one kind, through one watch that is open while there are
/// readers. Thread-safe.</summary>
/// <remarks>A reader joins the watch, then reads its key, and ignores the events up to that read. If the watch ends, as
/// after a compaction or an outage, each reader does that again.</remarks>
internal sealed class StateWatchClient(OrchestratorSetting setting, EntityKeys keys)
{
    private static readonly TimeSpan RetryPause = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan CheckInterval = TimeSpan.FromSeconds(1);

    private readonly Lock _lock = new();
    private readonly RetryBoard.Streak _failures = setting.Retries.For($"watching the states of {keys.Address.Kind}");
    private Feed? _feed;

    /// <exception cref="JobException">etcd refuses the watch, or the key is damaged.</exception>
    public async IAsyncEnumerable<StoredState> WatchAsync(string id, [EnumeratorCancellation] CancellationToken cancel)
    {
        StoredState? last = null;
        while (!setting.Ended.IsCancellationRequested)
        {
            await foreach (StoredState next in FollowOneFeedAsync(id, cancel).ConfigureAwait(false))
            {
                // The key also changes with the reminders.
                if (last is null || last.Value.State != next.State)
                {
                    last = next;
                    yield return next;
                }
            }
        }
    }

    private async IAsyncEnumerable<StoredState> FollowOneFeedAsync(
        string id, [EnumeratorCancellation] CancellationToken cancel)
    {
        var key = ByteString.CopyFromUtf8(keys.Record(id));
        var latest = Channel.CreateBounded<KeyValue>(new BoundedChannelOptions(1)
        {
            FullMode = BoundedChannelFullMode.DropOldest,
            AllowSynchronousContinuations = setting.IsSimulated,
        });
        Feed feed = Join(key, latest.Writer);
        try
        {
            RangeResponse? first =
                await JobClient.Guarded(mayWrite: false, () => TryReadAsync(feed, id, cancel)).ConfigureAwait(false);
            if (first is null)
            {
                yield break;
            }

            long readAt = first.Header.Revision;
            KeyValue? record = first.Kvs.FirstOrDefault();
            yield return new StoredState(id, EntityRecord.StateOf(record), record?.ModRevision ?? readAt);
            await foreach (KeyValue change in latest.Reader.ReadAllAsync(cancel).ConfigureAwait(false))
            {
                if (change.ModRevision > readAt)
                {
                    bool isDeletion = change.Version == 0;
                    yield return new(id, isDeletion ? null : EntityRecord.StateOf(change), change.ModRevision);
                }
            }
        }
        finally
        {
            await LeaveAsync(feed, key, latest.Writer).ConfigureAwait(false);
        }
    }

    /// <returns>Null if the reader is to begin again.</returns>
    private async Task<RangeResponse?> TryReadAsync(Feed feed, string id, CancellationToken cancel)
    {
        try
        {
            await feed.Watcher.Created.WaitAsync(cancel).ConfigureAwait(false);
            RangeResponse read = await setting.Reads.ReadAsync(keys.Record(id)).WaitAsync(cancel).ConfigureAwait(false);
            _failures.End();
            return read;
        }
        catch (Exception) when (setting.Ended.IsCancellationRequested)
        {
            return null; // The host has closed its client.
        }
        catch (EtcdException failure) when (failure.Class is not ErrorClass.Permanent)
        {
            _failures.Fail(StoreFailure.Of(failure));
            await Task.Delay(RetryPause, setting.Time, cancel).ConfigureAwait(false);
            return null;
        }
    }

    private Feed Join(ByteString key, ChannelWriter<KeyValue> reader)
    {
        Feed feed;
        bool isNew;
        lock (_lock)
        {
            isNew = _feed is null;
            feed = _feed ??= new Feed(setting.Etcd.Watch.Open(new(KeyRange.Prefix(keys.Records))));
            feed.Readers.TryAdd(key, []);
            feed.Readers[key].Add(reader);
        }

        if (isNew)
        {
            _ = DistributeAsync(feed);
            _ = CloseAfterOutageAsync(feed.Watcher);
        }

        return feed;
    }

    private ValueTask LeaveAsync(Feed feed, ByteString key, ChannelWriter<KeyValue> reader)
    {
        lock (_lock)
        {
            feed.Readers[key].Remove(reader);
            if (feed.Readers[key].Count == 0)
            {
                feed.Readers.Remove(key);
            }

            if (feed.Readers.Count > 0)
            {
                return ValueTask.CompletedTask;
            }

            Retire(feed);
        }

        return feed.Watcher.DisposeAsync();
    }

    private void Retire(Feed feed)
    {
        if (_feed == feed)
        {
            _feed = null;
        }
    }

    private async Task DistributeAsync(Feed feed)
    {
        try
        {
            await foreach (WatchBatch batch in feed.Watcher.ReadAllAsync(setting.Ended).ConfigureAwait(false))
            {
                foreach (Event change in batch.Events)
                {
                    foreach (ChannelWriter<KeyValue> reader in ReadersOf(feed, change.Kv.Key))
                    {
                        reader.TryWrite(change.Kv);
                    }
                }
            }
        }
        catch (Exception end) when (end is EtcdException or OperationCanceledException)
        {
            // The readers open another watch. If the cause lasts, that one reports it to them.
        }

        ChannelWriter<KeyValue>[] all;
        lock (_lock)
        {
            Retire(feed);
            all = [.. feed.Readers.Values.SelectMany(readers => readers)];
        }

        Array.ForEach(all, reader => reader.TryComplete());
    }

    // A watch resumes at its next revision. After a restore, it would wait silently until the store gets there again.
    private async Task CloseAfterOutageAsync(IEtcdWatcher watcher)
    {
        try
        {
            await watcher.Created.WaitAsync(setting.Ended).ConfigureAwait(false);
            while (watcher is { Phase: WatchPhase.Live, NextRevision: var next }
                && (await setting.Reads.ReadAsync(keys.Layout).ConfigureAwait(false)).Header.Revision + 1 >= next)
            {
                await Task.Delay(CheckInterval, setting.Time, setting.Ended).ConfigureAwait(false);
            }
        }
        catch (Exception end) when (end is EtcdException or OperationCanceledException or ObjectDisposedException)
        {
            // The readers open another watch. If the cause lasts, that one reports it to them.
        }

        await watcher.DisposeAsync().ConfigureAwait(false);
    }

    private ChannelWriter<KeyValue>[] ReadersOf(Feed feed, ByteString key)
    {
        lock (_lock)
        {
            return feed.Readers.TryGetValue(key, out HashSet<ChannelWriter<KeyValue>>? readers) ? [.. readers] : [];
        }
    }

    private sealed class Feed(IEtcdWatcher watcher)
    {
        public IEtcdWatcher Watcher => watcher;

        public Dictionary<ByteString, HashSet<ChannelWriter<KeyValue>>> Readers { get; } = [];
    }
}
