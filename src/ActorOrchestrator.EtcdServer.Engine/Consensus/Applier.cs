using ActorOrchestrator.EtcdServer.Alarms;
using ActorOrchestrator.EtcdServer.Auth;
using ActorOrchestrator.EtcdServer.Leases;
using ActorOrchestrator.EtcdServer.Members;
using ActorOrchestrator.EtcdServer.Mvcc;
using Google.Protobuf;

namespace ActorOrchestrator.EtcdServer.Consensus;

/// <summary>Everything that the log's entries change, and what each of them does to it. One thread at a
/// time.</summary>
/// <remarks><para>A function of state and entry: no clock, no randomness, and no option that may differ between members
/// decides here.</para></remarks>
internal sealed class Applier(AuthStore auth, LeaseTable leases, MvccStore store, MemberTable members,
    AlarmTable alarms)
{
    private volatile MemberTable _members = members;
    private volatile AlarmTable _alarms = alarms;
    private volatile Timeline _timeline = Timeline.Empty;

    /// <summary>Users, roles and tokens.</summary>
    public AuthStore Auth => auth;

    /// <summary>The leases.</summary>
    public LeaseTable Leases => leases;

    /// <summary>The keys.</summary>
    public MvccStore Store => store;

    /// <summary>Who belongs to the cluster. Any thread may ask.</summary>
    public MemberTable Members
    {
        get => _members;
        set
        {
            _members = value;
            _alarms = _alarms with { Excluded = _alarms.Excluded.Intersect(value.All.Keys) };
        }
    }

    /// <summary>The terms of the entries that were applied. Any thread may ask.</summary>
    public Timeline Timeline
    {
        get => _timeline;
        set => _timeline = value;
    }

    /// <summary>The alarms that are up. Any thread may ask.</summary>
    public AlarmTable Alarms => _alarms;

    /// <summary>Whether there is something that readers do not see yet.</summary>
    public bool HasNews => store.Revision != store.View.Revision || store.CompactRevision != store.View.CompactRevision;

    /// <summary>Does what a request says.</summary>
    /// <param name="request">With its header, as it stands in the log.</param>
    /// <param name="index">Of its entry.</param>
    /// <returns>The response without its header; or a refusal, and then nothing has changed.</returns>
    public Outcome Apply(InternalRaftRequest request, long index)
    {
        try
        {
            return new Outcome(new Applied(Do(request, index), store.Revision), null);
        }
        catch (RefusedException refusal)
        {
            return new Outcome(default, refusal);
        }
    }

    private IMessage Do(InternalRaftRequest request, long index)
    {
        if (request.Put is { } put)
        {
            Demand(request, put, QuotaCost.Of(put));
            return store.Put(put);
        }

        if (request.Txn is { } txn)
        {
            Demand(request, txn, QuotaCost.Of(txn));
            return store.Txn(txn);
        }

        if (request.DeleteRange is { } delete)
        {
            Demand(request, delete);
            return store.DeleteRange(delete);
        }

        return DoOther(request, index);
    }

    private IMessage DoOther(InternalRaftRequest request, long index)
    {
        switch (request)
        {
            case { Integrity: { } integrity }:
                Note(integrity);
                return integrity;
            case { LeaseGrant: { } grant }:
                Demand(request, grant, QuotaCost.OfLease);
                return leases.Grant(grant);
            case { LeaseRevoke: { } revoke }:
                Demand(request, revoke);
                store.DeleteKeys(leases.Revoke(revoke.ID));
                return new LeaseRevokeResponse();
            case { LeaseCheckpoint: { } checkpoint }:
                leases.Checkpoint(checkpoint);
                return new LeaseCheckpointResponse();
            case { Compaction: { } compaction }:
                Demand(request, compaction);
                store.ScheduleCompaction(compaction.Revision);
                return new CompactionResponse();
            case { Alarm: { } alarm }:
                auth.Check(AuthCaller.Of(request.Header), alarm);
                (_alarms, AlarmResponse response) = _alarms.Apply(alarm);
                return response;
            case { ClusterMemberAttrSet: { } attributes }:
                _members = _members.WithAttributes(attributes);
                return attributes;
            default:
                return auth.Apply(request, index);
        }
    }

    private void Note(InternalIntegrityRequest request)
    {
        if (request.HasTermId)
        {
            _timeline = _timeline.Name(request.TermId);
        }
        else if (_members.All.ContainsKey(request.CorruptMember))
        {
            _alarms = _alarms with { Excluded = _alarms.Excluded.Add(request.CorruptMember) };
        }
    }

    /// <summary>Refuses what alarms forbid, and whoever has lost his permission since he came.</summary>
    private void Demand(InternalRaftRequest request, IMessage what, long cost = 0)
    {
        if (!_alarms.Up.IsEmpty)
        {
            _alarms.Demand(cost);
        }

        auth.Check(AuthCaller.Of(request.Header), what);
    }
}
