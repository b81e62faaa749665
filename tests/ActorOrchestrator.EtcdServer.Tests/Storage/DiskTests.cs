using ActorOrchestrator.EtcdServer.Storage;

namespace ActorOrchestrator.EtcdServer.Tests.Storage;

/// <summary>
/// Goal: the three disks behave alike, so that what holds on the simulated one holds on the real one.
/// Method: the same steps on each; the real one in a temporary folder.
/// </summary>
public sealed class DiskTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("ao-disk-").FullName;

    public static TheoryData<string> Disks => ["file", "memory", "simulated"];

    [Theory]
    [MemberData(nameof(Disks))]
    public void A_file_holds_what_was_written_and_zeros_between(string kind)
    {
        using IDiskFile file = New(kind).Create(At("a"));

        file.Write([1, 2, 3], 0);
        file.Write([4], 100_000);
        file.Flush();
        Assert.Equal(100_001, file.Length);
        Assert.Equal([2, 3, 0], Read(file, 1, 3));
        Assert.Equal([0, 4], Read(file, 99_999, 10));
        Assert.Equal([], Read(file, 100_001, 10));

        file.SetLength(2);
        file.SetLength(4);
        Assert.Equal([1, 2, 0, 0], Read(file, 0, 9));
    }

    [Theory]
    [MemberData(nameof(Disks))]
    public void Names_can_be_changed_and_taken_away_while_files_are_open(string kind)
    {
        IDisk disk = New(kind);
        Assert.Null(disk.Open(At("a"), FileAccess.Read));
        Assert.Empty(disk.List(At("none")));
        using (IDiskFile file = disk.Create(At("a.tmp")))
        {
            disk.Create(At("a")).Dispose();
            disk.Rename(At("a.tmp"), At("a"));
            disk.FlushFolder(_folder);
            file.Write([7], 0);
        }

        disk.Create(At("B")).Dispose();
        Assert.Equal<string>(["B", "a"], disk.List(_folder));
        using IDiskFile? open = disk.Open(At("a"), FileAccess.Read);
        disk.Delete(At("a"));
        disk.Delete(At("a"));
        Assert.Equal([7], Read(open!, 0, 9));
        Assert.Equal<string>(["B"], disk.List(_folder));
    }

    [Theory]
    [MemberData(nameof(Disks))]
    public void A_lock_is_given_once_at_a_time(string kind)
    {
        IDisk disk = New(kind);
        disk.CreateFolder(At("x/y"));
        using (IDisposable? held = disk.TryLock(At("x/y/LOCK"), out _))
        {
            Assert.NotNull(held);
            Assert.Null(disk.TryLock(At("x/y/LOCK"), out int owner));
            Assert.True(owner == 1 || owner == Environment.ProcessId);
        }

        using IDisposable? again = disk.TryLock(At("x/y/LOCK"), out _);
        Assert.NotNull(again);
    }

    [Theory]
    [MemberData(nameof(Disks))]
    public void A_member_finds_its_folder_again(string kind)
    {
        IDisk disk = New(kind);
        string folder = At("member-1/data");
        var options = new MemberDiskOptions { SnapshotsKept = 1 };
        for (int start = 0; start < 3; start++)
        {
            using var member = MemberDisk.Open(disk, folder, Folders.Identity, options, out RecoveredLog recovered);
            Assert.Equal(start, recovered.Snapshot.Index);
            Assert.Equal(start, recovered.State.Commit);
            member.Add(start + 1, "x");
            member.Save(start + 1, "record");
        }
    }

    [Fact]
    public void What_cannot_be_written_is_refused_by_name()
    {
        // Root ignores the mode of a file, but is refused like everybody when it opens a folder for writing.
        string obstacle = Directory.CreateDirectory(new DataFolder(At("data")).Lock).FullName;

        ServerException refused = Assert.Throws<ServerException>(() =>
            MemberDisk.Open(new FileDisk(), At("data"), Folders.Identity, new MemberDiskOptions(), out _));

        Assert.Equal("AO-RFT-6006", refused.Code);
        Assert.Contains(obstacle, refused.Message, StringComparison.Ordinal);
    }

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    private static IDisk New(string kind) => kind switch
    {
        "file" => new FileDisk(),
        "memory" => new MemoryDisk(),
        _ => new SimDisk(),
    };

    private static byte[] Read(IDiskFile file, long offset, int count)
    {
        var buffer = new byte[count];
        return buffer[..file.Read(buffer, offset)];
    }

    private string At(string name) => Path.Combine(_folder, name);
}
