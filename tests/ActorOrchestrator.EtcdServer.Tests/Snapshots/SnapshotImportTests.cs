using ActorOrchestrator.EtcdServer.Snapshots;
using ActorOrchestrator.EtcdServer.Storage;
using ActorOrchestrator.EtcdServer.Tests.Bolt;
using ActorOrchestrator.EtcdServer.Tests.Storage;
using ActorOrchestrator.Raft;

namespace ActorOrchestrator.EtcdServer.Tests.Snapshots;

/// <summary>
/// Goal: a backup becomes the folder of a new member, whole or not at all, and never replaces one.
/// Method: a file of etcd is restored on a simulated disk; power is cut at each call.
/// </summary>
public sealed class SnapshotImportTests
{
    private static readonly MemberIdentity NewMember = new(0xC9, 0xA9);

    private readonly StoreContent _content = BoltFiles.Check(BoltFiles.Real("last-deleted")).Content;

    [Fact]
    public void A_backup_becomes_a_new_member()
    {
        var disk = new SimDisk();

        Restore(disk);

        using var member = MemberDisk.Open(
            disk, Folders.Path, NewMember, new MemberDiskOptions(), out RecoveredLog recovered);
        Assert.Equal(new SnapshotMeta(5, 1, ConfState.Of(0xA9)), recovered.Snapshot);
        Assert.Equal(new HardState(1, 0, 5), recovered.State);
        Assert.Equal(_content.Digest(), StoreContent.Read(() => member.OpenSnapshot()!, default).Digest());
        member.Append(null, [Folders.Entry(6, "six")], sync: true);
    }

    [Fact]
    public void A_folder_that_is_not_empty_is_left_alone()
    {
        var disk = new SimDisk();
        disk.Create("/data/something").Dispose();

        Assert.Equal("AO-RFT-6010", Assert.Throws<ServerException>(() => Restore(disk)).Code);
        Assert.Equal<string>(["something"], disk.List(Folders.Path));
    }

    [Fact]
    public void A_restore_that_was_cut_short_is_no_new_member()
    {
        var whole = new SimDisk();
        Restore(whole);
        for (int call = 1; call <= whole.Calls; call++)
        {
            var disk = new SimDisk { CutPowerAt = call };
            Assert.Throws<ServerException>(() => Restore(disk));
            disk.Crash(seed: call);

            // Either refused, or as new as if nothing had happened, or all there.
            try
            {
                using var member = MemberDisk.Open(
                    disk, Folders.Path, NewMember, new MemberDiskOptions(), out RecoveredLog found);
                Assert.True(found.IsEmpty || found.Snapshot.Index == 5);
            }
            catch (ServerException refused)
            {
                Assert.Equal("AO-RFT-6002", refused.Code);
            }
        }
    }

    private void Restore(SimDisk disk) =>
        SnapshotImport.Create(disk, Folders.Path, NewMember, [new Member { ID = NewMember.MemberId }], _content);
}
