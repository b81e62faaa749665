using ActorOrchestrator.EtcdServer.Alarms;
using ActorOrchestrator.EtcdServer.Auth;
using ActorOrchestrator.EtcdServer.Leases;
using ActorOrchestrator.EtcdServer.Members;
using ActorOrchestrator.EtcdServer.Mvcc;
using ActorOrchestrator.EtcdServer.Snapshots;

namespace ActorOrchestrator.EtcdServer.Consensus;

/// <summary>Everything that the log's entries have made, as it was at one of them. It goes into a snapshot.</summary>
/// <remarks><para>Taken in the section, written by any thread. Compaction waits until it is disposed.</para></remarks>
internal sealed class StateImage : IDisposable
{
    private readonly long _revision;
    private readonly long _compactRevision;
    private readonly MemberTable _members;
    private readonly AlarmTable _alarms;
    private readonly HeaderTail _tail;
    private readonly ImmutableArray<LeaseItem> _leases;
    private readonly AuthImage _auth;
    private readonly StoreImage _store;

    /// <summary>Takes what is published.</summary>
    public StateImage(Applier applier)
    {
        StoreView view = applier.Store.View;
        (_revision, _compactRevision) = (view.Revision, view.CompactRevision);
        _members = applier.Members;
        _alarms = applier.Alarms;
        _tail = new HeaderTail(applier.Timeline, _alarms.Excluded);
        _leases = applier.Leases.ToItems();
        _auth = applier.Auth.ToImage();
        _store = view.OpenImage();
    }

    /// <summary>The items of its snapshot. They stay valid when the image is disposed, as the content does.</summary>
    public IEnumerable<(SnapshotSection Section, ReadOnlyMemory<byte> Item)> Items() => ToContent().Items(
        _members.All.Values.Concat(_members.Removed.Select(id => new Member { ID = id })), _alarms.Up, _tail.ToBytes());

    /// <summary>Writes it.</summary>
    public void WriteTo(SnapshotWriter writer)
    {
        foreach ((SnapshotSection section, ReadOnlyMemory<byte> item) in Items())
        {
            writer.Add(section, item.Span);
        }
    }

    /// <summary>What a backup carries. It refers to the store's records, which never change, so it stays valid when
    /// the image is disposed and compaction goes on.</summary>
    public StoreContent ToContent() => new(_revision, _compactRevision, _leases, _auth, _store.Records().ToArray());

    /// <summary>The same, but without history if an orchestrator uses the store. That history has the states of erased
    /// entities, and a restore would drop it anyway.</summary>
    public StoreContent ToBackup() => OrchestratorKeys.AreAmong(_store.Records())
        ? new(_revision, CompactRevision: _revision, _leases, _auth, _store.RecordsLeftBy(_revision).ToArray())
        : ToContent();

    /// <inheritdoc/>
    public void Dispose() => _store.Dispose();
}
