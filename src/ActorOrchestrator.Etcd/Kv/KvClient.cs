using System.Runtime.CompilerServices;
using ActorOrchestrator.Etcd.Channels;

namespace ActorOrchestrator.Etcd.Kv;

/// <summary>Keys and transactions.</summary>
internal sealed class KvClient(IEtcdCalls calls) : IEtcdKv
{
    // What a page grows to at the most, if the caller has chosen no size.
    private const int MaxGrownKeys = 200_000;
    private const long GrownBytes = 16 * 1024 * 1024;

    public ValueTask<RangeResponse> RangeAsync(
        RangeRequest request, CallOptions options, CancellationToken cancellationToken) =>
        calls.UnaryAsync(EtcdMethods.Range, request, options, cancellationToken);

    public ValueTask<PutResponse> PutAsync(
        PutRequest request, CallOptions options, CancellationToken cancellationToken) =>
        calls.UnaryAsync(EtcdMethods.Put, request, options, cancellationToken);

    public ValueTask<DeleteRangeResponse> DeleteRangeAsync(
        DeleteRangeRequest request, CallOptions options, CancellationToken cancellationToken) =>
        calls.UnaryAsync(EtcdMethods.DeleteRange, request, options, cancellationToken);

    public ValueTask<TxnResponse> TxnAsync(
        TxnRequest request, CallOptions options, CancellationToken cancellationToken) =>
        calls.UnaryAsync(EtcdMethods.Txn, request, options, cancellationToken);

    public ValueTask<CompactionResponse> CompactAsync(
        CompactionRequest request, CallOptions options, CancellationToken cancellationToken) =>
        calls.UnaryAsync(EtcdMethods.Compact, request, options, cancellationToken);

    public IAsyncEnumerable<RangePage> RangePagesAsync(
        KeyRange range, PagingOptions? paging, CancellationToken cancellationToken)
    {
        paging ??= new PagingOptions();
        if (paging.PageSize is < 1 or > Limits.PageKeys)
        {
            throw new ArgumentOutOfRangeException(
                nameof(paging), paging.PageSize, $"PageSize must be 1 to {Limits.PageKeys}; 1,000 is the default.");
        }

        return PagesAsync(range, paging, cancellationToken);
    }

    private async IAsyncEnumerable<RangePage> PagesAsync(
        KeyRange range, PagingOptions paging, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        PagePlan plan = paging.IsPageSizeFixed
            ? new PagePlan(range, paging.PageSize, paging.PageSize, long.MaxValue)
            : new PagePlan(range, paging.PageSize, MaxGrownKeys, GrownBytes);
        plan.Revision = paging.Revision;
        for (bool more = true; more;)
        {
            RangeResponse page = await PageAsync(plan, paging, cancellationToken).ConfigureAwait(false);
            more = plan.Take(page);
            yield return new RangePage(plan.Revision, page.Kvs, page.More, page.Header);
        }
    }

    private async ValueTask<RangeResponse> PageAsync(PagePlan plan, PagingOptions paging, CancellationToken cancel)
    {
        while (true)
        {
            RangeRequest request = plan.Next();
            request.KeysOnly = paging.KeysOnly;
            try
            {
                return await calls.UnaryAsync(EtcdMethods.Range, request, paging.Call, cancel).ConfigureAwait(false);
            }
            catch (EtcdException lost) when (lost.Class is not ErrorClass.Gone && request.Limit > paging.PageSize)
            {
                // The page has grown, and may have met larger values than those before it. Only a page of the first
                // size tells that the failure is not of this method's own making.
                while (plan.Next().Limit > paging.PageSize)
                {
                    plan.Lose();
                }
            }
        }
    }
}
