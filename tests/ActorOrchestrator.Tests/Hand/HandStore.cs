using ActorOrchestrator.Testing.Model;
using Google.Protobuf;

namespace ActorOrchestrator.Tests.Hand;

/// <summary>A real store that answers at once, without a wire or a clock.</summary>
internal sealed class HandStore
{
    private readonly ModelEtcd _etcd = new(new ModelEtcdOptions { HistoryMax = 0 });
    private readonly List<ImmutableArray<Event>> _written = [];

    public HandStore() => _etcd.Kernel.Journal.OnRevision += (_, events) => _written.Add(events);

    public long Revision => _etcd.Revision;

    public RangeResponse Range(RangeRequest request) => _etcd.Kernel.Store.Range(request);

    public void Put(PutRequest request) => Write(request);

    public void DeleteRange(DeleteRangeRequest request) => Write(request);

    public TxnResponse Txn(TxnRequest request) => (TxnResponse)Write(request.Clone());

    public void Grant(long lease) => Write(new LeaseGrantRequest { ID = lease, TTL = 10 });

    public void Revoke(long lease) => Write(new LeaseRevokeRequest { ID = lease });

    /// <summary>The events under a prefix from a revision on, one array for each revision that has some.</summary>
    public IEnumerable<ImmutableArray<Event>> EventsFrom(long revision, ByteString prefix) => _written
        .Where(events => events[0].Kv.ModRevision >= revision)
        .Select(events => events.RemoveAll(change => !change.Kv.Key.Span.StartsWith(prefix.Span)))
        .Where(events => !events.IsEmpty);

    private IMessage Write(IMessage request) =>
        _etcd.Time.Run(() => Task.FromResult(_etcd.Kernel.Write(request, "the test")!));
}
