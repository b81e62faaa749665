using System.Buffers.Binary;
using System.Security.Cryptography;
using ActorOrchestrator.EtcdServer.Hosting;
using Google.Protobuf;

namespace ActorOrchestrator.Cli.Commands.Store;

/// <summary>A backup of etcd in a file: whole pages, and their SHA-256 behind them.</summary>
/// <param name="Bytes">Its size, without the digest.</param>
/// <param name="Hash">The beginning of its digest: files that have the same are the same.</param>
/// <param name="IsOurs">Whether the server of ao has written it, and not etcd itself.</param>
internal sealed record SnapshotFile(long Bytes, uint Hash, bool IsOurs)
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

                file.Flush(flushToDisk: true);
            }

            File.Move(unfinished, path, overwrite: true);
            return bytes;
        }
        catch
        {
            File.Delete(unfinished);
            throw;
        }
    }

    /// <summary>Reads all of a file, and compares its digest.</summary>
    /// <exception cref="CliException">AO-CLI-9122: it is not whole.</exception>
    public static SnapshotFile Read(string path, CancellationToken stop)
    {
        using FileStream file = File.OpenRead(path);
        long bytes = file.Length - SHA256.HashSizeInBytes;
        using var digest = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        byte[] buffer = new byte[BufferBytes];
        bool isOurs = false;
        for (long at = 0; at < bytes;)
        {
            stop.ThrowIfCancellationRequested();
            int count = file.Read(buffer, 0, (int)Math.Min(buffer.Length, bytes - at));
            isOurs |= at == 0 && Backup.IsOne(buffer);
            digest.AppendData(buffer, 0, count);
            at += count;
        }

        byte[] expected = digest.GetHashAndReset();
        int left = file.ReadAtLeast(buffer, expected.Length, throwOnEndOfStream: false);
        return bytes > 0 && bytes % PageBytes == 0 && buffer.AsSpan(0, left).SequenceEqual(expected)
            ? new SnapshotFile(bytes, BinaryPrimitives.ReadUInt32BigEndian(expected), isOurs)
            : throw new CliException("AO-CLI-9122", $"{path} is not an intact snapshot.");
    }

    /// <summary>Everything that is stored is in it, so it is for nobody else.</summary>
    private static FileStreamOptions ForOwner()
    {
        var options = new FileStreamOptions { Mode = FileMode.Create, Access = FileAccess.Write };
        if (!OperatingSystem.IsWindows())
        {
            options.UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        }

        return options;
    }
}
