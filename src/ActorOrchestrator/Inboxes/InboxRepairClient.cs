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
internal sealed class InboxRepairClient(
    IEtcdClient etcd, IInboxLayout layout, TimeProvider time, MessageEncoder encoder, EnqueueClient sender)
{
    private const int DeadLettersAtOnce = 50;

    private static readonly CallOptions Idempotent = new() { Repeat = RepeatRule.Idempotent };

    // A second attempt could not tell whether the first one, or the job, has removed the entry.
    private static readonly CallOptions Once = new() { Repeat = RepeatRule.Never };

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
    /// <param name="entity">Without a key, limits it to the dead letters of one entity.</param>
    public async Task<int> RetryAsync(JobAddress path, string? key, CancellationToken cancel, string? entity = null)
    {
        if (key is not null && !path.IsEntities
            && await FindWaitingAsync(path, key, cancel).ConfigureAwait(false) is { } waiting)
        {
            bool isRetried = Redelivery.WithoutSavedMark(EntryOf(waiting)) is { } ready
                && (await etcd.Kv.TxnAsync(RewriteOf(waiting, ready), Once, cancel).ConfigureAwait(false)).Succeeded;
            return isRetried ? 1 : 0;
        }

        return await ForDeadLettersAsync(path, key, entity, RetryPageAsync, cancel).ConfigureAwait(false);

        async Task<int> RetryPageAsync(IList<KeyValue> page)
        {
            IEnumerable<KeyValue> chosen = page.Where(kv =>
                key is not null || EntryOf(kv).Header is not ({ IsSaved: true } or { KeepsOrder: true }));
            bool[] retried = await Task.WhenAll(chosen.Select(ReviveAsync)).ConfigureAwait(false);
            return retried.Count(isRetried => isRetried);
        }

        Task<bool> ReviveAsync(KeyValue dead) =>
            sender.SendAsync(encoder.Revived(path, EntryOf(dead), time.GetUtcNow()), new JobOptions(), dead, cancel);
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
    /// <inheritdoc cref="RetryAsync" path="/param"/>
    public async Task<int> DiscardAsync(JobAddress path, string? key, CancellationToken cancel, string? entity = null)
    {
        // In this order, an entry that becomes a dead letter meanwhile is found too. Only its partition can
        // remove the waiting command of an entity.
        if (key is not null && !path.IsEntities && await DiscardWaitingAsync(path, key, cancel).ConfigureAwait(false))
        {
            return 1;
        }

        return await ForDeadLettersAsync(path, key, entity, DiscardPageAsync, cancel).ConfigureAwait(false);

        async Task<int> DiscardPageAsync(IList<KeyValue> page)
        {
            var request = new TxnRequest { Success = { page.Select(kv => Op.Txn(RemovalOf(path, kv))) } };
            await etcd.Kv.TxnAsync(request, Idempotent, cancel).ConfigureAwait(false);
            await Task.WhenAll(page.Select(kv => ReleaseNameAsync(path, EntryOf(kv), cancel))).ConfigureAwait(false);
            return page.Count;
        }
    }

    /// <summary>If a discarded entry is the reminder of an entity, has its partition remove it from the entity's key.
    /// </summary>
    public Task ReleaseNameAsync(JobAddress path, StoredMessage entry, CancellationToken cancel)
    {
        if (entry.Header is not { Entity: { } entity, Reminder: not null })
        {
            return Task.CompletedTask;
        }

        Envelope order = EntityOrders.Of(path.Kind, entity, EntityOrders.CancelReminder, entry.Id);
        OutgoingMessage message = encoder.Command(order, id: null, time.GetUtcNow(), span: null);
        return sender.SendAsync(message, new JobOptions(), revived: null, cancel);
    }

    private static RangeRequest RequestOf(KeyRange range, int limit) =>
        new() { Key = range.Key, RangeEnd = range.End, Limit = limit };

    private static TxnRequest RewriteOf(KeyValue stored, StoredMessage entry) => new()
    {
        Compare = { Guard.ModRevision(KeyRange.Single(stored.Key)).EqualTo(stored.ModRevision) },
        Success = { Op.Put(stored.Key, entry.Value) },
    };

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

        return (await etcd.Kv.TxnAsync(RemovalOf(path, entry), Once, cancel).ConfigureAwait(false)).Succeeded;
    }

    private TxnRequest RemovalOf(JobAddress path, KeyValue stored)
    {
        StoredMessage entry = EntryOf(stored);
        var request = new TxnRequest { Compare = { Guard.CreateRevision(KeyRange.Single(stored.Key)).NotEqualTo(0) } };
        new InboxTxn(layout.Inbox, request).Remove(path, entry.Name);
        if (entry.Header?.Reminder is { } reminder)
        {
            // The name of a dead letter from release 0.4.0 may belong to a later reminder.
            string pointer = layout.Inbox.ReminderPointer(path, reminder);
            request.Success.Add(Op.Txn(new TxnRequest
            {
                Compare = { Guard.Value(pointer).EqualTo(entry.Name) },
                Success = { Op.Delete(pointer) },
            }));
        }

        return request;
    }

    private async Task<int> ForDeadLettersAsync(
        JobAddress path, string? key, string? entity, Func<IList<KeyValue>, Task<int>> change, CancellationToken cancel)
    {
        string prefix = entity is null ? "" : InboxKeys.KeyPrefixOf(entity);
        KeyRange range = key is null
            ? layout.Inbox.Entries(path, InboxKeys.DeadLetterName(prefix))
            : KeyRange.Single(layout.Inbox.Entry(path, InboxKeys.DeadLetterName(key)));
        RangeRequest next = RequestOf(range, DeadLettersAtOnce);
        int changed = 0;
        while (true)
        {
            RangeResponse page = await ReadAsync(path, next.Clone(), cancel).ConfigureAwait(false);
            changed += page.Kvs.Count == 0 ? 0 : await change(page.Kvs).ConfigureAwait(false);
            if (!page.More)
            {
                return changed;
            }

            // A retried one may die again meanwhile, and must not keep this going.
            next.MaxCreateRevision = next.MaxCreateRevision > 0 ? next.MaxCreateRevision : page.Header.Revision;
            next.Key = ByteString.CopyFrom([.. page.Kvs[^1].Key, 0]);
        }
    }

    /// <returns>No keys if the inbox belongs to an earlier job with the same id.</returns>
    /// <exception cref="JobException">There is no such job.</exception>
    private async Task<RangeResponse> ReadAsync(JobAddress path, RangeRequest range, CancellationToken cancel)
    {
        if (path.IsEntities)
        {
            return await etcd.Kv.RangeAsync(range, Idempotent, cancel).ConfigureAwait(false);
        }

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
