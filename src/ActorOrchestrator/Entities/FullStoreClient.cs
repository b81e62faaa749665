using System.Globalization;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Inboxes;
using ActorOrchestrator.Keys;

namespace ActorOrchestrator.Entities;

/// <summary>Deletes entities while etcd refuses every put, and so every command and every commit of a partition.
/// Thread-safe.</summary>
/// <remarks>The same transaction deletes the claim of the entity's partition. Its owner may have the state in memory,
/// and would otherwise store it again when there is room.</remarks>
internal sealed class FullStoreClient(InboxClient inboxes, EntityStoreClient store)
{
    private const int CommandsAtOnce = 50;

    /// <param name="order">Has the partition delete the entity.</param>
    /// <returns>Whether it existed.</returns>
    /// <exception cref="JobException">It may not be deleted.</exception>
    public Task<bool> DeleteAsync(string entity, Func<Task<bool>> order, CancellationToken cancel) =>
        OrderOrElseAsync(order, () => DeleteKeysAsync(entity, cancel));

    /// <summary>The same, but it also deletes the waiting commands.</summary>
    public Task<bool> EraseAsync(string entity, Func<Task<bool>> order, CancellationToken cancel) =>
        OrderOrElseAsync(order, async () =>
        {
            await DeleteCommandsAsync(entity, cancel).ConfigureAwait(false);
            return await DeleteKeysAsync(entity, cancel).ConfigureAwait(false);
        });

    private static async Task<bool> OrderOrElseAsync(Func<Task<bool>> order, Func<Task<bool>> whenFull)
    {
        try
        {
            return await order().ConfigureAwait(false);
        }
        catch (JobException failure) when (IsNoSpace(failure))
        {
            return await JobClient.Guarded(mayWrite: true, whenFull).ConfigureAwait(false);
        }
    }

    private static bool IsNoSpace(Exception? failure) => failure is not null
        && ((failure as EtcdException)?.Is(EtcdErrorTexts.NoSpace) is true || IsNoSpace(failure.InnerException));

    private RequestOp DeleteClaim(int partition)
    {
        var job = JobAddress.Of(store.Kind, partition.ToString(CultureInfo.InvariantCulture));
        return Op.Delete(KeyRange.Single(inboxes.Layout.ClaimKey(job).Bytes));
    }

    private async Task DeleteCommandsAsync(string entity, CancellationToken cancel)
    {
        (_, int? partition) = await store.ReadRecordAsync(entity, cancel).ConfigureAwait(false);
        KeyRange commands = store.Keys.Entries(InboxKeys.Commands, entity);
        await foreach (RangePage page in inboxes.Etcd.Kv
            .RangePagesAsync(commands, new() { PageSize = CommandsAtOnce }, cancel).ConfigureAwait(false))
        {
            // A sender that has asked to be told would wait forever, because nothing can be stored for it.
            IEnumerable<RequestOp> removals =
                from entry in page.Kvs
                where store.EntryOf(entry).Header?.OnFailure is null
                select Op.Txn(DeadLetterRepair.RemovalOf(store.Keys.Inbox, store.Keys.Address, entry));
            RequestOp tickets = Op.Delete(store.Keys.Tickets(entity));
            var request = new TxnRequest { Success = { removals, tickets, DeleteClaim(partition ?? 0) } };
            await inboxes.Etcd.Kv.TxnAsync(request, default, cancel).ConfigureAwait(false);
        }
    }

    private async Task<bool> DeleteKeysAsync(string entity, CancellationToken cancel)
    {
        var record = KeyRange.Single(store.Keys.Record(entity));
        KeyRange commands = store.Keys.Entries(InboxKeys.Commands, entity);
        while (true)
        {
            RangeResponse[] read =
                await store.ReadAsync([Op.Get(record), Op.Get(commands), Op.Get(store.Keys.Layout)], cancel)
                    .ConfigureAwait(false);
            RequireNoCommand(entity, read[1].Kvs);
            if (read[0].Kvs is not [var stored])
            {
                return false;
            }

            int partitions = EntityKeys.PartitionsOf(read[2].Kvs.FirstOrDefault()?.Value);
            int partition = EntityHash.PartitionOf(entity, partitions);
            long newestCommand = read[1].Kvs.Select(entry => entry.ModRevision).DefaultIfEmpty().Max();
            var request = new TxnRequest
            {
                Compare =
                {
                    Guard.ModRevision(record).EqualTo(stored.ModRevision),
                    Guard.ModRevision(commands).LessThan(newestCommand + 1),
                },
                Success =
                {
                    Op.Delete(record),
                    DeleteClaim(partition),
                    EntityRecord.Of(stored).Reminders.Values
                        .Select(reminder => Op.Delete(store.Keys.Reminder(partition, reminder.Entry))),
                },
            };
            if ((await inboxes.Etcd.Kv.TxnAsync(request, default, cancel).ConfigureAwait(false)).Succeeded)
            {
                return true;
            }
        }
    }

    // A reminder that is due ends with its entity's key. Any other command would run afterwards, and revive the entity.
    private void RequireNoCommand(string entity, IEnumerable<KeyValue> entries)
    {
        if (entries.Any(entry => store.EntryOf(entry).Header is { Reminder: null, Type: not EntityOrders.Delete }))
        {
            throw new JobException(
                "AO-JOB-0330",
                $"etcd is full, and {store.Kind}/{entity} has commands that must be handled before its deletion. "
                    + "Erase it to drop them, or delete other entities first and run `ao store reclaim --cluster`.");
        }
    }
}
