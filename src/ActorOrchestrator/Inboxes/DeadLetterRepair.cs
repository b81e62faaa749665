using ActorOrchestrator.Activations;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Keys;
using Google.Protobuf;

namespace ActorOrchestrator.Inboxes;

/// <summary>Retries and discards the dead letters of one inbox. Thread-safe.</summary>
/// <param name="sender">To the family of that inbox.</param>
/// <param name="read">Reads entries of the inbox.</param>
internal sealed class DeadLetterRepair(
    InboxClient inboxes, EnqueueClient sender, JobAddress path, Func<RangeRequest, Task<RangeResponse>> read)
{
    private const int DeadLettersAtOnce = 50;

    private static readonly CallOptions Idempotent = new() { Repeat = RepeatRule.Idempotent };

    /// <summary>Without a key, only the dead letters whose keys begin like this are changed.</summary>
    public string KeyPrefix { get; init; } = "";

    /// <summary>Without a key, only the dead letters that existed at this revision are changed; 0 for all.</summary>
    public long AsOf { get; init; }

    /// <summary>Called for each dead letter that was discarded.</summary>
    public Func<StoredMessage, Task> OnDiscarded { get; init; } = static _ => Task.CompletedTask;

    /// <summary>Removes an entry, and frees its id and the name that it has as a reminder.</summary>
    public static TxnRequest RemovalOf(InboxKeys keys, JobAddress path, KeyValue stored)
    {
        var entry = StoredMessage.Of(keys, stored);
        var request = new TxnRequest { Compare = { Guard.CreateRevision(KeyRange.Single(stored.Key)).NotEqualTo(0) } };
        new InboxTxn(keys, request).Remove(path, entry.Name);
        if (keys.IdKeyToFree(path, entry) is { } idKey)
        {
            request.Success.Add(Op.Delete(idKey));
        }

        if (entry.Header?.Reminder is { } reminder)
        {
            // The name of a dead letter from release 0.4.0 may belong to a later reminder.
            string pointer = keys.ReminderPointer(path, reminder);
            request.Success.Add(Op.Txn(new TxnRequest
            {
                Compare = { Guard.Value(pointer).EqualTo(entry.Name) },
                Success = { Op.Delete(pointer) },
            }));
        }

        return request;
    }

    /// <summary>Makes dead letters the newest entries, in the order in which they were first stored.</summary>
    public Task<int> RetryAsync(string? key, CancellationToken cancel)
    {
        return ForEachPageAsync(key, async page =>
        {
            IEnumerable<KeyValue> chosen = page.Where(dead =>
                key is not null || EntryOf(dead).Header is not ({ IsSaved: true } or { KeepsOrder: true }));
            bool[] retried = await Task.WhenAll(chosen.Select(ReviveAsync)).ConfigureAwait(false);
            return retried.Count(isRetried => isRetried);
        });

        Task<bool> ReviveAsync(KeyValue dead)
        {
            OutgoingMessage revived = inboxes.Encoder.Revived(path, EntryOf(dead), inboxes.Time.GetUtcNow());
            return sender.SendAsync(revived, new JobOptions(), dead, cancel);
        }
    }

    /// <summary>It puts no key, so it works while etcd is full.</summary>
    public Task<int> DiscardAsync(string? key, CancellationToken cancel) => ForEachPageAsync(key, async page =>
    {
        var request = new TxnRequest { Success = { page.Select(dead => Op.Txn(RemovalOf(sender.Keys, path, dead))) } };
        await inboxes.Etcd.Kv.TxnAsync(request, Idempotent, cancel).ConfigureAwait(false);
        await Task.WhenAll(page.Select(EntryOf).Select(OnDiscarded)).ConfigureAwait(false);
        return page.Count;
    });

    private StoredMessage EntryOf(KeyValue stored) => StoredMessage.Of(sender.Keys, stored);

    private async Task<int> ForEachPageAsync(string? key, Func<IList<KeyValue>, Task<int>> change)
    {
        KeyRange range = key is null
            ? sender.Keys.Entries(path, InboxKeys.DeadLetterName(KeyPrefix))
            : KeyRange.Single(sender.Keys.Entry(path, InboxKeys.DeadLetterName(key)));
        var next = new RangeRequest { Key = range.Key, RangeEnd = range.End, Limit = DeadLettersAtOnce };
        next.MaxCreateRevision = key is null ? AsOf : 0;
        int changed = 0;
        while (true)
        {
            RangeResponse page = await read(next.Clone()).ConfigureAwait(false);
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
}
