using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;

namespace ActorOrchestrator.Commits;

/// <summary>The calls that the writers of inboxes make to etcd. The test kit answers them from memory.</summary>
internal interface ICommitStore
{
    /// <param name="request">It may be applied twice, because it is sent again after a lost answer.</param>
    ValueTask<TxnResponse> TxnAsync(TxnRequest request);

    ValueTask<StatusResponse> StatusAsync();
}

internal sealed class EtcdCommitStore(IEtcdClient etcd) : ICommitStore
{
    private static readonly CallOptions Once = new() { Repeat = RepeatRule.Never };

    public CallOptions Call { get; init; } = new() { Repeat = RepeatRule.Idempotent };

    public ValueTask<TxnResponse> TxnAsync(TxnRequest request) => etcd.Kv.TxnAsync(request, Call);

    public ValueTask<StatusResponse> StatusAsync() => etcd.Maintenance.StatusAsync(Once);
}
