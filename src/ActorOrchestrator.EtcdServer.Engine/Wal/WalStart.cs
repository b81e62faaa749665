using ActorOrchestrator.EtcdServer.Snapshots;
using ActorOrchestrator.EtcdServer.Storage;
using ActorOrchestrator.Raft;

namespace ActorOrchestrator.EtcdServer.Wal;

/// <summary>The first record of a file of the log: what must be known of the files before, which may be gone.</summary>
/// <param name="Identity">Whose log it is.</param>
/// <param name="FirstIndex">That of <see cref="WalSegment"/>.</param>
/// <param name="PreviousCrc">That of the last record before; 0 if there is none.</param>
/// <param name="State">The newest one.</param>
/// <param name="Snapshots">Those that are kept, oldest first.</param>
internal sealed record WalStart(
    MemberIdentity Identity, long FirstIndex, uint PreviousCrc, HardState State, ImmutableArray<SnapshotId> Snapshots)
{
    private const int FixedBytes = 56;
    private const int SnapshotBytes = 16;

    /// <summary>How many bytes <see cref="WriteTo"/> writes.</summary>
    public int Size => FixedBytes + SnapshotBytes * Snapshots.Length;

    /// <summary>Reads it.</summary>
    public static WalStart Read(ReadOnlySpan<byte> payload)
    {
        var reader = new ByteReader(payload);
        var identity = new MemberIdentity(reader.UInt64(), reader.UInt64());
        long firstIndex = reader.Int64();
        uint previousCrc = reader.UInt32();
        var state = new HardState(reader.Int64(), reader.UInt64(), reader.Int64());
        var snapshots = new SnapshotId[reader.Int32()];
        foreach (ref SnapshotId snapshot in snapshots.AsSpan())
        {
            snapshot = new SnapshotId(reader.Int64(), reader.Int64());
        }

        return new WalStart(identity, firstIndex, previousCrc, state, [.. snapshots]);
    }

    /// <summary>Writes it.</summary>
    public void WriteTo(Span<byte> payload)
    {
        var writer = new ByteWriter(payload);
        writer.UInt64(Identity.ClusterId);
        writer.UInt64(Identity.MemberId);
        writer.Int64(FirstIndex);
        writer.UInt32(PreviousCrc);
        writer.Int64(State.Term);
        writer.UInt64(State.Vote);
        writer.Int64(State.Commit);
        writer.Int32(Snapshots.Length);
        foreach (SnapshotId snapshot in Snapshots)
        {
            writer.Int64(snapshot.Term);
            writer.Int64(snapshot.Index);
        }
    }
}
