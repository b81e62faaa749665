using ActorOrchestrator.Activations;
using ActorOrchestrator.Commits;
using ActorOrchestrator.Entities.States;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Inboxes;
using Google.Protobuf;

namespace ActorOrchestrator.Entities;

/// <summary>Deletes the entities of one kind, and retries and discards their messages, for an operator. Thread-safe.
/// </summary>
/// <remarks>An entity of null stands for all. What fails throws a <see cref="JobException"/>.</remarks>
internal sealed class EntityRepairClient(InboxClient inboxes, EntityStoreClient store)
{
    private const int OrdersAtOnce = 100;

    private static readonly TimeSpan FirstPoll = TimeSpan.FromMilliseconds(10);
    private static readonly TimeSpan LastPoll = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(15);

    private readonly EnqueueClient _sender = inboxes.Sender.For(
        (etcd, space) => new EntityDestination(etcd, store.Keys.Inbox, space, inboxes.Time));

    // An import waits for hundreds of replies at once.
    private readonly SharedReadClient _reads = new(inboxes.Etcd, inboxes.Continuations);

    /// <inheritdoc cref="DeadLetterRepair.AsOf"/>
    public long AsOf { get; init; }

    private EntityKeys Keys => store.Keys;

    public Task<bool> DeleteAsync(string entity, CancellationToken cancel) =>
        store.WhenFull.DeleteAsync(entity, () => OrderAsync(entity, EntityOrders.Delete, argument: "", cancel), cancel);

    public Task<bool> EraseAsync(string entity, CancellationToken cancel) =>
        store.Erasure.EraseAsync(entity, () => OrderAsync(entity, EntityOrders.Erase, argument: "", cancel), cancel);

    /// <summary>Has the entity's host read a line of an import with its codec.</summary>
    /// <param name="type">One of the <see cref="EntityOrders"/> for lines.</param>
    /// <returns>The <see cref="StoredReply"/> of the order.</returns>
    public Task<ByteString> SendLineAsync(string type, string entity, ImportedState state, CancellationToken cancel)
    {
        Envelope order = EntityOrders.Of(store.Kind, entity, type);
        return ExchangeAsync(order with { Body = state.Encode(), IsState = true, IsExempt = false }, cancel);
    }

    /// <summary>Leaves the names of reminders in the entity's key, which an erasure deletes anyway.</summary>
    public Task<int> DeleteDeadLettersAsync(string entity, CancellationToken cancel) =>
        JobClient.Guarded(
            mayWrite: true, () => DeadLettersOf(entity, cancel, releasesNames: false).DiscardAsync(key: null, cancel));

    public Task<int> RetryAsync(string? entity, string? key, CancellationToken cancel) =>
        JobClient.Guarded(mayWrite: true, () => DeadLettersOf(entity, cancel).RetryAsync(key, cancel));

    /// <summary>Deletes the entry with a key, whatever its state, or else the dead letters.</summary>
    public async Task<int> DiscardAsync(string? entity, string? key, CancellationToken cancel)
    {
        if (key is not null && await DiscardWaitingAsync(entity, key, cancel).ConfigureAwait(false))
        {
            return 1;
        }

        return await JobClient
            .Guarded(mayWrite: true, () => DeadLettersOf(entity, cancel).DiscardAsync(key, cancel))
            .ConfigureAwait(false);
    }

    public async Task<bool> CancelReminderAsync(string entity, string name, CancellationToken cancel)
    {
        (EntityRecord record, _) = await store.ReadRecordAsync(entity, cancel).ConfigureAwait(false);
        return record.Reminders.ContainsKey(name)
            && await OrderAsync(entity, EntityOrders.CancelReminder, EntityOrders.ByName(name), cancel)
                .ConfigureAwait(false);
    }

    /// <summary>Ends the backoff of failing commands and reminders.</summary>
    public Task<int> RetryNowAsync(string? entity, CancellationToken cancel) =>
        JobClient.Guarded(mayWrite: true, () => EndBackoffAsync(entity, cancel));

