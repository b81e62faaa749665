using ActorOrchestrator.EtcdServer.Snapshots;
using ActorOrchestrator.EtcdServer.Storage;
using ActorOrchestrator.Raft;

namespace ActorOrchestrator.EtcdServer.Tests.Storage;

/// <summary>
/// Goal: S40: whose folder it is, and which parts of it are kept; every refusal has its code and changes nothing.
/// Method: folders on a simulated disk, of which files are taken away or changed.
/// </summary>
public sealed class MemberDiskTests
{
    [Fact]
    public void A_new_folder_is_empty_until_something_is_saved()
    {
        var disk = new SimDisk();
        Assert.Null(MemberDisk.IdentityOf(disk, Folders.Path));

        disk.Open(out RecoveredLog recovered).Dispose();
        disk.Open(out RecoveredLog again).Dispose();

        Assert.True(recovered.IsEmpty);
        Assert.True(again.IsEmpty);
        Assert.Equal(Folders.Identity, MemberDisk.IdentityOf(disk, Folders.Path));
    }

    [Fact]
    public void The_folder_of_another_member_is_refused()
    {
        SimDisk disk = Folders.With("one");
        var before = new SimDisk(disk.Contents);

        ServerException refusal = Assert.Throws<ServerException>(() =>
            MemberDisk.Open(disk, Folders.Path, new MemberIdentity(0xC2, 0xA1), new MemberDiskOptions(), out _));

        Assert.Equal("AO-RFT-6008", refusal.Code);
        Assert.Contains("belongs to member a1 of cluster c1, but this is member a1 of cluster c2", refusal.Message);
        Folders.AssertSame(before, disk);
    }

    [Fact]
    public void A_newer_format_is_refused_by_name()
    {
        SimDisk disk = Folders.With("one");
        string log = disk.Last(Folders.Wal);
        byte[] bytes = disk.Contents[log];
        bytes[8]++;
        disk = disk.WithFile(log, bytes);
        var before = new SimDisk(disk.Contents);

        ServerException refusal = disk.Refusal();

        Assert.Equal("AO-RFT-6007", refusal.Code);
        Assert.Contains(
            $"{log} has version 2; this server supports up to 1.", refusal.Message, StringComparison.Ordinal);
        Folders.AssertSame(before, disk);
    }

    [Fact]
    public void A_folder_of_etcd_is_refused_by_name()
    {
        var disk = new SimDisk([KeyValuePair.Create(Folders.Snap + "db", new byte[8])]);

        Assert.Equal("AO-RFT-6011", disk.Refusal().Code);
    }

    [Fact]
    public void A_folder_in_use_is_refused_with_the_process_that_uses_it()
    {
        var disk = new SimDisk();
        using (disk.Open(out _))
        {
            ServerException refusal = disk.Refusal();
            Assert.Equal("AO-RFT-6005", refusal.Code);
            Assert.Contains("process 1.", refusal.Message, StringComparison.Ordinal);
        }

        disk.Open(out _).Dispose();
    }

    [Fact]
    public void A_folder_that_cannot_be_locked_is_refused_and_left_alone()
    {
        var disk = new SimDisk { HasLocks = false };

        Assert.Equal("AO-RFT-6013", disk.Refusal().Code);

        Assert.Empty(disk.Contents);
    }

    [Fact]
    public void Only_as_many_snapshots_are_kept_as_wanted_and_the_log_behind_the_oldest()
    {
        var disk = new SimDisk();
        using (MemberDisk member = disk.Open(out _, DiskWorkload.Small))
        {
            for (int index = 1; index <= 30; index++)
            {
                member.Add(index, new string('x', 500));
                member.Save(index, "record");
                Assert.Equal(0, member.LogBytes);

                // The log behind the older one must be there too.
                SimDisk older = disk.Without(disk.Last(Folders.Snap));
                older.Open(out RecoveredLog whole).Dispose();
                Assert.Equal((index - 1, 1), (whole.Snapshot.Index, whole.Entries.Length));
            }
        }

        Assert.Equal<string>(
            ["0000000000000001-000000000000001d.snap", "0000000000000001-000000000000001e.snap"],
            disk.List("/data/member/snap"));
        Assert.InRange(disk.List("/data/member/wal").Length, 1, 2);
        disk.Open(out RecoveredLog recovered).Dispose();
        Assert.Equal(30, recovered.Snapshot.Index);
        Assert.Empty(recovered.Entries);
    }

    [Fact]
    public void Without_the_newest_snapshot_the_one_before_it_and_the_log_stand_in()
    {
        var disk = new SimDisk();
        using (MemberDisk member = disk.Open(out _))
        {
            member.Add(1, "one", "two", "three");
            member.Save(1, "1");
            member.Save(2, "1", "2");
        }

        disk.Without(disk.Last(Folders.Snap)).Open(out RecoveredLog recovered).Dispose();

        Assert.Equal(1, recovered.Snapshot.Index);
        Assert.Equal(["two", "three"], recovered.Texts());
        Assert.StartsWith("AO-RFT-6012", Assert.Single(recovered.Repairs), StringComparison.Ordinal);
    }

    [Fact]
    public void A_snapshot_that_nothing_can_stand_in_for_is_missed()
    {
        var disk = new SimDisk();
        using (MemberDisk member = disk.Open(out _))
        {
            member.Add(1, "one");
            using SnapshotWriter writer = member.BeginSnapshot(new SnapshotMeta(9, 1, ConfState.Of(1)));
            writer.Complete();
            member.Mark(new SnapshotMeta(9, 1, ConfState.Of(1)), replacesLog: true);
        }

        disk.Open(out RecoveredLog recovered).Dispose();
        ServerException refusal = disk.Without(disk.Last(Folders.Snap)).Refusal();

        Assert.Equal(9, recovered.Snapshot.Index);
        Assert.Equal(new HardState(1, 7, 9), recovered.State);
        Assert.Empty(recovered.Entries);
        Assert.Contains("0000000000000001-0000000000000009.snap is missing", refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void What_was_never_finished_is_deleted_at_the_next_start()
    {
        SimDisk disk = Folders.With("one");
        using (MemberDisk member = disk.Open(out _))
        {
            SnapshotWriter unfinished = member.BeginSnapshot(new SnapshotMeta(1, 1, ConfState.Empty));
            using SnapshotWriter unmarked = member.BeginSnapshot(new SnapshotMeta(1, 1, ConfState.Empty));
            unmarked.Complete();
            disk.Kill();
            Assert.NotNull(unfinished);
        }

        Assert.Equal(2, disk.List("/data/member/snap").Length);
        disk.Open(out _).Dispose();
        Assert.Empty(disk.List("/data/member/snap"));
    }
}
