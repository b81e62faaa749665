using System.Buffers.Binary;
using ActorOrchestrator.EtcdServer.Alarms;
using ActorOrchestrator.EtcdServer.Auth;
using ActorOrchestrator.EtcdServer.Leases;
using ActorOrchestrator.EtcdServer.Members;
using ActorOrchestrator.EtcdServer.Mvcc;
using ActorOrchestrator.EtcdServer.Snapshots;

namespace ActorOrchestrator.EtcdServer.Consensus;

/// <summary>Makes the state of a member from a snapshot, or the empty one that every cluster begins with.</summary>
internal sealed class StateLoader
{
    private readonly MemberSetting _setting;
    private readonly LeaseTable _leases;
    private readonly AuthStore _auth;
    private readonly List<Member> _members = [];
    private readonly List<AlarmMember> _alarms = [];
    private readonly List<LeaseItem> _leaseItems = [];
    private readonly List<User> _users = [];
    private readonly List<Role> _roles = [];
    private AuthStatusResponse _authStatus = new();
    private HeaderTail _tail = HeaderTail.Read([]);
    private StoreLoader? _store;
    private (long Revision, long CompactRevision) _revisions;

    private StateLoader(MemberSetting setting)
    {
        _setting = setting;
        LeaseOptions leases = setting.MinLeaseTtl is { } ttl
            ? new LeaseOptions { MinTtl = ttl }
            : LeaseOptions.For(setting.ElectionTimeout);
        _leases = new LeaseTable(leases, setting.Time, setting.Random);
        _auth = new AuthStore(setting.Auth, _leases, setting.Time);
    }

    /// <summary>The state of a new cluster.</summary>
    public static Applier New(MemberSetting setting, ImmutableArray<Member> founders)
    {
        var loader = new StateLoader(setting);
        return new Applier(
            loader._auth, loader._leases, new MvccStore(loader._leases), MemberTable.Of(founders),
            AlarmTable.Empty);
    }

    /// <summary>The state of a snapshot.</summary>
    /// <exception cref="ServerException">The snapshot is damaged.</exception>
    public static Applier Load(MemberSetting setting, SnapshotReader reader)
    {
        var loader = new StateLoader(setting);
        while (reader.TryRead(out SnapshotSection section, out ReadOnlySpan<byte> item))
        {
            loader.Add(section, item);
        }

        return loader.Finish();
    }

    private void Add(SnapshotSection section, ReadOnlySpan<byte> item)
    {
        switch (section)
        {
            case SnapshotSection.Header:
                _revisions = (
                    BinaryPrimitives.ReadInt64LittleEndian(item), BinaryPrimitives.ReadInt64LittleEndian(item[8..]));
                _tail = HeaderTail.Read(item[16..]);
                break;
            case SnapshotSection.Members:
                _members.Add(Member.Parser.ParseFrom(item));
                break;
            case SnapshotSection.Alarms:
                _alarms.Add(AlarmMember.Parser.ParseFrom(item));
                break;
            case SnapshotSection.Leases:
                var lease = LeaseTimeToLiveResponse.Parser.ParseFrom(item);
                _leaseItems.Add(new LeaseItem(lease.ID, lease.GrantedTTL, lease.TTL));
                break;
            case SnapshotSection.Records:
                AddRecords(item);
                break;
            case SnapshotSection.Auth:
                _authStatus = AuthStatusResponse.Parser.ParseFrom(item);
                break;
            case SnapshotSection.Users:
                _users.Add(User.Parser.ParseFrom(item));
                break;
            case SnapshotSection.Roles:
                _roles.Add(Role.Parser.ParseFrom(item));
                break;
            default:
                throw new ServerException("AO-RFT-6004", $"A snapshot has an unexpected section {section}.");
        }
    }

    private void AddRecords(ReadOnlySpan<byte> block)
    {
        foreach (Record record in Record.ReadAll(block))
        {
            Store().Add(record);
        }
    }

    // The leases are there before the first key, which attaches to one.
    private StoreLoader Store()
    {
        if (_store is null)
        {
            _leases.Restore(_leaseItems);
            _store = new StoreLoader(_leases, _revisions.Revision, _revisions.CompactRevision);
        }

        return _store;
    }

    private Applier Finish()
    {
        MvccStore store = Store().Finish();
        _auth.Restore(new AuthImage(
            _authStatus.Enabled, (long)_authStatus.AuthRevision, [.. _users], [.. _roles]));
        var members = new MemberTable(
            _members.Where(member => member.PeerURLs.Count > 0).ToImmutableSortedDictionary(member => member.ID, one =>
            one),
            [.. _members.Where(member => member.PeerURLs.Count == 0).Select(member => member.ID)]);
        var alarms = new AlarmTable([.. _alarms]) { Excluded = _tail.Excluded };
        return new Applier(_auth, _leases, store, members, alarms) { Timeline = _tail.Timeline };
    }
}
