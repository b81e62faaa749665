using ActorOrchestrator.DataMigration.Workers.EventLog;
using ActorOrchestrator.EtcdServer.Storage;
using ActorOrchestrator.Testing;

namespace ActorOrchestrator.DataMigration.Tests.Workers.EventLog;

/// <summary>
/// Goal: files in memory behave as real ones, so that what a simulation shows holds on disk.
/// Method: the same calls on both.
/// </summary>
public sealed class SourceFilesTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("ao-files-");

    public void Dispose() => _folder.Delete(recursive: true);

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Files_are_written_listed_read_and_deleted(bool isReal)
    {
        ISourceFiles files = isReal ? new FolderFiles() : new MemoryFiles();
        string folder = $"{_folder.FullName}/a";
        Assert.Empty(files.List(folder));
        Assert.Equal(-1, files.Length($"{folder}/x"));
        Assert.ThrowsAny<IOException>(() => files.Read($"{folder}/x", 0, new byte[1]));

        files.Write($"{folder}/y", 0, "12345"u8);
        files.Write($"{folder}/x", 0, "1"u8);
        files.Write($"{folder}/y", 2, "xy"u8);
        files.Write($"{folder}/deeper/z", 0, "1"u8);

        Assert.Equal(["x", "y"], files.List(folder).AsEnumerable());
        Assert.Equal("12xy", files.ReadText($"{folder}/y"));
        Assert.Equal((4, 0), (files.Length($"{folder}/y"), files.Read($"{folder}/y", 9, new byte[1])));

        files.Delete($"{folder}/x");
        files.Delete($"{folder}/x");
        Assert.Equal(["y"], files.List(folder).AsEnumerable());

        files.Delete(folder);
        files.Delete(folder);
        Assert.Empty(files.List(folder));
        Assert.Equal(-1, files.Length($"{folder}/deeper/z"));
    }

    [Fact]
    public void A_piece_that_is_not_flushed_is_never_seen()
    {
        string path = $"{_folder.FullName}/x";
        new FolderFiles().Write(path, 0, "12"u8);
        FolderFiles files = null!;
        (long Length, int Read) seen = default;
        files = new FolderFiles(new DiskFlush(FailingDisk.At(_ =>
        {
            seen = (files.Length(path), files.Read(path, 0, new byte[9]));
            return true;
        })));

        Assert.Throws<IOException>(() => files.Write(path, 2, "34"u8));

        Assert.Equal((2, 2), seen);
        Assert.Equal((2, 2), (files.Length(path), new FolderFiles().Length(path)));
    }

    [Theory]
    [InlineData("position")]
    [InlineData("copy")]
    public void A_dump_whose_last_file_is_not_flushed_is_not_complete(string failing)
    {
        string from = $"{_folder.FullName}/dump", to = $"{_folder.FullName}/copy";
        new FolderFiles().Write($"{from}/position", 0, "1.jsonl:7"u8);
        var files = new FolderFiles(
            new DiskFlush(FailingDisk.At(path => path.EndsWith(failing, StringComparison.Ordinal))));

        Assert.Throws<IOException>(() => new DumpCopy(files, from, to).CopyPiece());

        Assert.Empty(files.List(to));
    }

    [Fact]
    public void A_disk_tells_its_free_space_and_the_age_of_files()
    {
        var files = new FolderFiles();
        string path = $"{_folder.FullName}/x";
        files.Write(path, 0, "1"u8);
        File.SetLastWriteTimeUtc(path, DateTime.UnixEpoch.AddHours(1));

        Assert.Equal(DateTimeOffset.UnixEpoch.AddHours(1), files.WrittenAt(path));
        Assert.InRange(files.FreeSpace(_folder.FullName), 1, long.MaxValue - 1);
    }

    [Fact]
    public void Files_in_memory_have_the_age_that_the_test_gives_them()
    {
        var time = new HandClock();
        var files = new MemoryFiles(time) { Free = 7 };
        time.Advance(TimeSpan.FromHours(1));
        files.Write("a/x", 0, "1"u8);
        time.Advance(TimeSpan.FromHours(1));

        Assert.Equal(DateTimeOffset.UnixEpoch.AddHours(1), files.WrittenAt("a/x"));
        Assert.Equal(7, files.FreeSpace("a"));
    }
}
