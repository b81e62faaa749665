using ActorOrchestrator.Activations;
using ActorOrchestrator.Context;
using ActorOrchestrator.Entities.Ids;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Inboxes;
using Google.Protobuf;

namespace ActorOrchestrator.Entities;

/// <summary>Stores the calls of this process, and waits for their replies. Thread-safe.</summary>
/// <remarks>A reply is a key, so a caller can always read it. One watch on the replies to this process only saves those
/// reads, and nothing depends on it.</remarks>
internal sealed class StoredCalls(OrchestratorSetting setting, EntityInboxKeys keys, EnqueueClient sender)
{
    private static readonly TimeSpan FirstPause = TimeSpan.FromMilliseconds(5);
    private static readonly TimeSpan UsualPause = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan MaxPause = TimeSpan.FromSeconds(30);

    private readonly Lock _lock = new();
    private readonly IdKeyClient _ids = new(setting, keys);

    // A result of null says that the watch has ended.
    private readonly Dictionary<string, TaskCompletionSource<ByteString?>> _waiting = new(StringComparer.Ordinal);
    private readonly Dictionary<(string Kind, string Entity), int> _callsPerEntity = [];
    private IEtcdWatcher? _watcher;

    /// <param name="onSettled">Called once, when the call is stored or has failed.</param>
    /// <param name="onWaiting">Called after a second without a reply, and then less and less often.</param>
    /// <returns>Null if the call was stored, and the time is over.</returns>
    /// <exception cref="JobException">It was not stored.</exception>
    public async Task<ByteString?> CallAsync(
        OutgoingMessage call, JobOptions options, TimeSpan timeout, Action onSettled, Func<Task>? onWaiting,
        CancellationToken cancel)
    {
        TimeSpan began = setting.Now;
        var reply = new TaskCompletionSource<ByteString?>(setting.Continuations);
        IEtcdWatcher? watcher = null;
        try
        {
            bool isWatched;
            bool isNew;
            try
            {
                watcher = Register(call, reply);
                isWatched = watcher.Phase is WatchPhase.Live;
                isNew = await StoreAsync(call, options, cancel).ConfigureAwait(false);
            }
            finally
            {
                onSettled();
            }

            isWatched &= isNew;
            bool isWatchLost = false;
            TimeSpan storedAt = setting.Now;
            while (began + timeout - setting.Now is { Ticks: > 0 } left && !setting.Ended.IsCancellationRequested)
            {
                TimeSpan pause = PauseAfter(setting.Now - storedAt, isWatched);
                Task waiting = reply.Task.WaitAsync(left < pause ? left + FirstPause : pause, setting.Time, cancel);
                await waiting.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                cancel.ThrowIfCancellationRequested();
                if (reply.Task.IsCompleted)
                {
                    if (await reply.Task.ConfigureAwait(false) is { } watched)
                    {
                        return watched;
                    }

                    reply = new TaskCompletionSource<ByteString?>(); // From now on, it only reads.
                    isWatchLost = true;
                }

                // A reply that this read misses comes through a watch that is live by now.
                bool isLive = !isWatchLost && watcher.Phase is WatchPhase.Live;
                Found found = await TryReadAsync(call, isNew).WaitAsync(cancel).ConfigureAwait(false);
                if (found.IsIdFree)
                {
                    call = call with { ReplacedEntry = found.FailedEntry };
                    isNew = await StoreAsync(call, options, cancel).ConfigureAwait(false);
                }
                else if (found.Reply is { } read)
                {
                    // After a restore, the watch waits for revisions of an earlier history.
                    if (isWatched && !reply.Task.IsCompleted)
                    {
                        await CloseAsync(watcher).ConfigureAwait(false);
                    }

                    return read;
                }

                isWatched = isNew && isLive && !found.HasFailed;
                if (onWaiting is not null && setting.Now - storedAt >= UsualPause)
                {
                    await onWaiting().ConfigureAwait(false);
                }
            }

            return null;
        }
        finally
        {
            if (watcher is not null)
            {
                Unregister(call);
            }
        }
    }

    // A watched call reads only in case the watch is wrong. For any other, a pause delays the reply.
    private static TimeSpan PauseAfter(TimeSpan waited, bool isWatched)
    {
        TimeSpan pause = (isWatched, IsYoung: waited < UsualPause) switch
        {
            (true, true) => UsualPause - waited,
            (true, false) => waited * 3,
            (false, true) => waited,
            (false, false) => waited / 2,
        };
        return TimeSpan.FromTicks(Math.Clamp(pause.Ticks, FirstPause.Ticks, MaxPause.Ticks));
    }

    private Task<bool> StoreAsync(OutgoingMessage call, JobOptions options, CancellationToken cancel) =>
        setting.Telemetry.Jobs.CountAsync(call.To.Kind, sender.SendAsync(call, options, revived: null, cancel));

