using ActorOrchestrator.EtcdServer.Auth;
using ActorOrchestrator.EtcdServer.Consensus;
using ActorOrchestrator.EtcdServer.Grpc;
using ActorOrchestrator.EtcdServer.Mvcc;

namespace ActorOrchestrator.EtcdServer.Services;

/// <summary>Keys and transactions (etcd.md 16).</summary>
/// <param name="answers">What all services share.</param>
/// <param name="operationsMax">Of each list of a transaction.</param>
/// <param name="quota">Who refuses what the store has no room for.</param>
internal sealed class KvService(Answers answers, int operationsMax, Quota quota)
{
    private readonly MemberCore _core = answers.Core;

    /// <summary>Reads a range of keys.</summary>
    /// <remarks>What was acknowledged is in the view already: <see cref="ClusterGate"/> has seen to that.</remarks>
    public Reply Range(RangeRequest request, ServerCall call)
    {
        RequestCheck.Check(request);
        AuthCaller caller = answers.Admit(call, request);
        _core.DemandRunning();
        StoreView view = _core.View;
        Reply reply = view.Range(request, _core.Header(view.Revision));
        _core.Metrics.Ranges.Increment();

        // A5: who has lost his permission meanwhile must not see what was written since.
        _core.Auth.Check(caller, request);
        return reply;
    }

    /// <summary>Stores a pair.</summary>
    public async ValueTask<Reply> PutAsync(PutRequest request, ServerCall call)
    {
        RequestCheck.Check(request);
        AuthCaller caller = answers.Admit(call, request);
        await quota.DemandAsync(QuotaCost.Of(request)).ConfigureAwait(false);
        Applied applied = await _core.ProposeAsync(new() { Put = request }, caller).ConfigureAwait(false);
        var response = (PutResponse)applied.Response;
        response.Header = _core.Header(applied.Revision);
        return new(response);
    }

    /// <summary>Deletes a range of keys.</summary>
    public async ValueTask<Reply> DeleteRangeAsync(DeleteRangeRequest request, ServerCall call)
    {
        RequestCheck.Check(request);
        AuthCaller caller = answers.Admit(call, request);
        return new(await answers.ProposeAsync<DeleteRangeResponse>(
            new() { DeleteRange = request }, caller, (response, header) => response.Header = header)
            .ConfigureAwait(false));
    }

    /// <summary>Compares, and does one of two lists of operations.</summary>
    public async ValueTask<Reply> TxnAsync(TxnRequest request, ServerCall call)
    {
        RequestCheck.Check(request, operationsMax);
        AuthCaller caller = answers.Admit(call, request);
        if (RequestCheck.IsReadOnly(request))
        {
            return new(Read(request, caller));
        }

        await quota.DemandAsync(QuotaCost.Of(request)).ConfigureAwait(false);
        return new(await answers.ProposeAsync<TxnResponse>(
            new() { Txn = request }, caller, (response, header) => response.Header = header).ConfigureAwait(false));
    }

    /// <summary>Gives up old revisions.</summary>
    public async ValueTask<Reply> CompactAsync(CompactionRequest request, ServerCall call)
    {
        AuthCaller caller = answers.Admit(call, request);
        CompactionResponse response = await answers.ProposeAsync<CompactionResponse>(
            new() { Compaction = request }, caller, (response, header) => response.Header = header)
            .ConfigureAwait(false);
        if (request.Physical)
        {
            await _core.CompactedAsync().ConfigureAwait(false);
        }

        return new(response);
    }

    private TxnResponse Read(TxnRequest request, AuthCaller caller)
    {
        _core.DemandRunning();
        StoreView view = _core.View;
        TxnResponse response = view.Txn(request);
        _core.Metrics.CountDone(response);
        response.Header = _core.Header(view.Revision);
        _core.Auth.Check(caller, request);
        return response;
    }
}