    private DeadLetterRepair DeadLettersOf(string? entity, CancellationToken cancel, bool releasesNames = true) =>
        new(inboxes, _sender, Keys.Address, range => inboxes.Etcd.Kv.RangeAsync(range, default, cancel).AsTask())
        {
            KeyPrefix = entity is null ? "" : EntityInboxKeys.KeyPrefixOf(entity),
            AsOf = AsOf,
            OnDiscarded = entry => releasesNames ? ReleaseNameAsync(entry, cancel) : Task.CompletedTask,
        };

    /// <summary>If a discarded entry is a reminder, has its partition remove it from the entity's key.</summary>
    private Task ReleaseNameAsync(StoredMessage entry, CancellationToken cancel)
    {
        if (entry.Header is not { Entity: { } entity, Reminder: not null })
        {
            return Task.CompletedTask;
        }

        Envelope order = EntityOrders.Of(store.Kind, entity, EntityOrders.CancelReminder, entry.Id);
        OutgoingMessage message = inboxes.Encoder.Command(order, id: null, inboxes.Time.GetUtcNow(), span: null);
        return _sender.SendAsync(message, new JobOptions(), revived: null, cancel);
    }

    private async Task<int> EndBackoffAsync(string? entity, CancellationToken cancel)
    {
        int retried = await RetryRemindersAsync(entity, cancel).ConfigureAwait(false);
        KeyRange commands = entity is null
            ? Keys.Inbox.Entries(Keys.Address, InboxKeys.Commands)
            : Keys.Entries(InboxKeys.Commands, entity);
        List<string> failing = [];
        await foreach (RangePage page in inboxes.Etcd.Kv.RangePagesAsync(commands, null, cancel).ConfigureAwait(false))
        {
            failing.AddRange(page.Kvs.Select(entry => store.EntryOf(entry).Header)
                .Where(header => header?.RetryAt > inboxes.Time.GetUtcNow()).Select(header => header!.Entity!));
        }

        foreach (string[] some in failing.Chunk(OrdersAtOnce))
        {
            await Task.WhenAll(some.Select(id => OrderAsync(id, EntityOrders.RetryNow, "", cancel)))
                .ConfigureAwait(false);
        }

        return retried + failing.Count;
    }

    // A reminder that fails again returns to the range, so all are found before the first one is retried.
    private async Task<List<KeyValue>> FindFailingRemindersAsync(CancellationToken cancel)
    {
        List<KeyValue> failing = [];
        var all = KeyRange.Prefix(Keys.AllReminders);
        await foreach (RangePage page in inboxes.Etcd.Kv.RangePagesAsync(all, null, cancel).ConfigureAwait(false))
        {
            failing.AddRange(page.Kvs.Where(stored => Keys.ReminderOf(stored).Header?.RetryAt is not null));
        }

        return failing;
    }

    private async Task<List<KeyValue>> ReadRemindersAsync(string entity, CancellationToken cancel)
    {
        (EntityRecord record, int? partition) = await store.ReadRecordAsync(entity, cancel).ConfigureAwait(false);
        RangeResponse[] read =
            await store.ReadAsync(store.ReminderReads(record, partition), cancel).ConfigureAwait(false);
        return [.. read.SelectMany(range => range.Kvs)];
    }

    // If the partition moves one too, the entity's key makes it skip the second copy.
    private async Task<int> RetryRemindersAsync(string? entity, CancellationToken cancel)
    {
        Task<List<KeyValue>> reading =
            entity is null ? FindFailingRemindersAsync(cancel) : ReadRemindersAsync(entity, cancel);
        int retried = 0;
        foreach (KeyValue stored in await reading.ConfigureAwait(false))
        {
            if (Redelivery.WithoutBackoff(Keys.ReminderOf(stored)) is { Header.Entity: { } owner } ready)
            {
                cancel.ThrowIfCancellationRequested();
                var waiting = KeyRange.Single(stored.Key);
                string entry = Keys.Entry(InboxKeys.CommandName(EntityHash.Of(owner), ready.Stamp));
                await new EtcdCommitStore(inboxes.Etcd).TxnAsync(new()
                {
                    Compare = { Guard.ModRevision(waiting).EqualTo(stored.ModRevision) },
                    Success = { Op.Delete(waiting), Op.Put(ByteString.CopyFromUtf8(entry), ready.Value) },
                }).ConfigureAwait(false);
                retried++;
            }
        }

        return retried;
    }

