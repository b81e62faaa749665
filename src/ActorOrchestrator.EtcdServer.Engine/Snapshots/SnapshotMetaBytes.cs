using ActorOrchestrator.EtcdServer.Storage;
using ActorOrchestrator.Raft;

namespace ActorOrchestrator.EtcdServer.Snapshots;

/// <summary>How the file of a snapshot says what it stands for.</summary>
internal static class SnapshotMetaBytes
{
    private const int FixedBytes = 33;

    /// <summary>Writes it.</summary>
    public static byte[] Of(SnapshotMeta meta)
    {
        ConfState conf = meta.Conf;
        ImmutableArray<ulong>[] groups = [conf.Voters, conf.Learners, conf.VotersOutgoing, conf.LearnersNext];
        var bytes = new byte[FixedBytes + sizeof(ulong) * groups.Sum(group => group.Length)];
        var writer = new ByteWriter(bytes);
        writer.Int64(meta.Index);
        writer.Int64(meta.Term);
        writer.Byte(conf.AutoLeave ? (byte)1 : (byte)0);
        foreach (ImmutableArray<ulong> group in groups)
        {
            writer.Int32(group.Length);
            foreach (ulong id in group)
            {
                writer.UInt64(id);
            }
        }

        return bytes;
    }

    /// <summary>Reads it.</summary>
    public static SnapshotMeta Read(ReadOnlySpan<byte> bytes)
    {
        var reader = new ByteReader(bytes);
        long index = reader.Int64();
        long term = reader.Int64();
        bool autoLeave = reader.Byte() != 0;
        return new SnapshotMeta(
            index, term, new ConfState(Ids(ref reader), Ids(ref reader), Ids(ref reader), Ids(ref reader), autoLeave));
    }

    private static ImmutableArray<ulong> Ids(ref ByteReader reader)
    {
        var ids = new ulong[reader.Int32()];
        foreach (ref ulong id in ids.AsSpan())
        {
            id = reader.UInt64();
        }

        return [.. ids];
    }
}
