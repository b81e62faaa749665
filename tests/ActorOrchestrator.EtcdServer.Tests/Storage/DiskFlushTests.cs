using ActorOrchestrator.EtcdServer.Storage;

namespace ActorOrchestrator.EtcdServer.Tests.Storage;

/// <summary>
/// Goal: a flush that fails is reported, and a folder that is there is on the disk.
/// Method: real files, and one whose fsync the kernel refuses.
/// </summary>
public sealed class DiskFlushTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("ao-flush-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [UnixFact]
    public void A_failed_fsync_is_reported_with_its_file()
    {
        string path = Path.Combine(_folder, "log");
        using IDisposable reader = FailingDisk.CreateFile(path);
        using IDiskFile file = new FileDisk().Open(path, FileAccess.ReadWrite)!;

        Assert.Contains(path, Assert.Throws<IOException>(file.Flush).Message, StringComparison.Ordinal);
    }

    [UnixFact]
    public void A_folder_that_its_file_system_cannot_flush_is_no_failure()
    {
        string path = Path.Combine(_folder, "share");
        using IDisposable writer = FailingDisk.CreateFile(path);

        Assert.Null(Xunit.Record.Exception(() => DiskFlush.Default.Folder(path)));
    }

    [Fact]
    public void A_new_folder_whose_name_is_not_flushed_is_made_again()
    {
        string above = Path.Combine(_folder, "a"), path = Path.Combine(above, "b");
        List<string> flushed = [];
        var flush = new DiskFlush(FailingDisk.At(folder =>
        {
            flushed.Add(folder);
            return flushed.Count is 2;
        }));

        Assert.Throws<IOException>(() => flush.CreateFolder(path));
        flush.CreateFolder(path);
        flush.CreateFolder(path);

        Assert.Equal([_folder, above, above], flushed);
    }
}