    private async Task<bool> DiscardWaitingAsync(string? entity, string key, CancellationToken cancel)
    {
        if (await ReadAsync(Keys.Entry(InboxKeys.Commands + key), cancel).ConfigureAwait(false) is { } stored
            && store.EntryOf(stored) is { Header.Entity: { } receiver } command)
        {
            if (await TryDeleteUnhostedAsync(stored).ConfigureAwait(false))
            {
                return true;
            }

            await ReleaseNameAsync(command, cancel).ConfigureAwait(false);
            return await OrderAsync(receiver, EntityOrders.Discard, $"{key}\nAn operator has discarded it.", cancel)
                .ConfigureAwait(false);
        }

        if (entity is null)
        {
            return false;
        }

        (EntityRecord record, _) = await store.ReadRecordAsync(entity, cancel).ConfigureAwait(false);
        ReminderPointer? reminder = record.Reminders.Values
            .FirstOrDefault(one => key.Equals(InboxKeys.StampOf(one.Entry), StringComparison.Ordinal));
        return reminder is not null
            && await OrderAsync(entity, EntityOrders.CancelReminder, reminder.Id, cancel).ConfigureAwait(false);
    }

    // A misspelled kind never gets a partition that could carry out an order.
    private Task<bool> TryDeleteUnhostedAsync(KeyValue entry) => JobClient.Guarded(mayWrite: true, async () =>
    {
        var request = new TxnRequest
        {
            Compare = { Guard.IsAbsent(Keys.Layout) },
            Success = { Op.Delete(KeyRange.Single(entry.Key)) },
        };
        return (await new EtcdCommitStore(inboxes.Etcd).TxnAsync(request).ConfigureAwait(false)).Succeeded;
    });

    private async Task<bool> OrderAsync(string entity, string type, string argument, CancellationToken cancel) =>
        StoredReply.OfOrder(hasChanged: true)
        == await ExchangeAsync(EntityOrders.Of(store.Kind, entity, type, argument), cancel).ConfigureAwait(false);

    // A tool must leave no watch behind.
    private async Task<ByteString> ExchangeAsync(Envelope packed, CancellationToken cancel)
    {
        TimeProvider time = inboxes.Time;
        string entity = packed.Entity!;
        OutgoingMessage order = inboxes.Encoder.Command(packed, id: null, time.GetUtcNow(), span: null, callers: []);
        await _sender.SendAsync(order, new JobOptions(), revived: null, cancel).ConfigureAwait(false);
        long start = time.GetTimestamp();
        for (int polls = 0; time.GetElapsedTime(start) < Patience; polls++)
        {
            await Task.Delay(Backoff.Doubled(FirstPoll, LastPoll, polls), time, cancel).ConfigureAwait(false);
            if (await ReadAsync(Keys.Inbox.Reply(order.Stamp), cancel).ConfigureAwait(false) is { } reply)
            {
                StoredReply.RequireSuccess(reply.Value, $"{store.Kind}/{entity}");
                return reply.Value;
            }
        }

        throw new JobException(
            "AO-JOB-0322",
            $"The request is stored, but {store.Kind}/{entity} has not carried it out yet: its partition does not run, "
            + "or earlier commands wait. Run `ao entity show`.",
            isOutcomeUnknown: true);
    }

    private Task<KeyValue?> ReadAsync(string key, CancellationToken cancel) =>
        JobClient.Guarded(mayWrite: false, () => _reads.GetAsync(key).WaitAsync(cancel));
}
