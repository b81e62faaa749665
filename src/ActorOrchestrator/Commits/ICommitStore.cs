using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;

namespace ActorOrchestrator.Commits;

/// <summary>The calls that the writers of inboxes make to etcd. The test kit answers them from memory.</summary>
internal interface ICommitStore
{
    /// <param name="request">It may be applied twice, because it is sent again after a lost answer.</param>
    ValueTask<TxnResponse> TxnAsync(TxnRequest request);

    /// <returns>At least the sizes.</returns>
    ValueTask<StatusResponse> StatusAsync();
}

internal sealed class EtcdCommitStore(IEtcdClient etcd) : ICommitStore
{
    private static readonly CallOptions Once = new() { Repeat = RepeatRule.Never, EndsAtElection = true };

    public CallOptions Call { get; init; } = new() { Repeat = RepeatRule.Idempotent };

    /// <summary>Null for a writer that starts only after its session has checked the release.</summary>
    public ReleaseClient? Release { get; init; }

    public ValueTask<TxnResponse> TxnAsync(TxnRequest request) =>
        Release?.RequireAsync() is { IsCompletedSuccessfully: false } check
            ? TxnAfterAsync(check, request)
            : etcd.Kv.TxnAsync(request, Call);

    public async ValueTask<StatusResponse> StatusAsync()
    {
        try
        {
            return await etcd.Maintenance.StatusAsync(Once).ConfigureAwait(false);
        }
        catch (EtcdException denied)
            when (denied.Is(EtcdErrorTexts.PermissionDenied) && etcd is EtcdClient { Sizes: { } probe })
        {
            if (await probe.ReadAsync(denied.Endpoint!).ConfigureAwait(false) is { } sizes)
            {
                return sizes;
            }

            throw;
        }
    }

    private async ValueTask<TxnResponse> TxnAfterAsync(Task check, TxnRequest request)
    {
        await check.ConfigureAwait(false);
        return await etcd.Kv.TxnAsync(request, Call).ConfigureAwait(false);
    }
}
