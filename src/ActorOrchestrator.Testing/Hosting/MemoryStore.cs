using ActorOrchestrator.Commits;
using ActorOrchestrator.EtcdServer.Leases;
using ActorOrchestrator.EtcdServer.Mvcc;

namespace ActorOrchestrator.Testing.Hosting;

/// <summary>The key-value store of the embedded etcd, without its threads: each call completes before it returns. Not
/// thread-safe.</summary>
internal sealed class MemoryStore : ICommitStore
{
    private const int MaxTxnOps = 128;
    private const int RevisionsBetweenCompactions = 100;

    private readonly TimeProvider _time;
    private readonly LeaseTable _leases;
    private readonly MvccStore _keys;
    private readonly PriorityQueue<long, TimeSpan> _expiries = new();

    public MemoryStore(TimeProvider time)
    {
        _time = time;
        _leases = new LeaseTable(new LeaseOptions(), time, new Random(0));
        _keys = new MvccStore(_leases);
    }

    public long Revision => _keys.Revision;

    /// <summary>What transactions have written, as a watch would show it. A deleted key has the version 0.</summary>
    public Queue<KeyValue> Changes { get; } = [];

    private TimeSpan Now => _time.GetElapsedTime(0);

    public TxnResponse Apply(TxnRequest request)
    {
        RequestCheck.Check(request, MaxTxnOps);
        TxnResponse response = _keys.Txn(request);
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

    public ValueTask<LeaseGrantResponse> GrantLeaseAsync(LeaseGrantRequest request)
    {
        _leases.Prepare(request);
        _expiries.Enqueue(request.ID, Now + TimeSpan.FromSeconds(request.TTL));
        return new(_leases.Grant(request));
    }

    // Memory has no quota.
    public ValueTask<StatusResponse> StatusAsync() => new(new StatusResponse());

    /// <summary>Not part of a request, because a test's clock may leap between a grant and its use.</summary>
    public void ExpireLeases()
    {
        while (_expiries.TryPeek(out _, out TimeSpan expiry) && expiry <= Now)
        {
            _keys.DeleteKeys(_leases.Revoke(_expiries.Dequeue()));
        }
    }
}
