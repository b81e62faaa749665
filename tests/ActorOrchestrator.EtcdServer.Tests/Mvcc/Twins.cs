using System.Buffers;
using ActorOrchestrator.EtcdServer.Mvcc;
using ActorOrchestrator.EtcdServer.Tests.Mvcc.Rules;
using Google.Protobuf;

namespace ActorOrchestrator.EtcdServer.Tests.Mvcc;

/// <summary>A store that is disturbed and one that is not: both have to give the same answers.</summary>
internal sealed class Twins
{
    private static readonly ByteString Zero = ByteString.CopyFrom(0);

    private readonly PlainStore _plain = new();
    private TestLeases _leases = new();
    private MvccStore _store;

    public Twins() => _store = new MvccStore(_leases);

    public long Revision => _plain.Revision;

    public long CompactRevision => _plain.CompactRevision;

    /// <summary>Asks both and compares the answers, and what has changed.</summary>
    public void Do(IMessage request)
    {
        ImmutableArray<Event> events = [];
        object expected = Ask(() => AskPlain(request, out events));
        object actual = Ask(() => AskStore(request));

        Assert.True(expected.Equals(actual), $"{request}\nexpected {expected}\nactual   {actual}");
        Assert.Equal(_plain.Revision, _store.Revision);
        if (actual is IMessage and not RangeResponse)
        {
            Assert.Equal(events, _store.Changed.ToArray().Select(Sent.EventOf));
        }
    }

    /// <summary>Grants a lease, or ends it with its keys.</summary>
    public void ToggleLease(long lease)
    {
        if (_leases.Exists(lease))
        {
            ImmutableArray<Event> events = _plain.Revoke(lease).Events;
            _store.DeleteKeys(_leases.Revoke(lease));
            Assert.Equal(events, _store.Changed.ToArray().Select(Sent.EventOf));
        }
        else
        {
            _plain.Grant(lease);
            _leases.Grant(lease);
        }
    }

    /// <summary>Compacts both; the store does its work later, in <see cref="CompactSome"/>.</summary>
    public void Compact(long revision)
    {
        object expected = Ask(() =>
        {
            _plain.Compact(revision);
            return "done";
        });
        object actual = Ask(() =>
        {
            _store.ScheduleCompaction(revision);
            return "done";
        });
        Assert.Equal(expected, actual);
    }

    public void CompactSome(int changes) => _store.CompactSome(changes);

    public void HashKv(long revision) => Assert.Equal(
        Ask(() => _plain.HashKv(revision, out _)), Ask(() => _store.Publish().HashKv(revision)));

    /// <summary>Goes on with a store that was made from a snapshot of this one.</summary>
    public void Restore()
    {
        var file = new ArrayBufferWriter<byte>();
        StoreView view = _store.Publish();
        using (StoreImage image = view.OpenImage())
        {
            foreach (Record record in image.Records())
            {
                record.WriteTo(file);
            }
        }

        _leases = new TestLeases();
        foreach (long lease in _plain.Leases)
        {
            _leases.Grant(lease);
        }

        var loader = new StoreLoader(_leases, view.Revision, view.CompactRevision);
        Record.ReadAll(file.WrittenSpan).ForEach(loader.Add);
        _store = loader.Finish();
    }

    /// <summary>Finishes what is left to do and compares everything that can be asked.</summary>
    public void CompareAll()
    {
        while (_store.CompactSome(changesMax: 1000))
        {
        }

        StoreView view = _store.Publish();
        Assert.False(_store.IsCompacting);
        Assert.Equal((_plain.Revision, _plain.CompactRevision), (view.Revision, view.CompactRevision));
        for (long revision = Math.Max(1, CompactRevision); revision <= Revision; revision++)
        {
            var everything = new RangeRequest { Key = Zero, RangeEnd = Zero, Revision = revision };
            Assert.Equal(_plain.Range(everything), view.Range(everything));
            HashKv(revision);
        }

        IEnumerable<Event> events = _plain.EventsFrom(0, Make.Interval("\0", Make.NoEnd)).SelectMany(at => at);
        List<Record> changes = Sent.Changes(view, 0);
        Assert.Equal(events, changes.Select(Sent.EventOf));
        Assert.All(changes, change =>
            Assert.Equal(_plain.PrevKv(Sent.EventOf(change)), change.PairBefore(CompactRevision)?.ToMessage()));
        Assert.All(RandomRequests.Leases, lease => Assert.Equal(
            _plain.KeysOf(lease), _leases.KeysOf(lease).Select(key => ByteString.CopyFrom(key.Span))));
    }

    private static object Ask(Func<object> question)
    {
        try
        {
            return question();
        }
        catch (RefusedException refusal)
        {
            return refusal.Error;
        }
    }

    private IMessage AskPlain(IMessage request, out ImmutableArray<Event> events)
    {
        IMessage answer;
        events = [];
        switch (request)
        {
            case PutRequest put:
                (answer, events) = _plain.Put(put);
                break;
            case DeleteRangeRequest delete:
                (answer, events) = _plain.DeleteRange(delete);
                break;
            case TxnRequest txn:
                (answer, events) = _plain.Txn(txn);
                break;
            default:
                answer = _plain.Range((RangeRequest)request);
                break;
        }

        return answer;
    }

    private IMessage AskStore(IMessage request)
    {
        switch (request)
        {
            case PutRequest put:
                RequestCheck.Check(put);
                return _store.Put(put);
            case DeleteRangeRequest delete:
                RequestCheck.Check(delete);
                return _store.DeleteRange(delete);
            case TxnRequest txn:
                RequestCheck.Check(txn, operationsMax: 128);
                return _store.Txn(txn);
            default:
                StoreView view = _store.Publish();
                var range = (RangeRequest)request;
                RequestCheck.Check(range);
                RangeResponse sent = Sent.Parse(RangeResponse.Parser, view.Range(range, new ResponseHeader()));
                sent.Header = null;
                Assert.Equal(view.Range(range), sent);
                return sent;
        }
    }
}
