using ActorOrchestrator.Activations;
using ActorOrchestrator.Context.Options;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Keys;
using Google.Protobuf;

namespace ActorOrchestrator.Inboxes;

/// <summary>Retries and discards the entries of one inbox for an operator. Thread-safe.</summary>
/// <remarks>The job may be running. Its owner learns of a change from its watch, and its commits require that their
/// command still exists. A discard deletes without a put, so it works while etcd is full.</remarks>
internal sealed class InboxRepairClient(InboxClient inboxes, IEtcdClient etcd, IInboxLayout layout)
{
    private static readonly CallOptions Idempotent = new() { Repeat = RepeatRule.Idempotent };

    // A second attempt could not tell whether the first one, or the job, has removed the entry.
    private static readonly CallOptions Once = new() { Repeat = RepeatRule.Never };

    /// <inheritdoc cref="DeadLetterRepair.AsOf"/>
    public long AsOf { get; init; }

    /// <summary>Without its reminder, a schedule would look healthy and never run.</summary>
    /// <exception cref="JobException">The job is a schedule.</exception>
    public static void RequireCancellableReminders(JobAddress path)
    {
        if (path.Kind is ScheduleDefinition.Kind)
        {
            throw new JobException(
                "AO-JOB-0341", "The reminder of a schedule cannot be cancelled. Pause the schedule instead.");
        }
    }

    /// <summary>Makes dead letters the newest entries, in the order in which they were first stored. A key can also
    /// name an entry that waits because its handler has saved, which then keeps its place.</summary>
    public async Task<int> RetryAsync(JobAddress path, string? key, CancellationToken cancel)
    {
        if (key is not null && await FindWaitingAsync(path, key, cancel).ConfigureAwait(false) is { } waiting)
        {
            bool isRetried = Redelivery.WithoutSavedMark(EntryOf(waiting)) is { } ready
                && (await etcd.Kv.TxnAsync(RewriteOf(waiting, ready), Once, cancel).ConfigureAwait(false)).Succeeded;
            return isRetried ? 1 : 0;
        }

        return await DeadLettersOf(path, cancel).RetryAsync(key, cancel).ConfigureAwait(false);
    }

    /// <summary>Ends the backoff of the first command and the first reminder.</summary>
    public async Task<int> RetryNowAsync(JobAddress path, CancellationToken cancel)
    {
        List<KeyValue> first = [.. await ReadFirstAsync(InboxKeys.Reminders).ConfigureAwait(false)];
        if (await ReadFirstAsync(InboxKeys.Commands).ConfigureAwait(false) is [var command])
        {
            // Within a segment, the order of delivery is not that of the keys.
            long segment = InboxKeys.NumberOf(EntryOf(command).Name);
            RangeRequest whole = RequestOf(layout.Inbox.Segments(path, segment, segment + 1), limit: 0);
            first.AddRange((await ReadAsync(path, whole, cancel).ConfigureAwait(false)).Kvs);
        }

        int retried = 0;
        foreach (KeyValue kv in first)
        {
            if (Redelivery.WithoutBackoff(EntryOf(kv)) is { } ready)
            {
                // If the entry has changed meanwhile, it has just been delivered, which is what was asked for.
                await etcd.Kv.TxnAsync(RewriteOf(kv, ready), Idempotent, cancel).ConfigureAwait(false);
                retried++;
            }
        }

        return retried;

        async Task<IList<KeyValue>> ReadFirstAsync(string group)
        {
            RangeRequest range = RequestOf(layout.Inbox.Entries(path, group), limit: 1);
            return (await ReadAsync(path, range, cancel).ConfigureAwait(false)).Kvs;
        }
    }

    /// <summary>Deletes the entry with a key, whatever its state, or else all dead letters.</summary>
    public async Task<int> DiscardAsync(JobAddress path, string? key, CancellationToken cancel)
    {
        // In this order, an entry that becomes a dead letter meanwhile is found too.
        if (key is not null && await DiscardWaitingAsync(path, key, cancel).ConfigureAwait(false))
        {
            return 1;
        }

        return await DeadLettersOf(path, cancel).DiscardAsync(key, cancel).ConfigureAwait(false);
    }

    private static RangeRequest RequestOf(KeyRange range, int limit) =>
        new() { Key = range.Key, RangeEnd = range.End, Limit = limit };

    private static TxnRequest RewriteOf(KeyValue stored, StoredMessage entry) => new()
    {
        Compare = { Guard.ModRevision(KeyRange.Single(stored.Key)).EqualTo(stored.ModRevision) },
        Success = { Op.Put(stored.Key, entry.Value) },
    };

    private DeadLetterRepair DeadLettersOf(JobAddress path, CancellationToken cancel) =>
        new(inboxes, inboxes.Sender, path, range => ReadAsync(path, range, cancel)) { AsOf = AsOf };

    private StoredMessage EntryOf(KeyValue kv) => StoredMessage.Of(layout.Inbox, kv);

    /// <returns>Null if no command or reminder has the key.</returns>
    private async Task<KeyValue?> FindWaitingAsync(JobAddress path, string key, CancellationToken cancel)
    {
        RangeRequest all = RequestOf(layout.Inbox.Entries(path), limit: 0);
        all.KeysOnly = true;
        RangeResponse names = await ReadAsync(path, all, cancel).ConfigureAwait(false);
        KeyValue? named = names.Kvs.FirstOrDefault(kv => EntryOf(kv).Stamp.Equals(key, StringComparison.Ordinal));
        if (named is null || Redelivery.IsDeadLetter(EntryOf(named)))
        {
            return null;
        }

        RangeResponse read = await ReadAsync(path, new RangeRequest { Key = named.Key }, cancel).ConfigureAwait(false);
        return read.Kvs.FirstOrDefault();
    }

    private async Task<bool> DiscardWaitingAsync(JobAddress path, string key, CancellationToken cancel)
    {
        if (await FindWaitingAsync(path, key, cancel).ConfigureAwait(false) is not { } entry)
        {
            return false;
        }

        if (EntryOf(entry).IsReminder)
        {
            RequireCancellableReminders(path);
        }

        TxnRequest removal = DeadLetterRepair.RemovalOf(layout.Inbox, path, entry);
        return (await etcd.Kv.TxnAsync(removal, Once, cancel).ConfigureAwait(false)).Succeeded;
    }

    /// <returns>No keys if the inbox belongs to an earlier job with the same id.</returns>
    /// <exception cref="JobException">There is no such job.</exception>
    private async Task<RangeResponse> ReadAsync(JobAddress path, RangeRequest range, CancellationToken cancel)
    {
        var request = new TxnRequest
        {
            Success = { TxnParts.Read(layout.ReceiverKey(path)), Op.Get(layout.Inbox.Cursors(path)), Op.Get(range) },
        };
        TxnResponse read = await etcd.Kv.TxnAsync(request, Idempotent, cancel).ConfigureAwait(false);
        KeyState spec = TxnParts.StateOf(read.Responses[0]) ?? throw InboxGate.NoSuchJob(path);
        bool isOwn = InboxView.Exists(read.Responses[1].ResponseRange.Kvs, spec.CreateRevision);
        RangeResponse found = isOwn ? read.Responses[2].ResponseRange : new RangeResponse();
        found.Header = read.Header;
        return found;
    }
}
