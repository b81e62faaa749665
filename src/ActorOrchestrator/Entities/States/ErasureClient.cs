using ActorOrchestrator.Entities.Ids;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Inboxes;
using Google.Protobuf;

namespace ActorOrchestrator.Entities.States;

/// <summary>Erases an entity. Its partition removes the state and the waiting commands, and this removes what the
/// partition no longer writes: dead letters, and the contents of replies. Each step can be repeated. Thread-safe.
/// </summary>
/// <remarks>The commit of the erasure closes the partition's pages of ids. So this is their only writer afterwards,
/// apart from their expiry.</remarks>
internal sealed class ErasureClient(InboxClient inboxes, EntityStoreClient store)
{
    private const int ReadsAtOnce = 100;

    private static readonly CallOptions Idempotent = new() { Repeat = RepeatRule.Idempotent };

    private EntityKeys Keys => store.Keys;

    /// <param name="order">Sends <see cref="EntityOrders.Erase"/>.</param>
    /// <returns>Whether the entity existed.</returns>
    public async Task<bool> EraseAsync(string entity, Func<Task<bool>> order, CancellationToken cancel)
    {
        // A dead letter could be retried right after the erasure, and a command could become one right before it.
        await store.Repairs.DeleteDeadLettersAsync(entity, cancel).ConfigureAwait(false);
        bool hasExisted;
        try
        {
            hasExisted = await store.WhenFull.EraseAsync(entity, order, cancel).ConfigureAwait(false);
        }
        catch (JobException unknown) when (unknown.IsOutcomeUnknown)
        {
            throw new JobException(
                unknown.Code,
                $"The erasure of {store.Kind}/{entity} is incomplete, because its partition has not answered. Repeat "
                    + "it when a host runs, even if the state is gone by then: the stored replies are not erased yet.",
                isOutcomeUnknown: true, unknown);
        }

        await store.Repairs.DeleteDeadLettersAsync(entity, cancel).ConfigureAwait(false);
        return await JobClient.Guarded(mayWrite: true, async () =>
        {
            try
            {
                await EraseStoredRepliesAsync(entity, cancel).ConfigureAwait(false);
                await EraseRememberedRepliesAsync(entity, cancel).ConfigureAwait(false);
                return hasExisted;
            }
            catch (EtcdException full) when (full.Is(EtcdErrorTexts.NoSpace))
            {
                throw new JobException(
                    "AO-JOB-0330",
                    $"The state and the commands of {store.Kind}/{entity} are deleted, but etcd is too full to erase "
                        + "its replies. Run `ao store reclaim --cluster`, and erase it again.",
                    cause: full);
            }
        }).ConfigureAwait(false);
    }

    // The key of each stored call's id leads to its reply.
    private async Task EraseStoredRepliesAsync(string entity, CancellationToken cancel)
    {
        var ids = KeyRange.Prefix(Keys.Seen(entity, ""));
        await foreach (RangePage page in inboxes.Etcd.Kv.RangePagesAsync(ids, null, cancel).ConfigureAwait(false))
        {
            await EraseAsync(page.Kvs.Select(id => Keys.Inbox.ReplyOf(id.Value.ToStringUtf8())), cancel)
                .ConfigureAwait(false);
        }
    }

    private async Task EraseRememberedRepliesAsync(string entity, CancellationToken cancel)
    {
        (_, int? partition) = await store.ReadRecordAsync(entity, cancel).ConfigureAwait(false);
        var keys = new IdKeys(Keys.Inbox.Entities, store.Kind, partition ?? 0);
        uint tag = HandledId.TagOf(EntityHash.Of(entity));
        await foreach (RangePage some in inboxes.Etcd.Kv.RangePagesAsync(keys.Pages, null, cancel)
            .ConfigureAwait(false))
        {
            // A partition has thousands of recent ids, and only a few of its pages have those of this entity.
            foreach (KeyValue page in some.Kvs.Where(page => IdPage.MayHave(page.Value, tag)))
            {
                if (IdKeys.TryParse(page.Key.ToStringUtf8(), out long until, out _))
                {
                    IEnumerable<string> longReplies =
                        from id in IdPage.Parse(page.Value) ?? []
                        where id.Tag == tag && id.Reply is null
                        select keys.LongReply(until, id.Hash);
                    await EraseAsync(longReplies, cancel).ConfigureAwait(false);
                    await ChangeAsync(page, ids => IdPage.WithoutRepliesOf(ids, tag), cancel).ConfigureAwait(false);
                }
            }
        }
    }

    private async Task EraseAsync(IEnumerable<string> replies, CancellationToken cancel)
    {
        foreach (string[] some in replies.Chunk(ReadsAtOnce))
        {
            RangeResponse[] read = await store.ReadAsync(some.Select(key => Op.Get(key)), cancel).ConfigureAwait(false);
            await Task.WhenAll(
                read.SelectMany(range => range.Kvs).Select(reply => ChangeAsync(reply, StoredReply.Erased, cancel)))
                .ConfigureAwait(false);
        }
    }

    // The key may expire meanwhile, or another erasure may change the same page.
    private async Task ChangeAsync(KeyValue first, Func<ByteString, ByteString> change, CancellationToken cancel)
    {
        var key = KeyRange.Single(first.Key);
        for (KeyValue? stored = first; stored is not null && change(stored.Value) is var next && next != stored.Value;)
        {
            var request = new TxnRequest
            {
                Compare = { Guard.ModRevision(key).EqualTo(stored.ModRevision) },
                Success = { Op.Put(stored.Key, next) },
                Failure = { Op.Get(key) },
            };
            TxnResponse answer = await inboxes.Etcd.Kv.TxnAsync(request, Idempotent, cancel).ConfigureAwait(false);
            stored = answer.Succeeded ? null : answer.Responses[0].ResponseRange.Kvs.FirstOrDefault();
        }
    }
}
