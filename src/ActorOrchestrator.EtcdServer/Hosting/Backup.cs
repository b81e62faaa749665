using System.Buffers;
using System.Buffers.Binary;
using ActorOrchestrator.EtcdServer.Mvcc;
using ActorOrchestrator.EtcdServer.Snapshots;
using ActorOrchestrator.EtcdServer.Storage;
using ActorOrchestrator.Raft;
using Google.Protobuf;

namespace ActorOrchestrator.EtcdServer.Hosting;

/// <summary>A backup of this server, as <c>snapshot save</c> of any client of etcd has written it.</summary>
/// <param name="Revision">Of the store.</param>
/// <param name="Changes">How many changes of keys are in it, those of the past included.</param>
internal sealed record Backup(long Revision, long Changes)
{
    /// <summary>Whether a file that begins so is one.</summary>
    public static bool IsOne(ReadOnlySpan<byte> start) => start.StartsWith(FileStart.Snapshot);

    /// <summary>Reads all of one.</summary>
    /// <exception cref="ServerException">It is damaged.</exception>
    public static Backup Read(string path)
    {
        IDiskFile file = new FileDisk().Open(path, FileAccess.Read)
            ?? throw StorageErrors.Damaged(path, 0, "there is no such file.");
        using var reader = new SnapshotReader(file, path, checksDigest: true);
        long revision = 0, changes = 0;
        while (reader.TryRead(out SnapshotSection section, out ReadOnlySpan<byte> item))
        {
            revision = section is SnapshotSection.Header ? BinaryPrimitives.ReadInt64LittleEndian(item) : revision;
            changes += section is SnapshotSection.Records ? CountOf(item) : 0;
        }

        return new Backup(revision, changes);
    }

    /// <summary>Makes it the data folder of a new cluster with one member.</summary>
    /// <param name="path">The file.</param>
    /// <param name="options">Of the member; the folder is absent or empty.</param>
    /// <exception cref="ServerException">The file is damaged, or the folder is not empty.</exception>
    public static void Restore(string path, EtcdServerOptions options)
    {
        var disk = new FileDisk();
        MemberIdentity identity = Founding.Of(options).Identity;
        var member = new Member
        {
            ID = identity.MemberId,
            Name = options.Name,
            PeerURLs = { options.InitialAdvertisePeerUrls },
        };

        // Alarms are those of members that the new cluster does not have.
        var replaced = new Dictionary<SnapshotSection, ImmutableArray<ReadOnlyMemory<byte>>>
        {
            [SnapshotSection.Members] = [member.ToByteArray()],
            [SnapshotSection.Alarms] = [],
        };
        SnapshotImport.Restore(
            disk, path, options.DataDir!, identity, ConfState.Of(identity.MemberId), replaced);
    }

    private static long CountOf(ReadOnlySpan<byte> block)
    {
        var input = new SequenceReader<byte>(new ReadOnlySequence<byte>(block.ToArray()));
        long count = 0;
        while (Record.TryRead(ref input, out _))
        {
            count++;
        }

        return count;
    }
}
