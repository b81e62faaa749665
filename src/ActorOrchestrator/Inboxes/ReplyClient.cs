using ActorOrchestrator.Activations;
using ActorOrchestrator.Context;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using Google.Protobuf;

namespace ActorOrchestrator.Inboxes;

/// <summary>Stores the calls of this process, and waits for their replies. Thread-safe.</summary>
/// <remarks>A reply is a key, so a caller can always read it. One watch on the replies to this process only saves those
/// reads, and nothing depends on it.</remarks>
internal sealed class ReplyClient(
    OrchestratorSetting setting, InboxKeys keys, EnqueueClient sender, CancellationToken ended)
{
    private static readonly TimeSpan FirstPause = TimeSpan.FromMilliseconds(5);
    private static readonly TimeSpan MaxPause = TimeSpan.FromSeconds(1);

    private readonly Lock _lock = new();
    private readonly Dictionary<string, TaskCompletionSource<ByteString>> _waiting = new(StringComparer.Ordinal);
    private IEtcdWatcher? _watcher;

    /// <param name="onWaiting">Called about once a second while there is no reply.</param>
    /// <returns>Null if the call was stored, and the time is over.</returns>
    /// <exception cref="JobException">It was not stored, or its id has no reply.</exception>
    public async Task<ByteString?> CallAsync(
        OutgoingMessage call, JobOptions options, TimeSpan timeout, Func<Task>? onWaiting, CancellationToken cancel)
    {
        TimeSpan deadline = setting.Now + timeout;
        string key = keys.Reply(call.Stamp);
        var reply = new TaskCompletionSource<ByteString>(setting.Continuations);
        IEtcdWatcher watcher = Register(call.Stamp, reply);
        try
        {
            bool isWatched = watcher.Phase is WatchPhase.Live;
            bool isNew = await StoreAsync(call, options, cancel).ConfigureAwait(false);
            isWatched &= isNew;
            TimeSpan pause = isWatched ? MaxPause : FirstPause;
            while (deadline - setting.Now is var left && left > TimeSpan.Zero && !ended.IsCancellationRequested)
            {
                Task waiting = reply.Task.WaitAsync(left < pause ? left + FirstPause : pause, setting.Time, cancel);
                await waiting.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                cancel.ThrowIfCancellationRequested();
                if (reply.Task.IsCompleted)
                {
                    return await reply.Task.ConfigureAwait(false);
                }

                Found found = await TryReadAsync(call, isNew).WaitAsync(cancel).ConfigureAwait(false);
                if (!isNew && call.FailedEntry is null && found.Reply is [(byte)RememberedId.Released, ..])
                {
                    call = call with { FailedEntry = found.Entry };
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

                if (pause == MaxPause && onWaiting is not null)
                {
                    await onWaiting().ConfigureAwait(false);
                }

                pause = pause * 2 < MaxPause ? pause * 2 : MaxPause;
            }

            return null;
        }
        finally
        {
            lock (_lock)
            {
                _waiting.Remove(key);
            }
        }
    }

    private Task<bool> StoreAsync(OutgoingMessage call, JobOptions options, CancellationToken cancel) =>
        setting.Telemetry.Jobs.CountAsync(call.To.Kind, sender.SendAsync(call, options, revived: null, cancel));

    private async Task<Found> TryReadAsync(OutgoingMessage call, bool isNew)
    {
        try
        {
            return isNew
                ? new Found(await ReadAsync(keys.Reply(call.Stamp)).ConfigureAwait(false), Entry: null)
                : await ReadFirstReplyAsync(call).ConfigureAwait(false);
        }
        catch (EtcdException failure) when (failure.Class is not ErrorClass.Permanent)
        {
            return default; // The next read may succeed within the call's timeout.
        }
    }

    private async Task<Found> ReadFirstReplyAsync(OutgoingMessage call)
    {
        string seen = keys.Seen(call.To, InboxKeys.SeenNameAt(call.Entity, InboxKeys.SeenName(call.Id, call.Stamp)));
        if ((await ReadAsync(seen).ConfigureAwait(false))?.ToStringUtf8() is { } entry)
        {
            // One commit removes the entry and stores the reply, so the reply is read last.
            if (await ReadAsync(keys.Entry(call.To, entry)).ConfigureAwait(false) is not null)
            {
                return default;
            }

            if (await ReadAsync(keys.Reply(InboxKeys.StampOf(entry))).ConfigureAwait(false) is { } reply)
            {
                return new Found(reply, entry);
            }

            // A reply is deleted only together with its id.
            if (entry.Equals((await ReadAsync(seen).ConfigureAwait(false))?.ToStringUtf8(), StringComparison.Ordinal))
            {
                throw new JobException(
                    "AO-JOB-0321",
                    $"The id {call.Id} belongs to a command that was enqueued or discarded, and has no reply.");
            }
        }

        throw new JobException(
            "AO-JOB-0322",
            $"The id {call.Id} has no reply, because its window has just ended.",
            isOutcomeUnknown: true);
    }

    private async Task<ByteString?> ReadAsync(string key) =>
        (await setting.Reads.GetAsync(key).ConfigureAwait(false))?.Value;

    private IEtcdWatcher Register(string stamp, TaskCompletionSource<ByteString> reply)
    {
        IEtcdWatcher opened;
        lock (_lock)
        {
            if (_waiting.Count >= Limits.PendingGroups)
            {
                throw new JobException("AO-JOB-0330", $"{_waiting.Count} calls of this process wait for replies.");
            }

            IEtcdWatcher? open = _watcher;
            _watcher ??= setting.Etcd.Watch.Open(new(KeyRange.Prefix(keys.RepliesTo(stamp))) { NoDelete = true });
            _waiting.Add(keys.Reply(stamp), reply);
            if (open is not null)
            {
                return open;
            }

            opened = _watcher;
        }

        _ = FollowAsync(opened);
        return opened;
    }

    private async Task FollowAsync(IEtcdWatcher watcher)
    {
        try
        {
            await foreach (WatchBatch batch in watcher.ReadAllAsync(ended).ConfigureAwait(false))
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

    private TaskCompletionSource<ByteString>? Find(string key)
    {
        lock (_lock)
        {
            return _waiting.GetValueOrDefault(key);
        }
    }

    private ValueTask CloseAsync(IEtcdWatcher watcher)
    {
        lock (_lock)
        {
            _watcher = _watcher == watcher ? null : _watcher;
        }

        return watcher.DisposeAsync();
    }

    /// <param name="Entry">Of the earlier call that it belongs to.</param>
    private readonly record struct Found(ByteString? Reply, string? Entry);
}
