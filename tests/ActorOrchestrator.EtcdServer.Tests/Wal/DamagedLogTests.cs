using ActorOrchestrator.EtcdServer.Storage;
using ActorOrchestrator.EtcdServer.Tests.Storage;
using ActorOrchestrator.Raft;

namespace ActorOrchestrator.EtcdServer.Tests.Wal;

/// <summary>
/// Goal: S35: what a power cut may have left is cut off and said; what it cannot have left is refused, with file and
/// offset, and nothing is changed.
/// Method: each byte of a small log in turn.
/// </summary>
public sealed class DamagedLogTests
{
    private static readonly string Long = new('x', 700);

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void The_last_record_may_end_anywhere(bool isFilledWithZeros)
    {
        SimDisk shorter = Folders.With("one", "two");
        SimDisk disk = Folders.With("one", "two", Long);
        string log = disk.Last(Folders.Wal);
        byte[] whole = disk.Contents[log];
        int start = EndOf(shorter.Contents[log]);

        for (int length = start; length < EndOf(whole); length++)
        {
            SimDisk cut = disk.WithFile(
                log, isFilledWithZeros ? [.. whole[..length], .. new byte[whole.Length - length]] : whole[..length]);

            using (MemberDisk member = cut.Open(out RecoveredLog recovered))
            {
                Assert.Equal(["one", "two"], recovered.Texts());
                Assert.Equal(length == start ? 0 : 1, recovered.Repairs.Length);
                Assert.All(recovered.Repairs, line =>
                    Assert.StartsWith(
                        $"AO-RFT-6003  {log} was truncated at offset {start}", line, StringComparison.Ordinal));
                member.Add(3, "three");
            }

            cut.Open(out RecoveredLog next).Dispose();
            Assert.Equal(["one", "two", "three"], next.Texts());
            Assert.Empty(next.Repairs);
        }
    }

    [Fact]
    public void A_bit_that_flips_is_refused_wherever_it_is()
    {
        SimDisk disk = Folders.With("one", Long, "three");
        string log = disk.Last(Folders.Wal);

        for (int offset = 0; offset < EndOf(disk.Contents[log]); offset++)
        {
            var rotten = new SimDisk(disk.Contents);
            rotten.Rot(log, offset, bit: offset % 8);
            var before = new SimDisk(rotten.Contents);

            ServerException refusal = rotten.Refusal();

            Assert.Equal("AO-RFT-6002", refusal.Code);
            Assert.Contains($"{log} at offset ", refusal.Message, StringComparison.Ordinal);
            Folders.AssertSame(before, rotten);
        }
    }

    [Fact]
    public void A_sector_that_is_gone_from_the_middle_is_no_torn_end()
    {
        SimDisk disk = Folders.With("one", Long + Long, "three");
        string log = disk.Last(Folders.Wal);
        byte[] bytes = disk.Contents[log];
        bytes.AsSpan(512, 512).Clear();

        ServerException refusal = disk.WithFile(log, bytes).Refusal();

        Assert.Equal("AO-RFT-6002", refusal.Code);
    }

    [Fact]
    public void Without_one_of_its_files_the_log_is_refused()
    {
        var disk = new SimDisk();
        using (MemberDisk member = disk.Open(out _, DiskWorkload.Small))
        {
            member.Add(1, [.. Enumerable.Repeat(Long, 18)]);
        }

        string[] logs = [.. disk.Contents.Keys.Order(StringComparer.Ordinal)];
        Assert.True(logs.Length > 3, "The log must have several files.");
        Assert.Contains("are missing", disk.Without(logs[1]).Refusal().Message, StringComparison.Ordinal);
        Assert.Contains("are missing", disk.Without(logs[0]).Refusal().Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Entries_that_leave_a_gap_are_not_written()
    {
        using MemberDisk member = new SimDisk().Open(out _);
        member.Add(1, "one");

        Assert.Throws<ArgumentException>(() => member.Append(null, [Folders.Entry(3, "three")], sync: true));
        Assert.Throws<ArgumentException>(
            () => member.Append(null, [Folders.Entry(2, "two"), Folders.Entry(4, "four")], sync: true));
        Assert.Throws<ArgumentException>(() => member.Append(new HardState(1, 1, 2), [], sync: true));
        Assert.Throws<ArgumentException>(() => member.Save(2, "two"));
    }

    [Fact]
    public void A_batch_of_any_size_is_there_again()
    {
        var disk = new SimDisk();
        Entry[] entries =
        [
            .. Enumerable.Range(1, 40).Select(index =>
                new Entry(2, index, EntryKind.Data, new byte[index == 20 ? 1_600_000 : 100_000])),
        ];
        using (MemberDisk member = disk.Open(out _))
        {
            member.Append(new HardState(2, 3, 40), entries, sync: true);
        }

        disk.Crash(1);
        disk.Open(out RecoveredLog recovered).Dispose();

        Assert.Equal(new HardState(2, 3, 40), recovered.State);
        Assert.Equal(entries.Select(entry => entry.Data.Length), recovered.Entries.Select(entry => entry.Data.Length));
    }

    /// <summary>Records never end with a zero, and nothing but zeros follows the last.</summary>
    private static int EndOf(byte[] log) => Array.FindLastIndex(log, value => value != 0) + 1;
}
