using System.Security.Cryptography;
using ActorOrchestrator.EtcdServer.Storage;

namespace ActorOrchestrator.EtcdServer.Snapshots;

/// <summary>The bytes of a snapshot: a multiple of 512, and the 32 bytes of their SHA-256.</summary>
/// <remarks><para>One thread at a time.</para></remarks>
internal sealed class SnapshotImage : IDisposable
{
    private readonly IDiskFile _file;
    private readonly string _path;
    private readonly IncrementalHash _digest = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
    private long _offset;
    private bool _isOver;

    /// <summary>Opens a snapshot.</summary>
    /// <param name="file">Disposed with this object.</param>
    /// <param name="path">For messages.</param>
    public SnapshotImage(IDiskFile file, string path)
    {
        _file = file;
        _path = path;
        Remaining = file.Length - SHA256.HashSizeInBytes;
    }

    /// <summary>How many bytes come before the digest.</summary>
    public long Remaining { get; private set; }

    /// <summary>Reads on. The digest comes by itself, last.</summary>
    /// <param name="buffer">32 bytes or more.</param>
    /// <returns>How many bytes there are now; 0 after the digest.</returns>
    /// <exception cref="ServerException">The file is damaged: the digest is not given out.</exception>
    public int Read(Span<byte> buffer)
    {
        if (_isOver)
        {
            return 0;
        }

        _isOver = Remaining == 0;
        Span<byte> part = buffer[..(int)Math.Min(buffer.Length, _isOver ? SHA256.HashSizeInBytes : Remaining)];
        bool isWhole = _file.Read(part, _offset) == part.Length;
        if (!isWhole || (_isOver && !part.SequenceEqual(_digest.GetHashAndReset())))
        {
            throw StorageErrors.Damaged(_path, _offset, "it has changed since it was written.");
        }

        if (!_isOver)
        {
            _digest.AppendData(part);
            _offset += part.Length;
            Remaining -= part.Length;
        }

        return part.Length;
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        _digest.Dispose();
        _file.Dispose();
    }
}
