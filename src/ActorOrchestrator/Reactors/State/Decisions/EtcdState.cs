using ActorOrchestrator.Keys.Snapshots;
using ActorOrchestrator.Reactors.Watcher;

namespace ActorOrchestrator.Reactors.State;

/// <summary>All keys of a prefix at one revision, and what is computed of them. Pure.</summary>
internal sealed partial class EtcdState(SnapshotForm form, TimeProvider time)
{
    private readonly ChangeLog _log = new();
    private readonly ViewSet _views = new(form.Views);
    private readonly MemberBook _members = new(form.MemberCodec, form.MemberGrace);
    private readonly UnknownKeys _unknown = new(form.Schemas);
    private KeyMap _keys = KeyMap.Empty;
    private KeyMap _reserved = KeyMap.Empty;
    private KeyMap _orders = KeyMap.Empty;
    private ImmutableArray<KeyState> _newOrders = [];
    private MarkerTrace _marker = new("", 0, 0);
    private ImmutableArray<ViewSlot> _broken = [];
    private readonly DeleteTrace _deletes = new();
    private bool _hasNews;

    public long Revision { get; private set; }

    public int Count => _keys.Count;

    /// <summary>How many keys have no form that the program knows.</summary>
    public int UnknownCount => _unknown.Count;

    /// <summary>Whether there is something that the last tick has not seen.</summary>
    public bool HasChanges => _hasNews || _log.HasChanges;

    public MemberSet Members => _members.Members;

    /// <summary>When a vanished member is to be dropped; null if none is.</summary>
    public TimeSpan? NextDrop => _members.NextDrop;

    /// <summary>The last marker that was seen; also one whose lease has taken it away since.</summary>
    public MarkerTrace Marker => _marker;

    /// <summary>Takes whole revisions in.</summary>
    public void Apply(long revision, ImmutableArray<FeedChange> changes)
    {
        // Nobody sees the map before all are in.
        object batch = new();
        foreach (FeedChange change in changes)
        {
            Apply(change, batch);
        }

        Revision = revision;
    }

    /// <summary>Nothing has happened up to this revision.</summary>
    public void Advance(long revision) => Revision = Math.Max(Revision, revision);

    /// <summary>Takes a member key in; its state is null if it was deleted.</summary>
    public void ApplyMember(EtcdKey key, KeyState? state) =>
        _hasNews |= _members.Apply(key, state, time.GetElapsedTime(0));

    /// <summary>Drops members that have been away for too long.</summary>
    public void DropMembers() => _hasNews |= _members.Drop(time.GetElapsedTime(0));

    /// <summary>The views that have broken since the last call.</summary>
    public ImmutableArray<ViewSlot> TakeBrokenViews()
    {
        ImmutableArray<ViewSlot> broken = _broken;
        _broken = [];
        return broken;
    }

    /// <summary>The unknown keys that have appeared since the last call.</summary>
    public ImmutableArray<EtcdKey> TakeUnknownKeys() => _unknown.TakeNew();

    /// <summary>The writes that members have asked for since the last call.</summary>
    public ImmutableArray<KeyState> TakeOrders()
    {
        ImmutableArray<KeyState> orders = _newOrders;
        _newOrders = [];
        return orders;
    }

    /// <summary>The snapshot for a tick: the next one's changes count from it.</summary>
    public Snapshot TakeSnapshot()
    {
        _hasNews = false;
        return Make(_log.Take(_keys));
    }

    /// <summary>The tick that had the snapshot has decided nothing.</summary>
    public void PutBack(Snapshot snapshot) => _log.PutBack(snapshot.Changes);

    /// <summary>The snapshot for anybody else.</summary>
    public Snapshot Look() => Make(ChangeSet.None);

    /// <summary>Whether one of the keys may have existed since a revision.</summary>
    public bool WasTouched(ImmutableArray<EtcdKey> keys, long since) => _deletes.MayHave(keys, since);

    private Snapshot Make(ChangeSet changes) =>
        new(form.Keys.Prefix, Revision, _keys, _reserved, changes, _views.Now, _members.Members, Quarantine)
        {
            Orders = _orders,
        };

    private void Apply(in FeedChange change, object? batch = null)
    {
        EtcdKey key = change.Key;
        if (form.Keys.IsReserved(key))
        {
            ApplyReserved(change);
            return;
        }

        // A hold keeps an absent key occupied: users see it as absent.
        KeyState? state = change.State;
        bool isHold = state is not null && state.IsHold;
        SetReserved(key, isHold ? state : null);
        state = isHold ? null : state;

        KeyState? before = _keys.Find(key);
        if (before is null && state is null)
        {
            return;
        }

        if (state is null)
        {
            _deletes.Note(key, change.Revision);
        }

        _keys = state is null ? _keys.Remove(key, batch) : _keys.Set(state, batch);
        _log.Note(key, before, state);
        _unknown.Note(key, before is not null, state is not null);
        Quarantine = Quarantine.IsEmpty ? Quarantine : Quarantine.Remove(key);
        if (!form.Views.IsEmpty)
        {
            _broken = _broken.AddRange(_views.Apply(new KeyChange(key, before, state, IsInitial: false), _keys));
        }
    }

    private void ApplyReserved(in FeedChange change)
    {
        SetReserved(change.Key, change.State);
        if (change.Key == form.Keys.Marker && change.State is { } marker)
        {
            // Another incarnation's marker must not hide that ours was there.
            string txnId = marker.Value.ToStringUtf8();
            _marker = txnId.Contains(form.Incarnation, StringComparison.Ordinal)
                ? _marker with { TxnId = txnId, Revision = marker.ModRevision }
                : _marker;
        }
        else if (form.Keys.Orders.Contains(change.Key))
        {
            _orders = change.State is { } order ? _orders.Set(order) : _orders.Remove(change.Key);
            _newOrders = change.State is { Version: 1 } asked ? _newOrders.Add(asked) : _newOrders;
        }
        else if (form.Keys.Members.Contains(change.Key))
        {
            ApplyMember(change.Key, change.State);
        }
    }

    private void SetReserved(EtcdKey key, KeyState? state)
    {
        if (state is not null)
        {
            _reserved = _reserved.Set(state);
        }
        else if (_reserved.Count > 0)
        {
            _reserved = _reserved.Remove(key);
        }
    }
}
