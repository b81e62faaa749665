using System.Runtime.CompilerServices;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;

namespace ActorOrchestrator.Entities.States;

/// <summary>Reads all states of a kind, in the order of their keys. Thread-safe.</summary>
internal sealed class StateScanClient(IEtcdClient etcd, EntityKeys keys)
{
    /// <summary>Reads each page at the revision that is current then, so no compaction can end the scan.</summary>
    public const long AnyRevision = 0;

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
        var paging = new PagingOptions { Revision = revision, ReadsEachPageAtLatest = revision == AnyRevision };
        IAsyncEnumerator<RangePage> pages =
            etcd.Kv.RangePagesAsync(KeyRange.Prefix(keys.Records), paging, cancel).GetAsyncEnumerator(cancel);
        await using (pages.ConfigureAwait(false))
        {
            while (await GuardedAsync(() => pages.MoveNextAsync().AsTask()).ConfigureAwait(false))
            {
                yield return pages.Current.Kvs.Select(StateOf).Where(one => one.State is not null);
            }
        }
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
