using System.Text;
using ActorOrchestrator.EtcdServer.Snapshots;
using ActorOrchestrator.EtcdServer.Storage;
using ActorOrchestrator.EtcdServer.Tests.Storage;
using ActorOrchestrator.Raft;

namespace ActorOrchestrator.EtcdServer.Tests.Snapshots;

/// <summary>
/// Goal: a snapshot gives back what was put into it, in the order of a restore (S39), or says that it cannot; its image
/// has the bytes of its file.
/// Method: members on simulated disks.
/// </summary>
public sealed class SnapshotTests
{
    private static readonly SnapshotMeta Meta =
        new(5, 2, new ConfState([1, 2], [3], [1, 4], [4], AutoLeave: true));

    [Fact]
    public void Items_of_any_size_come_back_in_order()
    {
        using MemberDisk member = new SimDisk().Open(out _);
        var random = new Random(1);
        (SnapshotSection Section, byte[] Bytes)[] items =
        [
            .. Enumerable.Range(0, 40_000).Select(number =>
                (number < 10 ? SnapshotSection.Leases : SnapshotSection.Records,
                    new byte[number % 9999 == 0 ? 1_600_000 : random.Next(150)])),
        ];
        Array.ForEach(items, item => random.NextBytes(item.Bytes));

        using (SnapshotWriter writer = member.BeginSnapshot(Meta))
        {
            Array.ForEach(items, item => writer.Add(item.Section, item.Bytes));
            writer.Complete();
        }

        member.Mark(Meta, replacesLog: true);
        using SnapshotReader? reader = member.OpenSnapshot();
        Assert.Equal(Meta, reader!.Meta);
        Assert.All(items, item =>
        {
            Assert.True(reader.TryRead(out SnapshotSection section, out ReadOnlySpan<byte> bytes));
            Assert.True(section == item.Section && bytes.SequenceEqual(item.Bytes));
        });
        Assert.False(reader.TryRead(out _, out _));
        Assert.False(reader.TryRead(out _, out _));
    }

    [Fact]
    public void Leases_cannot_follow_keys()
    {
        using MemberDisk member = new SimDisk().Open(out _);
        using SnapshotWriter writer = member.BeginSnapshot(Meta);
        writer.Add(SnapshotSection.Records, [1]);

        Assert.Throws<ArgumentOutOfRangeException>(() => writer.Add(SnapshotSection.Leases, [1]));
    }

    [Fact]
    public void Until_it_is_marked_a_snapshot_does_not_count()
    {
        var disk = new SimDisk();
        using MemberDisk member = disk.Open(out _);
        member.Add(1, "one", "two");
        member.Save(1, "first");
        using SnapshotWriter writer = member.BeginSnapshot(new SnapshotMeta(2, 1, ConfState.Of(1)));
        writer.Complete();

        Assert.Equal(["first"], member.OpenSnapshot()!.ReadAll());
        disk.Crash(seed: 1);
        disk.Open(out RecoveredLog recovered).Dispose();
        Assert.Equal(1, recovered.Snapshot.Index);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(300)]
    [InlineData(2_000_000)]
    public void The_image_has_the_bytes_of_the_file(int itemBytes)
    {
        var disk = new SimDisk();
        using MemberDisk member = disk.Open(out _);
        member.Add(1, "one");
        string text = new('x', itemBytes);
        SnapshotMeta meta = member.Save(1, text, "last");

        Assert.Equal(disk.Contents[disk.Last(Folders.Snap)], ReadBlobs(meta, text, "last").SelectMany(blob => blob));
    }

    [Fact]
    public void Another_member_takes_an_image_over()
    {
        using MemberDisk leader = new SimDisk().Open(out _);
        leader.Add(1, "one", "two");
        SnapshotMeta meta = leader.Save(2, "a", "b");
        var disk = new SimDisk();
        using (MemberDisk follower = disk.Open(out _))
        {
            follower.Add(1, "other");
            using SnapshotReceiver receiver = follower.ReceiveSnapshot();
            Array.ForEach(ReadBlobs(meta, "a", "b"), blob => receiver.Write(blob));
            Assert.Equal(meta, receiver.Complete(reader => reader.ReadToEnd()));

            follower.Mark(meta, replacesLog: true);
            Assert.Equal(["a", "b"], follower.OpenSnapshot()!.ReadAll());
            follower.Add(3, "three");
        }

        disk.Crash(seed: 1);
        disk.Open(out RecoveredLog recovered).Dispose();
        Assert.Equal(meta, recovered.Snapshot);
        Assert.Equal(["three"], recovered.Texts());
    }

    [Fact]
    public void A_bit_that_flips_is_noticed_wherever_it_is()
    {
        SimDisk disk = Folders.With("one");
        using (MemberDisk member = disk.Open(out _))
        {
            member.Save(1, "a", "b");
        }

        string path = disk.Last(Folders.Snap);
        byte[] image = disk.Contents[path];
        for (int offset = 0; offset < image.Length; offset++)
        {
            var rotten = new SimDisk(disk.Contents);
            rotten.Rot(path, offset, bit: offset % 8);

            ServerException refusal = Assert.Throws<ServerException>(() =>
            {
                using MemberDisk member = rotten.Open(out _);
                member.OpenSnapshot()!.ReadAll();

                // A start does without the digest of the whole; whoever checks or receives a file does not.
                SnapshotReader.Verify(rotten.Open(path, FileAccess.Read)!, path);
            });

            Assert.Equal("AO-RFT-6002", refusal.Code);
            Assert.Contains($"{path} at offset ", refusal.Message, StringComparison.Ordinal);
            Assert.Throws<ServerException>(() => Receive(rotten.Contents[path]));
        }

        Receive(image);
        Assert.Throws<ServerException>(() => Receive(image[..^1]));
        Assert.Throws<ServerException>(() => Receive([.. image, 0]));
    }

    private static void Receive(byte[] image)
    {
        var disk = new SimDisk();
        using MemberDisk member = disk.Open(out _);
        try
        {
            using SnapshotReceiver receiver = member.ReceiveSnapshot();
            receiver.Write(image);
            receiver.Complete(reader => reader.ReadToEnd());
        }
        catch (ServerException)
        {
            Assert.Empty(disk.List("/data/member/snap"));
            throw;
        }
    }

    private static byte[][] ReadBlobs(SnapshotMeta meta, params string[] texts)
    {
        using var image = new SnapshotImage(
            meta, texts.Select(text => (SnapshotSection.Records, (ReadOnlyMemory<byte>)Encoding.UTF8.GetBytes(text))));
        var blobs = new List<byte[]>();
        var buffer = new byte[32 * 1024];
        for (int count; (count = image.Read(buffer)) > 0;)
        {
            blobs.Add(buffer[..count]);
        }

        return [.. blobs];
    }
}
