using ActorOrchestrator.Commits;
using ActorOrchestrator.EtcdServer.Leases;
using ActorOrchestrator.EtcdServer.Mvcc;

namespace ActorOrchestrator.Testing.Hosting;

/// <summary>The key-value store of the embedded etcd, without its threads: each call completes before it returns. Not
/// thread-safe.</summary>
internal sealed class MemoryStore(TimeProvider time) : ICommitStore
{
    private const int MaxTxnOps = 128;
    private const int RevisionsBetweenCompactions = 100;

    private readonly MvccStore _keys = new(new LeaseTable(new LeaseOptions(), time, new Random(0)));

    public long Revision => _keys.Revision;

    /// <summary>What transactions have written, as a watch would show it. A deleted key has the version 0.</summary>
    public Queue<KeyValue> Changes { get; } = [];

    public TxnResponse Apply(TxnRequest request)
    {
        RequestCheck.Check(request, MaxTxnOps);
        TxnResponse response = _keys.Txn(request);
        response.Header = new ResponseHeader { Revision = Revision };
        foreach (Record change in _keys.Changed)
        {
            Changes.Enqueue(change.ToMessage());
        }

        if (Revision - _keys.CompactRevision >= RevisionsBetweenCompactions)
        {
            _keys.ScheduleCompaction(Revision);
            _keys.CompactSome(int.MaxValue);
        }

        return response;
    }

    public ResponseOp Apply(RequestOp operation) => Apply(new TxnRequest { Success = { operation } }).Responses[0];

    public ValueTask<TxnResponse> TxnAsync(TxnRequest request) => new(Apply(request));

    // Memory has no quota.
    public ValueTask<StatusResponse> StatusAsync() => new(new StatusResponse { DbSizeQuota = -1 });
}