    private async Task<Found> TryReadAsync(OutgoingMessage call, bool isNew)
    {
        try
        {
            return isNew
                ? new Found((await setting.Reads.GetAsync(keys.Reply(call.Stamp)).ConfigureAwait(false))?.Value)
                : await ReadFirstReplyAsync(call).ConfigureAwait(false);
        }
        catch (EtcdException failure) when (failure.Class is not ErrorClass.Permanent)
        {
            return new Found(Reply: null) { HasFailed = true }; // The next read may succeed in time.
        }
    }

    private async Task<Found> ReadFirstReplyAsync(OutgoingMessage call)
    {
        IdHolder? holder = await _ids.ReadAsync(call).ConfigureAwait(false);
        if (holder is null or IdHolder.Failed)
        {
            return new Found(Reply: null) { IsIdFree = true, FailedEntry = holder?.Entry };
        }

        if (holder is IdHolder.Waiting)
        {
            return default;
        }

        if (!IdKeyClient.IsRepetition(call, holder))
        {
            throw await _ids.RefusalOfAsync(call, holder).ConfigureAwait(false);
        }

        if (holder is IdHolder.Replied replied)
        {
            return new Found(replied.Reply);
        }

        // Without a fingerprint, the holder may be a different command.
        if (holder is IdHolder.Delivered { Fingerprint.IsKnown: true } enqueued
            && await _ids.WasAppliedAsync(call, enqueued).ConfigureAwait(false))
        {
            return new Found(StoredReply.Expired(new StoredMessage(call.Stamp, call.Value).Header!));
        }

        throw new JobException(
            JobException.NotDeliveredCode,
            $"The id {call.Id} belongs to an enqueued command, which has no reply. If that is a dead letter, retry or "
                + "discard it with `ao inbox`.",
            isOutcomeUnknown: true);
    }

    private IEtcdWatcher Register(OutgoingMessage call, TaskCompletionSource<ByteString?> reply)
    {
        (string Kind, string Entity) receiver = (call.To.Kind, call.Entity!);
        IEtcdWatcher opened;
        lock (_lock)
        {
            // However many entities are flooded, as many places stay free as each of them has.
            int own = _callsPerEntity.GetValueOrDefault(receiver);
            if (own >= Limits.PendingGroups - _waiting.Count)
            {
                throw new JobException(
                    "AO-JOB-0330",
                    $"{_waiting.Count} calls of this process wait for replies, {own} of them from "
                        + $"{receiver.Kind}/{receiver.Entity}.");
            }

            IEtcdWatcher? open = _watcher;
            _watcher ??= setting.Etcd.Watch.Open(new(KeyRange.Prefix(keys.RepliesTo(call.Stamp))) { NoDelete = true });
            _waiting.Add(keys.Reply(call.Stamp), reply);
            _callsPerEntity[receiver] = own + 1;
            if (open is not null)
            {
                return open;
            }

            opened = _watcher;
        }

        _ = FollowAsync(opened);
        return opened;
    }

    private void Unregister(OutgoingMessage call)
    {
        (string Kind, string Entity) receiver = (call.To.Kind, call.Entity!);
        lock (_lock)
        {
            _waiting.Remove(keys.Reply(call.Stamp));
            if (--_callsPerEntity[receiver] == 0)
            {
                _callsPerEntity.Remove(receiver);
            }
        }
    }

    private async Task FollowAsync(IEtcdWatcher watcher)
    {
        try
        {
            await foreach (WatchBatch batch in watcher.ReadAllAsync(setting.Ended).ConfigureAwait(false))
            {
                foreach (Event put in batch.Events)
                {
                    Find(put.Kv.Key.ToStringUtf8())?.TrySetResult(put.Kv.Value);
                }
            }
        }
        catch (Exception end) when (end is EtcdException or OperationCanceledException)
        {
            // The next call opens another watch. If the cause lasts, its own requests report it.
        }

        await CloseAsync(watcher).ConfigureAwait(false);
    }

    private TaskCompletionSource<ByteString?>? Find(string key)
    {
        lock (_lock)
        {
            return _waiting.GetValueOrDefault(key);
        }
    }

    private ValueTask CloseAsync(IEtcdWatcher watcher)
    {
        TaskCompletionSource<ByteString?>[] unwatched = [];
        lock (_lock)
        {
            if (_watcher == watcher)
            {
                _watcher = null;
                unwatched = [.. _waiting.Values];
            }
        }

        Array.ForEach(unwatched, reply => reply.TrySetResult(null));
        return watcher.DisposeAsync();
    }

    private readonly record struct Found(ByteString? Reply)
    {
        /// <summary>Whether the call can be stored now, because the key of its id is gone or belongs to a failure.
        /// </summary>
        public bool IsIdFree { get; init; }

        public string? FailedEntry { get; init; }

        public bool HasFailed { get; init; }
    }
}
