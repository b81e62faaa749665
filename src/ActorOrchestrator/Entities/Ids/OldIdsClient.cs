using System.Globalization;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Inboxes;
using ActorOrchestrator.Jobs;
using ActorOrchestrator.Keys;

namespace ActorOrchestrator.Entities.Ids;

/// <summary>Forgets the old ids of a kind before their time. It only reads and deletes, so it needs neither a host nor
/// room in etcd. Thread-safe.</summary>
/// <remarks>Only chunks are forgotten. The key of a page says when it ends, but not when it was written.</remarks>
internal sealed class OldIdsClient(JobClient jobs, EntityStoreClient store)
{
    private const int SamplePages = 16;

    /// <summary>Changes nothing.</summary>
    /// <param name="age">Only ids that are certainly older are chosen.</param>
    /// <exception cref="JobException">They could not be read.</exception>
    public async Task<OldIds> FindAsync(DateTimeOffset now, TimeSpan age, CancellationToken cancel)
    {
        RangeResponse layout = await ReadAsync(Op.Get(store.Keys.Layout), cancel).ConfigureAwait(false);
        int partitions = EntityKeys.PartitionsOf(layout.Kvs.FirstOrDefault()?.Value);

        // A chunk ends at least a whole window after the last of its ids was used.
        long lastEnd = (now + IdRetention.DefaultWindow).ToUnixTimeSeconds() - (long)Math.Ceiling(age.TotalSeconds);
        var found = new OldIds(Math.Max(0, lastEnd));
        for (int partition = 0; partition < partitions; partition++)
        {
            long ids = await CountInChunksAsync(KeysOf(partition), found.LastEnd, cancel).ConfigureAwait(false);
            (long kept, long keptUntil) = await EstimatePagesAsync(KeysOf(partition), cancel).ConfigureAwait(false);
            found = found with
            {
                Partitions = ids > 0 ? found.Partitions.Add(partition) : found.Partitions,
                Count = found.Count + ids,
                KeptWithReplies = found.KeptWithReplies + kept,
                KeptUntil = Math.Max(found.KeptUntil, keptUntil),
            };
        }

        return found;
    }

    /// <summary>It can be repeated after a failure.</summary>
    /// <exception cref="JobException">Some of the ids may be left.</exception>
    public async Task ForgetAsync(OldIds ids, CancellationToken cancel)
    {
        foreach (int partition in ids.Partitions)
        {
            await JobClient.Guarded(mayWrite: true, () => ForgetAsync(partition, ids.LastEnd, cancel))
                .ConfigureAwait(false);
        }
    }

    private static long EndOf(KeyValue stored) => IdKeys.TryParse(stored.Key.ToStringUtf8(), out long until, out _)
        ? until
        : throw new JobException("AO-JOB-0303", $"The key {stored.Key.ToStringUtf8()} is damaged. Delete it.");

    private IdKeys KeysOf(int partition) => new(store.Keys.Inbox.Entities, store.Kind, partition);

    // The owner has the chunks in memory, and would store one again when it adds to it. Without its claim, it can
    // commit nothing. An idle owner watches only its assignment, so that is deleted too, and the leader places the
    // partition again.
    private async Task<TxnResponse> ForgetAsync(int partition, long lastEnd, CancellationToken cancel)
    {
        var job = JobAddress.Of(store.Kind, partition.ToString(CultureInfo.InvariantCulture));
        EtcdKey claimKey = jobs.Keys.Claims.At(job).Key;
        IEtcdClient etcd = jobs.Inboxes.Etcd;
        while (true)
        {
            var read = new TxnRequest { Success = { TxnParts.Read(claimKey, withValue: true) } };
            TxnResponse answer = await etcd.Kv.TxnAsync(read, default, cancel).ConfigureAwait(false);
            KeyState? claim = TxnParts.StateOf(answer.Responses[0]);
            var request = new TxnRequest
            {
                Compare = { TxnParts.IsAt(claimKey, claim?.ModRevision ?? 0) },
                Success = { KeysOf(partition).DeleteChunks(lastEnd), TxnParts.Delete(claimKey) },
            };
            if (claim?.Read(jobs.Keys.Claims.Form) is Lookup<Claim>.Found owner)
            {
                request.Success.Add(TxnParts.Delete(jobs.Keys.Assignment(owner.Value.Member, job).Key));

                // Otherwise the next owner would take the missing release for a crash.
                request.Success.Add(TxnParts.Delete(jobs.Keys.Unreleased(job)));
            }

            answer = await etcd.Kv.TxnAsync(request, default, cancel).ConfigureAwait(false);
            if (answer.Succeeded)
            {
                return answer;
            }
        }
    }

    // The chunks can be larger than this process's memory. Of those with one end, all but the last are full.
    private async Task<long> CountInChunksAsync(IdKeys keys, long lastEnd, CancellationToken cancel)
    {
        KeyRange range = keys.ChunksUntil(lastEnd);
        var list = new RangeRequest { Key = range.Key, RangeEnd = range.End, KeysOnly = true };
        RangeResponse chunks = await ReadAsync(Op.Get(list), cancel).ConfigureAwait(false);
        long count = 0;
        foreach (IGrouping<long, KeyValue> sameEnd in chunks.Kvs.GroupBy(EndOf))
        {
            RangeResponse last =
                await ReadAsync(Op.Get(KeyRange.Single(sameEnd.Last().Key)), cancel).ConfigureAwait(false);
            count += (sameEnd.Count() - 1L) * IdChunk.Capacity;
            count += last.Kvs.Sum(chunk => chunk.Value.Length / IdHash.Bytes);
        }

        return count;
    }

    private async Task<(long Ids, long Until)> EstimatePagesAsync(IdKeys keys, CancellationToken cancel)
    {
        RangeResponse read = await ReadAsync(InboxClient.First(keys.Pages, SamplePages), cancel).ConfigureAwait(false);
        long sampled = read.Kvs.Sum(page => IdPage.Parse(page.Value)?.Count ?? 0);
        long ids = sampled * read.Count / Math.Max(1, read.Kvs.Count);

        // To sort in descending order, etcd would load all pages. So this skips from one generation to the next.
        long until = 0;
        while (read.Kvs is [.., var last])
        {
            until = EndOf(last);
            RequestOp next = InboxClient.First(keys.PagesFrom(until + 1), SamplePages);
            read = await ReadAsync(next, cancel).ConfigureAwait(false);
        }

        return (ids, until);
    }

    private async Task<RangeResponse> ReadAsync(RequestOp read, CancellationToken cancel) =>
        (await store.ReadAsync([read], cancel).ConfigureAwait(false))[0];
}

/// <summary>The ids of a kind that can be forgotten.</summary>
/// <param name="LastEnd">The chunks that end by this time have them, in Unix seconds.</param>
internal sealed record OldIds(long LastEnd)
{
    /// <summary>That have such ids.</summary>
    public ImmutableArray<int> Partitions { get; init; } = [];

    public long Count { get; init; }

    public long StoredBytes => IdSize.InChunks(Count).Stored;

    /// <summary>An estimate of the ids that stay, whatever their age, because they are stored with replies.</summary>
    public long KeptWithReplies { get; init; }

    /// <summary>When the last of those replies expires, in Unix seconds.</summary>
    public long KeptUntil { get; init; }
}
