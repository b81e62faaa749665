using System.Security.Cryptography;
using ActorOrchestrator.Cli.Commands.Store;
using Google.Protobuf;

namespace ActorOrchestrator.Cli.Tests.Commands.Store;

/// <summary>
/// Goal: a backup counts only when it is on the disk.
/// Method: the unfinished file is one whose fsync fails.
/// </summary>
public sealed class SnapshotFlushTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("ao-snapshot-");

    public void Dispose() => _folder.Delete(recursive: true);

    [UnixFact]
    public async Task A_backup_that_is_not_flushed_fails_and_leaves_the_old_one_alone()
    {
        string path = Path.Combine(_folder.FullName, "backup");
        await File.WriteAllTextAsync(path, "old");
        using IDisposable unfinished = FailingDisk.CreateFile(path + ".part");
        byte[] page = new byte[512];
        IAsyncEnumerable<SnapshotResponse> parts = new[] { page, SHA256.HashData(page) }
            .Select(blob => new SnapshotResponse { Blob = ByteString.CopyFrom(blob) }).ToAsyncEnumerable();

        CliException failed =
            await Assert.ThrowsAsync<CliException>(() => SnapshotFile.SaveAsync(parts, path, CancellationToken.None));

        Assert.Contains("Nothing was saved", failed.Message, StringComparison.Ordinal);
        Assert.Equal("old", await File.ReadAllTextAsync(path));
        Assert.Single(_folder.GetFiles());
    }
}
