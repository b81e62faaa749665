using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Inboxes;
using Google.Protobuf;

namespace ActorOrchestrator.Entities;

/// <summary>Pages through the entities of a kind that have dead letters, errors or waiting commands.</summary>
/// <remarks>The key of an entry has only the hash of its entity. So the keys tell how many entities there are, and a
/// page reads one entry for each of its rows. A search must read one for every entity. The kind's backlog limit bounds
/// both.</remarks>
internal sealed class BacklogPageClient(IEtcdClient etcd, EntityStoreClient store)
{
    // Each entry may have 64 KiB.
    private const int EntriesAtOnce = 32;

    /// <param name="search">Text in the id or the error; null or empty for all.</param>
    /// <returns>Those with dead letters first, then those that their partitions report as late.</returns>
    public async Task<(List<LateEntity> Page, int Total)> ReadAsync(
        string? search, int offset, int limit, CancellationToken cancel)
    {
        List<Row> rows = await JobClient.Guarded(mayWrite: false, () => ListAsync(cancel)).ConfigureAwait(false);
        if (string.IsNullOrEmpty(search))
        {
            return (await ResolveAsync(rows.Skip(offset).Take(limit), cancel).ConfigureAwait(false), rows.Count);
        }

        List<LateEntity> all = await ResolveAsync(rows, cancel).ConfigureAwait(false);
        List<LateEntity> matches = all.FindAll(entity => Mentions(entity.Id) || Mentions(entity.Error));
        return ([.. matches.Skip(offset).Take(limit)], matches.Count);

        bool Mentions(string? text) => text?.Contains(search, StringComparison.OrdinalIgnoreCase) is true;
    }

    private async Task<List<Row>> ListAsync(CancellationToken cancel)
    {
        List<Row> rows = [];
        HashSet<string> hashes = new(StringComparer.Ordinal);
        await AddEntriesAsync(InboxKeys.DeadLetters).ConfigureAwait(false);

        // A failing reminder waits outside the inbox, so only the report of its partition has it.
        RangeResponse[] reports =
            await store.ReadAsync([Op.Get(KeyRange.Prefix(store.Keys.Reports))], cancel).ConfigureAwait(false);
        rows.AddRange(EntityStoreClient.LateEntitiesOf(reports[0]).OrderBy(late => late.Since)
            .Where(late => hashes.Add(EntityInboxKeys.KeyPrefixOf(late.Id))).Select(late => new Row(late, Key: null)));

        await AddEntriesAsync(InboxKeys.Commands).ConfigureAwait(false);
        return rows;

        async Task AddEntriesAsync(string group)
        {
            string prefix = store.Keys.Entry(group);
            IAsyncEnumerable<RangePage> pages =
                etcd.Kv.RangePagesAsync(KeyRange.Prefix(prefix), new() { KeysOnly = true }, cancel);
            await foreach (RangePage page in pages.ConfigureAwait(false))
            {
                foreach (KeyValue entry in page.Kvs)
                {
                    string name = entry.Key.ToStringUtf8()[prefix.Length..];
                    if (hashes.Add(name[..(name.IndexOf('/', StringComparison.Ordinal) + 1)]))
                    {
                        rows.Add(new Row(Reported: null, entry.Key));
                    }
                }
            }
        }
    }

    /// <summary>Leaves out an entry that has been handled since the list, or that cannot be read.</summary>
    private async Task<List<LateEntity>> ResolveAsync(IEnumerable<Row> rows, CancellationToken cancel)
    {
        List<LateEntity> entities = [];
        foreach (Row[] some in rows.Chunk(EntriesAtOnce))
        {
            IEnumerable<RequestOp> reads =
                some.Select(row => row.Key).OfType<ByteString>().Select(key => Op.Get(KeyRange.Single(key)));
            Queue<RangeResponse> answers = new(await store.ReadAsync(reads, cancel).ConfigureAwait(false));
            foreach (Row row in some)
            {
                LateEntity? entity =
                    row.Reported ?? answers.Dequeue().Kvs.Select(store.EntryOf).Select(LateEntity.Of).FirstOrDefault();
                if (entity is { Id: not "" })
                {
                    entities.Add(entity);
                }
            }
        }

        return entities;
    }

    /// <summary>An entity that its partition has reported, or the key of its first entry.</summary>
    private sealed record Row(LateEntity? Reported, ByteString? Key);
}
