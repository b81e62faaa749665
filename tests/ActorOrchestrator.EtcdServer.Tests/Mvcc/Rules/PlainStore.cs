using ActorOrchestrator.EtcdServer.Mvcc;
using Google.Protobuf;
using KeyRange = ActorOrchestrator.EtcdServer.Mvcc.KeyRange;

namespace ActorOrchestrator.EtcdServer.Tests.Mvcc.Rules;

/// <summary>The store, used in the simplest way: each request is checked, applied in full and published.</summary>
internal sealed class PlainStore
{
    private readonly TestLeases _leases = new();
    private readonly MvccStore _store;

    public PlainStore() => _store = new MvccStore(_leases);

    public long Revision => _store.Revision;

    public long CompactRevision => _store.CompactRevision;

    public IEnumerable<long> Leases => _leases.Ids;

    public RangeResponse Range(RangeRequest request)
    {
        RequestCheck.Check(request);
        return _store.View.Range(request);
    }

    public Written<PutResponse> Put(PutRequest request)
    {
        RequestCheck.Check(request);
        return Publish(_store.Put(request));
    }

    public Written<DeleteRangeResponse> DeleteRange(DeleteRangeRequest request)
    {
        RequestCheck.Check(request);
        return Publish(_store.DeleteRange(request));
    }

    public Written<TxnResponse> Txn(TxnRequest request)
    {
        RequestCheck.Check(request, operationsMax: 128);
        return Publish(_store.Txn(request));
    }

    public void Compact(long revision)
    {
        _store.ScheduleCompaction(revision);
        while (_store.CompactSome(int.MaxValue))
        {
        }

        _store.Publish();
    }

    /// <summary>The events from a revision on, one array for each revision that has some in the range.</summary>
    public IEnumerable<ImmutableArray<Event>> EventsFrom(long revision, KeyRange keys) =>
        Sent.Changes(_store.View, revision).Where(change => keys.Contains(change.KeySpan))
            .GroupBy(change => change.Main, (_, changes) => changes.Select(Sent.EventOf).ToImmutableArray());

    /// <summary>The pair that a watch is shown before an event.</summary>
    public KeyValue? PrevKv(Event change) => Sent.Changes(_store.View, change.Kv.ModRevision)
        .Find(record => Sent.EventOf(record).Equals(change))?.PairBefore(CompactRevision)?.ToMessage();

    public uint HashKv(long revision, out long compactRevision)
    {
        compactRevision = CompactRevision;
        return _store.View.HashKv(revision);
    }

    public void Grant(long lease) => _leases.Grant(lease);

    public Written<LeaseRevokeResponse> Revoke(long lease)
    {
        _store.DeleteKeys(_leases.Revoke(lease));
        return Publish(new LeaseRevokeResponse());
    }

    public bool HasLease(long lease) => _leases.Exists(lease);

    public IReadOnlyList<ByteString> KeysOf(long lease) =>
        [.. _leases.KeysOf(lease).Select(key => ByteString.CopyFrom(key.Span))];

    private Written<T> Publish<T>(T response)
    {
        _store.Publish();
        return new(response, [.. _store.Changed.ToArray().Select(Sent.EventOf)]);
    }
}

/// <summary>The response to a write, and its events.</summary>
internal readonly record struct Written<T>(T Response, ImmutableArray<Event> Events);
