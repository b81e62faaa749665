using System.Runtime.CompilerServices;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using Google.Protobuf;

namespace ActorOrchestrator.Entities.States;

/// <summary>Reads all states of a kind, in the order of their keys. Thread-safe.</summary>
/// <remarks>etcd limits a page only by its number of keys, and walks the rest of the range for each page. So the keys
/// are listed in large pages, and their values are read in ranges of a few keys.</remarks>
internal sealed class StateScanClient(IEtcdClient etcd, EntityKeys keys)
{
    /// <summary>Reads each page at the revision that is current then, so no compaction can end the scan.</summary>
    public const long AnyRevision = 0;

    private const int KeysPerList = 4_096;

    // 16 MiB if all have the largest size.
    private const int StatesPerPage = 64;

    /// <summary>The current revision of etcd.</summary>
    public async Task<long> ReadRevisionAsync(CancellationToken cancel) =>
        (await ReadAsync(new() { Key = KeyRange.Single(keys.Layout).Key }, cancel).ConfigureAwait(false))
        .Header.Revision;

    /// <exception cref="JobException">etcd has failed or has compacted the revision.</exception>
    public async Task<long> CountAsync(KeyRange range, long revision, CancellationToken cancel)
    {
        var count = new RangeRequest { Key = range.Key, RangeEnd = range.End, Revision = revision, CountOnly = true };
        return (await ReadAsync(count, cancel).ConfigureAwait(false)).Count;
    }

    /// <exception cref="JobException">etcd has failed or has compacted the revision, or a key is damaged.</exception>
    public async IAsyncEnumerable<IEnumerable<StoredState>> ReadPagesAsync(
        long revision, [EnumeratorCancellation] CancellationToken cancel)
    {
        var all = KeyRange.Prefix(keys.Records);
        var lists = new KeyPageClient(etcd) { Revision = revision };
        List<KeyValue> listed = [];
        do
        {
            ByteString? after = listed.LastOrDefault()?.Key;
            listed = await GuardedAsync(() => lists.ReadAsync(all, after, KeysPerList, keysOnly: true, cancel))
                .ConfigureAwait(false);
            foreach (KeyValue[] some in listed.Chunk(StatesPerPage))
            {
                var end = ByteString.CopyFrom([.. some[^1].Key.Span, 0]);
                var request = new RangeRequest { Key = some[0].Key, RangeEnd = end, Revision = revision };
                RangeResponse page = await ReadAsync(request, cancel).ConfigureAwait(false);
                yield return page.Kvs.Select(StateOf).Where(one => one.State is not null);
            }
        }
        while (listed.Count == KeysPerList);
    }

    private Task<RangeResponse> ReadAsync(RangeRequest request, CancellationToken cancel) =>
        GuardedAsync(() => etcd.Kv.RangeAsync(request, default, cancel).AsTask());

    private Task<T> GuardedAsync<T>(Func<Task<T>> read) => JobClient.Guarded(mayWrite: false, async () =>
    {
        try
        {
            return await read().ConfigureAwait(false);
        }
        catch (EtcdException late) when (late.Is(EtcdErrorTexts.Compacted))
        {
            throw new JobException(
                "AO-JOB-0348",
                $"etcd has compacted its history while the states of {keys.Address.Kind} were read, so the rest would "
                    + "be those of a later moment. Read them again.",
                cause: late);
        }
    });

    private StoredState StateOf(KeyValue record) =>
        new(keys.IdOf(record.Key), EntityRecord.StateOf(record), record.ModRevision);
}
