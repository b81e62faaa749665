using ActorOrchestrator.Reactors.State;
using ActorOrchestrator.Reactors.Txn;
using ActorOrchestrator.Reactors.Watcher;
using ActorOrchestrator.Testing;
using ActorOrchestrator.Testing.Model.Writes;
using Google.Protobuf;
using static ActorOrchestrator.Reactors.Txn.TxnProtocol;

namespace ActorOrchestrator.Tests.Hand;

/// <summary>The transactions of a tree, between a store and a watch that do only what the test says.</summary>
/// <remarks>The store, the client, the loop and the state that follows the watch are the real ones.</remarks>
internal sealed class CommitStand
{
    private readonly EtcdState _cache;
    private HandCall<TxnRequest, TxnResponse>? _call;
    private BaseWanted? _wanted;
    private long _origins;

    public CommitStand(Action<ReactorOptions>? configure = null, Func<TxnSpec, TxnSpec>? change = null)
    {
        Tree = new TreeStand(configure);
        Spec = Tree.Spec.Txn(State, 1);
        Spec = change?.Invoke(Spec) ?? Spec;
        Store.Grant(TreeStand.Fence.LeaseId);
        Put(TreeStand.Fence.Key.ToString(), "m", TreeStand.Fence.LeaseId);
        _cache = Tree.NewState();
        _cache.BeginList();
        _cache.CompleteList(1);
        Deliver();
        Tree.Carrier.Carry(new CommitLoop(Tree.Carrier, Spec));
    }

    public TreeStand Tree { get; }

    public TxnSpec Spec { get; }

    public HandStore Store { get; } = new();

    public HandPeer State { get; } = new("state");

    /// <summary>What was told of groups, in its order.</summary>
    public List<SettledOf> Settled { get; } = [];

    public long Barrier { get; private set; }

    /// <summary>Whether the loop says that it will write nothing any more.</summary>
    public bool IsClosed { get; private set; }

    /// <summary>What waits for an answer; null if nothing does.</summary>
    public TxnRequest? Waiting
    {
        get
        {
            if (_call is null or { Call.IsOver: true })
            {
                _call = Tree.Etcd.Waiting.IsEmpty ? null : Tree.Etcd.Expect(EtcdMethods.Txn);
            }

            return _call?.Request;
        }
    }

    /// <summary>What base the loop waits for; null if for none.</summary>
    public BaseWanted? Wanted
    {
        get
        {
            Hear();
            return _wanted;
        }
    }

    /// <summary>Somebody else writes.</summary>
    public long Put(string key, string value, long lease = 0)
    {
        Store.Put(new PutRequest
        {
            Key = ByteString.CopyFromUtf8(key),
            Value = ByteString.CopyFromUtf8(value),
            Lease = lease,
        });
        return Store.Revision;
    }

    /// <summary>Somebody else deletes.</summary>
    public long Delete(string key)
    {
        Store.DeleteRange(new DeleteRangeRequest { Key = ByteString.CopyFromUtf8(key) });
        return Store.Revision;
    }

    public void Commit(params ImmutableArray<PatchGroup> groups)
    {
        Tell(new Commit(++_origins, Base.Of(_cache), groups));
    }

    public void Tell(ILocalMessage message)
    {
        Tree.Carrier.Tell(message, State);
        Hear();
    }

    /// <summary>The store does what waits, and its answer arrives.</summary>
    public TxnRequest Apply()
    {
        TxnRequest request = Waiting ?? throw new InvalidOperationException("No transaction waits.");
        HandCall<TxnRequest, TxnResponse> call = Take();
        try
        {
            call.Answer(Run(request));
        }
        catch (WriteRefusedException refused)
        {
            call.Fail(refused.Error);
        }

        Hear();
        return request;
    }

    /// <summary>The answer is lost, and perhaps the request, too.</summary>
    public TxnRequest Lose(bool isApplied)
    {
        TxnRequest request = Waiting ?? throw new InvalidOperationException("No transaction waits.");
        if (isApplied)
        {
            Run(request);
        }

        Take().Lose();
        Hear();
        return request;
    }

    /// <summary>A request that was lost arrives after all.</summary>
    public TxnResponse ApplyLate(TxnRequest request) => Run(request);

    public void Fail(EtcdError error)
    {
        Assert.NotNull(Waiting);
        Take().Fail(error);
        Hear();
    }

    /// <summary>The watch delivers everything, and the loop gets a base if it is the one that it waits for.</summary>
    public void Watch()
    {
        Deliver();
        Hear();
        if (_wanted is { } wanted && wanted.IsMetBy(_cache.Look()))
        {
            _wanted = null;
            Tell(Base.Of(_cache) with { WasTouched = _cache.WasTouched(wanted.Held, wanted.HeldSince) });
        }
    }

    /// <summary>The history that the watch needs is gone: all is listed anew.</summary>
    public void Relist()
    {
        _cache.BeginList();
        RangeResponse all = Store.Range(new RangeRequest
        {
            Key = App.Prefix.Range.Key,
            RangeEnd = App.Prefix.Range.End,
        });
        _cache.AddPage([.. all.Kvs.Select(KeyState.Of)]);
        _cache.CompleteList(Store.Revision);
    }

    public void Wait(TimeSpan time)
    {
        Tree.Time.Advance(time);
        Hear();
    }

    public string ValueOf(string key) =>
        Store.Range(new RangeRequest { Key = ByteString.CopyFromUtf8(key) }).Kvs is [var found]
            ? found.Value.ToStringUtf8()
            : "(absent)";

    private HandCall<TxnRequest, TxnResponse> Take()
    {
        HandCall<TxnRequest, TxnResponse> call = _call!;
        _call = null;
        return call;
    }

    private TxnResponse Run(TxnRequest request)
    {
        TxnResponse answer = Store.Txn(request);
        answer.Header = new ResponseHeader { ClusterId = 1, MemberId = 1, Revision = Store.Revision };
        return answer;
    }

    private void Deliver()
    {
        foreach (ImmutableArray<Event> events in Store.EventsFrom(_cache.Revision + 1, App.Prefix.Range.Key))
        {
            long revision = events[0].Kv.ModRevision;
            _cache.Apply(revision, [.. events.Select(one => new FeedChange(
                new EtcdKey(one.Kv.Key), one.Type is Event.Types.EventType.Delete ? null : KeyState.Of(one.Kv),
                revision))]);
        }
    }

    private void Hear()
    {
        Tree.Carrier.ThrowIfFaulted();
        foreach (object message in State.TakeAll<object>())
        {
            switch (message)
            {
                case Settled settled:
                    Settled.AddRange(settled.Groups);
                    Barrier = settled.Barrier;
                    break;
                case AwaitBase wish:
                    _wanted = wish.Wanted;
                    break;
                case Troubled:
                    break;
                case Closed:
                    Assert.False(IsClosed, "It closes twice.");
                    IsClosed = true;
                    break;
                default:
                    throw new InvalidOperationException($"The state does not know {message}.");
            }
        }
    }
}
