using System.Buffers;
using System.Buffers.Binary;
using ActorOrchestrator.EtcdServer.Alarms;
using ActorOrchestrator.EtcdServer.Auth;
using ActorOrchestrator.EtcdServer.Leases;
using ActorOrchestrator.EtcdServer.Members;
using ActorOrchestrator.EtcdServer.Mvcc;
using ActorOrchestrator.EtcdServer.Snapshots;
using Google.Protobuf;

namespace ActorOrchestrator.EtcdServer.Consensus;

/// <summary>Everything that the log's entries have made, as it was at one of them. It goes into a snapshot.</summary>
/// <remarks><para>Taken in the section, written by any thread. Compaction waits until it is disposed.</para></remarks>
internal sealed class StateImage : IDisposable
{
    private const int HeaderBytes = 16;

    // A call for each record would take longer than writing it.
    private const int BlockBytes = 64 << 10;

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

    /// <summary>Writes it.</summary>
    public void WriteTo(SnapshotWriter writer)
    {
        Span<byte> header = stackalloc byte[HeaderBytes];
        BinaryPrimitives.WriteInt64LittleEndian(header, _revision);
        BinaryPrimitives.WriteInt64LittleEndian(header[8..], _compactRevision);
        writer.Add(SnapshotSection.Header, [.. header, .. _tail.ToBytes()]);

        var buffer = new ArrayBufferWriter<byte>();
        Add(writer, SnapshotSection.Members, _members.All.Values, buffer);
        Add(writer, SnapshotSection.Members, _members.Removed.Select(id => new Member { ID = id }), buffer);
        Add(writer, SnapshotSection.Alarms, _alarms.Up, buffer);
        Add(writer, SnapshotSection.Leases, _leases.Select(ToMessage), buffer);
        AddRecords(writer, buffer);
        var status = new AuthStatusResponse { Enabled = _auth.IsEnabled, AuthRevision = (ulong)_auth.Revision };
        Add(writer, SnapshotSection.Auth, [status], buffer);
        Add(writer, SnapshotSection.Users, _auth.Users, buffer);
        Add(writer, SnapshotSection.Roles, _auth.Roles, buffer);
    }

    /// <summary>What a backup carries. It refers to the store's records, which never change, so it stays valid when
    /// the image is disposed and compaction goes on.</summary>
    public StoreContent ToContent() => new(_revision, _compactRevision, _leases, _auth, _store.Records().ToArray());

    /// <inheritdoc/>
    public void Dispose() => _store.Dispose();

    private void AddRecords(SnapshotWriter writer, ArrayBufferWriter<byte> buffer)
    {
        buffer.ResetWrittenCount();
        foreach (Record record in _store.Records())
        {
            record.WriteTo(buffer);
            if (buffer.WrittenCount >= BlockBytes)
            {
                writer.Add(SnapshotSection.Records, buffer.WrittenSpan);
                buffer.ResetWrittenCount();
            }
        }

        writer.Add(SnapshotSection.Records, buffer.WrittenSpan);
    }

    // The lease's remainder stands in the field that answers show it in.
    private static LeaseTimeToLiveResponse ToMessage(LeaseItem lease) =>
        new() { ID = lease.Id, GrantedTTL = lease.Ttl, TTL = lease.Remaining };

    private static void Add(
        SnapshotWriter writer, SnapshotSection section, IEnumerable<IMessage> messages, ArrayBufferWriter<byte> buffer)
    {
        foreach (IMessage message in messages)
        {
            buffer.ResetWrittenCount();
            message.WriteTo(buffer);
            writer.Add(section, buffer.WrittenSpan);
        }
    }
}
