using ActorOrchestrator.EtcdServer.Snapshots;
using ActorOrchestrator.EtcdServer.Storage;

namespace ActorOrchestrator.EtcdServer.Wal;

/// <summary>A record of the log: from here on, a start begins with this snapshot.</summary>
/// <param name="Snapshot">Complete, and on the disk.</param>
/// <param name="ReplacesLog">Whether all entries before the record are void: the log goes on behind the
/// snapshot.</param>
internal readonly record struct WalMark(SnapshotId Snapshot, bool ReplacesLog)
{
    /// <summary>Its size.</summary>
    public const int Bytes = 17;

    /// <summary>Reads it.</summary>
    public static WalMark Read(ReadOnlySpan<byte> payload)
    {
        var reader = new ByteReader(payload);
        return new WalMark(new SnapshotId(reader.Int64(), reader.Int64()), reader.Byte() != 0);
    }

    /// <summary>Writes it.</summary>
    public void WriteTo(Span<byte> payload)
    {
        var writer = new ByteWriter(payload);
        writer.Int64(Snapshot.Term);
        writer.Int64(Snapshot.Index);
        writer.Byte(ReplacesLog ? (byte)1 : (byte)0);
    }
}
