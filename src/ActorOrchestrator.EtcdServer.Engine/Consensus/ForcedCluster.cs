using System.Buffers.Binary;
using ActorOrchestrator.EtcdServer.Snapshots;
using ActorOrchestrator.EtcdServer.Storage;
using ActorOrchestrator.EtcdServer.Wal;
using Microsoft.Extensions.Logging;

namespace ActorOrchestrator.EtcdServer.Consensus;

/// <summary><c>--force-new-cluster</c>: makes a member the only one of a new cluster, in its own folder.</summary>
/// <remarks>
/// <para>The whole log becomes a snapshot, and a new log begins with it, in a file whose number leaves a gap. Only the
/// files behind the last gap count, so the folder changes clusters in the one step that names this file. The start
/// that follows deletes the old files.</para>
/// <para>The flag acts once. Were it left on, the next start would otherwise split the cluster that has grown since.
/// So a marker names the cluster that it has made, until the member is started without the flag.</para>
/// </remarks>
/// <param name="disk">Where the folder is.</param>
/// <param name="folder">The data folder.</param>
/// <param name="log">Is told what was done.</param>
internal sealed class ForcedCluster(IDisk disk, string folder, ILogger log)
{
    private const string Ignored = "AO-RFT-6032";

    private readonly DataFolder _paths = new(folder);

    private string Marker => Path.Combine(_paths.Member, "FORCED");

    /// <summary>Before a start with the flag.</summary>
    /// <param name="founder">Who the member is, or will be if its folder is new.</param>
    /// <param name="self">The member as its options describe it; counts if the folder does not.</param>
    /// <param name="newClusterId">One that no cluster has had.</param>
    /// <param name="time">Nothing that is written depends on it.</param>
    /// <param name="stop">Gives up before anything is changed.</param>
    /// <returns>Who the member is now.</returns>
    /// <exception cref="ServerException">The folder is in use, damaged or without data, or the disk fails.</exception>
    public MemberIdentity Force(
        MemberIdentity founder, Member self, ulong newClusterId, TimeProvider time, CancellationToken stop) =>
        Locked(() =>
        {
            if (MemberDisk.IdentityOf(disk, folder) is not { } old)
            {
                return Keep(founder, "the data folder is new.");
            }

            if (IsMarked(old))
            {
                RecoveryLog.NotForced(log, Ignored, "it has been on since this cluster was made.");
                return old;
            }

            var member = StoppedMember.Read(disk, folder, self, time, stop);
            if (member.IsAlone)
            {
                return Keep(old, "this is the only member already.");
            }

            Member voter = member.Members.All.GetValueOrDefault(old.MemberId, self).Clone();
            voter.IsLearner = false;
            MemberIdentity identity = old with { ClusterId = newClusterId };
            var last = new SnapshotId(member.Last.Term + 1, member.Last.Index + 1);
            ulong sequence = WalSegment.Of(disk.List(_paths.Wal))[^1].Sequence + 2;

            Mark(identity);
            SnapshotImport.Begin(disk, _paths, identity, [voter], member.Content, last, sequence);
            RecoveryLog.Forced(log, identity.ClusterId, member.Content.Revision);
            if (member.IsCorrupt)
            {
                RecoveryLog.ForcedCorrupt(log, "AO-RFT-6034");
            }

            return identity;
        });

    /// <summary>Before a start without the flag: lets it act again.</summary>
    /// <exception cref="ServerException">The folder is in use, or the disk fails.</exception>
    public void Rearm()
    {
        if (disk.List(_paths.Member).Contains(Path.GetFileName(Marker), StringComparer.Ordinal))
        {
            Locked(() =>
            {
                disk.Delete(Marker);
                disk.FlushFolder(_paths.Member);
                return true;
            });
        }
    }

    private MemberIdentity Keep(MemberIdentity identity, string reason)
    {
        Mark(identity);
        RecoveryLog.NotForced(log, Ignored, reason);
        return identity;
    }

    // A marker that a crash has cut short, or left without its cluster, does not match.
    private bool IsMarked(MemberIdentity identity)
    {
        using IDiskFile? file = disk.Open(Marker, FileAccess.Read);
        Span<byte> id = stackalloc byte[sizeof(ulong)];
        return file?.Read(id, 0) == id.Length && BinaryPrimitives.ReadUInt64LittleEndian(id) == identity.ClusterId;
    }

    private void Mark(MemberIdentity identity)
    {
        Span<byte> id = stackalloc byte[sizeof(ulong)];
        BinaryPrimitives.WriteUInt64LittleEndian(id, identity.ClusterId);
        using IDiskFile file = disk.Create(Marker);
        file.Write(id, 0);
        file.Flush();
        disk.FlushFolder(_paths.Member);
    }

    private T Locked<T>(Func<T> work)
    {
        try
        {
            disk.CreateFolder(_paths.Member);
            using IDisposable held = MemberDisk.Lock(disk, _paths);
            return work();
        }
        catch (Exception failed) when (StorageErrors.IsOfDisk(failed))
        {
            throw StorageErrors.Of(failed);
        }
    }
}
