using System.Runtime.CompilerServices;
using ActorOrchestrator.Etcd.Channels;

namespace ActorOrchestrator.Etcd.Kv;

/// <summary>Keys and transactions.</summary>
internal sealed class KvClient(IEtcdCalls calls) : IEtcdKv
{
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
                nameof(paging), paging.PageSize, $"PageSize must be 1 to {Limits.PageKeys}, or not be set.");
        }

        return PagesAsync(range, paging, cancellationToken);
    }

    private static bool MayBeDueToSize(EtcdException failure) =>
        failure.Is(EtcdErrorTexts.AnswerLost)
        || failure.Status is GrpcStatusCode.DeadlineExceeded or GrpcStatusCode.ResourceExhausted;

    private async IAsyncEnumerable<RangePage> PagesAsync(
        KeyRange range, PagingOptions paging, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        var plan = PagePlan.For(range, paging);
        for (bool more = true; more;)
        {
            RangeResponse page = await PageAsync(plan, paging, cancellationToken).ConfigureAwait(false);
            more = plan.Take(page);
            yield return new RangePage(plan.Revision, page.Kvs, page.More, page.Header);
            if (paging.ReadsEachPageAtLatest)
            {
                plan.Revision = 0;
            }
        }
    }

    private async ValueTask<RangeResponse> PageAsync(PagePlan plan, PagingOptions paging, CancellationToken cancel)
    {
        while (true)
        {
            RangeRequest request = plan.Next();
            request.KeysOnly = paging.KeysOnly;
            CallOptions call = paging.Call with { MaxReceiveBytes = PagePlan.MaxAnswerBytesOf(request) };
            try
            {
                return await calls.UnaryAsync(EtcdMethods.Range, request, call, cancel).ConfigureAwait(false);
            }
            catch (EtcdException lost) when (request.Limit > 1 && MayBeDueToSize(lost))
            {
                // The page was too large, or etcd is silent. If it were halved step by step, an outage would take a
                // deadline for each step to show. A page of one key tells the two apart at once.
                plan.LoseAndBeginAtOneKey();
            }
        }
    }
}
