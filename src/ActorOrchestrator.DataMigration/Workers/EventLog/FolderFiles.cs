using System.Collections.Concurrent;
using ActorOrchestrator.EtcdServer.Storage;
using Microsoft.Win32.SafeHandles;

namespace ActorOrchestrator.DataMigration.Workers.EventLog;

/// <summary>Files on disk.</summary>
/// <remarks><para>A file's length tells how far a copy is, and a name tells that a dump is complete. So neither shows
/// before it is flushed.</para></remarks>
/// <param name="flush">For tests, one that fails.</param>
internal sealed class FolderFiles(DiskFlush? flush = null) : ISourceFiles
{
    private const string Unfinished = ".unfinished";

    private readonly DiskFlush _flush = flush ?? DiskFlush.Default;

    // The flushed lengths of the files that are being written, or whose last write has failed.
    private readonly ConcurrentDictionary<string, long> _flushed = new(StringComparer.Ordinal);

    public ImmutableArray<string> List(string folder) => Directory.Exists(folder)
        ? [.. Directory.EnumerateFiles(folder).Select(path => Path.GetFileName(path)).Order(StringComparer.Ordinal)]
        : [];

    public long Length(string path) =>
        new FileInfo(path) is { Exists: true } file ? Math.Min(file.Length, FlushedLength(path)) : -1;

    public int Read(string path, long offset, Span<byte> to)
    {
        using SafeFileHandle file = File.OpenHandle(path, share: FileShare.ReadWrite | FileShare.Delete);
        int read = RandomAccess.Read(file, to, offset);
        return (int)Math.Clamp(FlushedLength(path) - offset, 0, read);
    }

    public void Write(string path, long offset, ReadOnlySpan<byte> bytes)
    {
        if (offset == 0)
        {
            Create(path, bytes);
        }
        else
        {
            Append(path, offset, bytes);
        }

        _flushed.TryRemove(Path.GetFullPath(path), out _);
    }

    public void Delete(string path)
    {
        if (Directory.Exists(path))
        {
            Directory.Delete(path, recursive: true);
        }
        else if (File.Exists(path))
        {
            File.Delete(path);
        }
    }

    public DateTimeOffset WrittenAt(string path) => new(File.GetLastWriteTimeUtc(path));

    public long FreeSpace(string folder)
    {
        string path = Path.GetFullPath(folder);

        // Windows says it of drives, and not of what it reaches through the network.
        return path.StartsWith(@"\\", StringComparison.Ordinal)
            ? long.MaxValue
            : new DriveInfo(path).AvailableFreeSpace;
    }

    private long FlushedLength(string path) => _flushed.GetValueOrDefault(Path.GetFullPath(path), long.MaxValue);

    private void Create(string path, ReadOnlySpan<byte> bytes)
    {
        string folder = Path.GetDirectoryName(path)!;
        _flush.CreateFolder(folder);
        string written = Path.Combine(folder, Unfinished);
        try
        {
            using (SafeFileHandle file = File.OpenHandle(written, FileMode.Create, FileAccess.Write))
            {
                RandomAccess.Write(file, bytes, 0);
                _flush.File(file, path);
            }

            File.Move(written, path, overwrite: true);
            written = path;
            _flush.Folder(folder);
        }
        catch (IOException)
        {
            File.Delete(written);
            throw;
        }
    }

    private void Append(string path, long offset, ReadOnlySpan<byte> bytes)
    {
        using SafeFileHandle file = File.OpenHandle(path, FileMode.Open, FileAccess.Write);
        _flushed[Path.GetFullPath(path)] = offset;
        RandomAccess.SetLength(file, offset);
        try
        {
            RandomAccess.Write(file, bytes, offset);
            _flush.File(file, path);
        }
        catch (IOException)
        {
            // For the next process, which knows only the file.
            RandomAccess.SetLength(file, offset);
            throw;
        }
    }
}
