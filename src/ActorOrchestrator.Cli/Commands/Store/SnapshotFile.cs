using System.Buffers.Binary;
using System.CommandLine;
using System.Security.Cryptography;
using ActorOrchestrator.EtcdServer.Bolt;
using ActorOrchestrator.EtcdServer.Hosting;
using ActorOrchestrator.EtcdServer.Storage;
using Google.Protobuf;

namespace ActorOrchestrator.Cli.Commands.Store;

/// <summary>A backup of etcd in a file: whole pages, and their SHA-256 behind them.</summary>
/// <param name="Bytes">Its size, without the digest.</param>
/// <param name="Hash">The beginning of its digest: files that have the same are the same.</param>
internal sealed record SnapshotFile(long Bytes, uint Hash)
{
    private const int PageBytes = 512;
    private const int BufferBytes = 1 << 20;

    /// <summary>Writes what a member sends. The file has its name when it is whole.</summary>
    /// <param name="parts">The last one is the digest.</param>
    /// <param name="path">The file; one that is there is replaced.</param>
    /// <param name="stop">Gives up, and leaves nothing behind.</param>
    /// <returns>Its size, without the digest.</returns>
    /// <exception cref="CliException">AO-CLI-9122: it did not arrive whole.</exception>
    public static async Task<long> SaveAsync(
        IAsyncEnumerable<SnapshotResponse> parts, string path, CancellationToken stop)
    {
        string unfinished = path + ".part";
        try
        {
            long bytes = 0;
            using (var file = new FileStream(unfinished, ForOwner()))
            {
                using var digest = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
                ByteString last = ByteString.Empty;
                await foreach (SnapshotResponse part in parts.WithCancellation(stop))
                {
                    digest.AppendData(last.Span);
                    bytes += last.Length;
                    last = part.Blob;
                    file.Write(last.Span);
                }

                if (bytes == 0 || !last.Span.SequenceEqual(digest.GetHashAndReset()))
                {
                    throw new CliException("AO-CLI-9122");
                }

                Flush(() => FileDisk.Flush.File(file), $"Nothing was saved, and {path} is as it was.");
            }

            File.Move(unfinished, path, overwrite: true);
            Flush(() => FileDisk.Flush.NameOf(path), $"{path} is the new backup, but a power cut may undo that.");
            return bytes;
        }
        catch
        {
            File.Delete(unfinished);
            throw;
        }
    }

    /// <summary>The flag for a copy of etcd's database, as etcdutl has it.</summary>
    public static Option<bool> SkipHashCheck() => new("--skip-hash-check")
    {
        Description = "Accepts an etcd file without a valid digest, such as a copy of member/snap/db.",
    };

    /// <summary>Reads all of a file, and compares its digest.</summary>
    /// <param name="path">The file.</param>
    /// <param name="skipsDigest">Whether it may be wrong or missing. A member's own snapshot always has one.</param>
    /// <param name="stop">Gives up.</param>
    /// <exception cref="CliException">AO-CLI-9122: it is not whole.</exception>
    public static SnapshotFile Read(string path, bool skipsDigest, CancellationToken stop)
    {
        using FileStream file = File.OpenRead(path);
        bool hasDigest = file.Length % PageBytes == SHA256.HashSizeInBytes;
        long bytes = file.Length - (hasDigest ? SHA256.HashSizeInBytes : 0);
        using var digest = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        byte[] buffer = new byte[BufferBytes];
        bool isMemberSnapshot = false, isBolt = false;
        for (long at = 0; at < bytes; at += BufferBytes)
        {
            stop.ThrowIfCancellationRequested();
            Span<byte> part = buffer.AsSpan(0, (int)Math.Min(BufferBytes, bytes - at));
            file.ReadExactly(part);
            isMemberSnapshot |= at == 0 && Backup.IsMemberSnapshot(part);
            isBolt |= at == 0 && BoltMeta.HasMagic(part);
            digest.AppendData(part);
        }

        byte[] expected = digest.GetHashAndReset();
        int left = file.ReadAtLeast(buffer, expected.Length, throwOnEndOfStream: false);
        if ((bytes > 0 && buffer.AsSpan(0, left).SequenceEqual(expected)) || (skipsDigest && !isMemberSnapshot))
        {
            return new SnapshotFile(bytes, BinaryPrimitives.ReadUInt32BigEndian(expected));
        }

        throw isBolt && file.Length % PageBytes == 0
            ? new CliException(
                "AO-CLI-9122", $"{path} is a database of etcd without a digest.",
                "If it is a copy of member/snap/db, restore it with --skip-hash-check. Otherwise it was truncated: "
                + "save another one.")
            : new CliException("AO-CLI-9122", $"{path} is not an intact snapshot.");
    }

    /// <summary>Everything that is stored is in it, so it is for nobody else.</summary>
    public static FileStreamOptions ForOwner()
    {
        var options = new FileStreamOptions { Mode = FileMode.Create, Access = FileAccess.Write };
        if (!OperatingSystem.IsWindows())
        {
            options.UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        }

        return options;
    }

    private static void Flush(Action flush, string consequence)
    {
        try
        {
            flush();
        }
        catch (IOException failed)
        {
            throw new CliException(
                "AO-CLI-9011", $"{failed.Message}. {consequence}", "Free some space, or save to another disk.");
        }
    }
}
