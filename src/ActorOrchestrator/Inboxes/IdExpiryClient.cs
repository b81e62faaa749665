using System.Security.Cryptography;
using System.Text;
using ActorOrchestrator.Activations;
using ActorOrchestrator.Commits;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Keys;
using Google.Protobuf;

namespace ActorOrchestrator.Inboxes;

/// <summary>Deletes the ids of commands whose time has passed. Each delete has its own guards, so two processes may do
/// this at once.</summary>
/// <param name="others">The keys of the inboxes that are not those of jobs.</param>
internal sealed class IdExpiryClient(ICommitStore store, InboxKeys keys, params InboxKeys[] others)
{
    private const int RecordsPerPage = 100;
    private const int IdsPerRequest = 100;

    // Each takes up to three of the 128 operations of a request.
    private const int HoldsPerRequest = 40;

    /// <param name="now">The time of day.</param>
    /// <param name="maxRevision">Newer records stay, whatever the clocks say: their request may still be repeated.
    /// </param>
    /// <param name="stop">Ends it between two pages.</param>
    /// <returns>The revision of the store, and a record that cannot be read, if there is one.</returns>
    /// <exception cref="EtcdException">A request has failed. The next call continues the work.</exception>
    public async Task<(long Revision, string? DamagedKey)> ExpireAsync(
        DateTimeOffset now, long maxRevision, CancellationToken stop)
    {
        KeyRange due = keys.ExpiryRecordsUntil(now.ToUnixTimeSeconds());
        ByteString from = due.Key;
        string? damagedKey = null;
        while (true)
        {
            var range = new RangeRequest { Key = from, RangeEnd = due.End, Limit = RecordsPerPage };
            TxnResponse read = await SendAsync([Op.Get(range)]).ConfigureAwait(false);
            RangeResponse page = read.Responses[0].ResponseRange;
            List<Record> records = [];
            foreach (KeyValue stored in page.Kvs.Where(stored => stored.ModRevision <= maxRevision))
            {
                if (RememberedId.ParseRecord(stored.Value) is { } ids)
                {
                    records.Add(new Record(stored.Key.ToStringUtf8(), ids));
                }
                else
                {
                    damagedKey = stored.Key.ToStringUtf8();
                }
            }

            await ForgetAsync(records, now).ConfigureAwait(false);
            await ReplaceAsync(records).ConfigureAwait(false);
            if (!page.More || stop.IsCancellationRequested)
            {
                return (read.Header.Revision, damagedKey);
            }

            from = ByteString.CopyFrom([.. page.Kvs[^1].Key, 0]);
        }
    }

    private async Task ForgetAsync(List<Record> records, DateTimeOffset now)
    {
        long seconds = now.ToUnixTimeSeconds();
        records.ForEach(record => record.Kept.AddRange(record.Ids.Where(id => id.Until > seconds)));
        IEnumerable<(Record, RememberedId)> due =
            from record in records
            from id in record.Ids
            where id.Until <= seconds
            select (record, id);
        foreach ((Record Record, RememberedId Id)[] chunk in due.Chunk(IdsPerRequest))
        {
            HashSet<IdHold> holding = await FindHoldingAsync(chunk.Select(one => one.Id.Hold)).ConfigureAwait(false);
            ILookup<bool, (Record Record, RememberedId Id)> isHeld =
                chunk.ToLookup(one => one.Id.Hold is { } hold && holding.Contains(hold));
            foreach ((Record record, RememberedId id) in isHeld[true])
            {
                record.Kept.Add(id.Postponed(now));
            }

            TxnResponse answer = await SendAsync(isHeld[false].Select(one => Forget(one.Id))).ConfigureAwait(false);
            foreach (((Record record, RememberedId id), ResponseOp result) in isHeld[false].Zip(answer.Responses))
            {
                if (RememberedId.IsWaiting(result))
                {
                    record.Kept.Add(id.Postponed(now));
                }
            }
        }
    }

    private RequestOp Forget(RememberedId id) =>
        id.Forget(Array.Find(others, family => family.Has(JobAddress.FromPath(id.Job))) ?? keys);

    // Work that is over does not begin again, so the deletes need no guard for it.
    private async Task<HashSet<IdHold>> FindHoldingAsync(IEnumerable<IdHold?> holds)
    {
        // The ids of one batch of a feed have equal holds, which are read once.
        ILookup<string, IdHold> equal = holds.OfType<IdHold>()
            .ToLookup(hold => $"{hold.Keys[0]} {hold.Text} {hold.Below}", StringComparer.Ordinal);
        HashSet<IdHold> holding = [];
        foreach (IGrouping<string, IdHold>[] some in equal.Chunk(HoldsPerRequest))
        {
            bool[] results = await CheckAsync([.. some.Select(same => same.First())]).ConfigureAwait(false);
            holding.UnionWith(some.Where((_, index) => results[index]).SelectMany(same => same));
        }

        return holding;
    }

    private async Task<bool[]> CheckAsync(IdHold[] holds)
    {
        try
        {
            TxnResponse read = await SendAsync(holds.SelectMany(hold => hold.Reads())).ConfigureAwait(false);
            Queue<RangeResponse> found = new(read.Responses.Select(response => response.ResponseRange));
            return Array.ConvertAll(holds, hold => hold.Holds(Array.ConvertAll(hold.Keys, _ => found.Dequeue())));
        }
        catch (EtcdException denied) when (denied.Is(EtcdErrorTexts.PermissionDenied))
        {
            // The sender has another login. Nobody here can ever see its work end, so only the window applies.
            if (holds.Length == 1)
            {
                return [false];
            }

            bool[] first = await CheckAsync(holds[..1]).ConfigureAwait(false);
            return [.. first, .. await CheckAsync(holds[1..]).ConfigureAwait(false)];
        }
    }

    // The deletes have a request of their own, because a full etcd refuses any request with a put.
    private async Task ReplaceAsync(List<Record> records)
    {
        if (records.FindAll(record => record.Kept.Count == 0) is { Count: > 0 } finished)
        {
            await SendAsync(finished.Select(record => Op.Delete(record.Key))).ConfigureAwait(false);
        }

        Queue<Record> postponed = new(records.Where(record => record.Kept.Count > 0));
        while (postponed.Count > 0)
        {
            var batch = new TxnBatch();
            while (batch.HasRoom && postponed.TryDequeue(out Record? record))
            {
                RequestOp put = RememberedId.PutRecord(keys, record.NextName, record.Kept);
                batch.Add(new TxnRequest { Success = { Op.Delete(record.Key), put } }, static (_, _) => { });
            }

            try
            {
                await SendAsync(batch.Parts.Select(part => Op.Txn(part.Request))).ConfigureAwait(false);
            }
            catch (EtcdException full) when (full.Is(EtcdErrorTexts.NoSpace))
            {
                return; // These records stay due, and later pages may still free space.
            }
        }
    }

    private ValueTask<TxnResponse> SendAsync(IEnumerable<RequestOp> operations) =>
        store.TxnAsync(new TxnRequest { Success = { operations } });

    private sealed record Record(string Key, List<RememberedId> Ids)
    {
        public List<RememberedId> Kept { get; } = [];

        /// <summary>Made of the whole key, because two processes can postpone one record to different times, and etcd
        /// would refuse a request that moves both copies to the same key.</summary>
        public string NextName => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(Key)), 0, 16);
    }
}
