using System.Buffers;

namespace ActorOrchestrator.EtcdServer.Storage;

/// <summary>Shows parts of a file through a buffer that moves along with them.</summary>
/// <param name="file">Not disposed here.</param>
/// <param name="bytes">How much is read at a time, at least.</param>
internal sealed class FileWindow(IDiskFile file, int bytes) : IDisposable
{
    private byte[] _buffer = ArrayPool<byte>.Shared.Rent(bytes);
    private long _start;
    private int _filled;

    /// <summary>Shows a part.</summary>
    /// <returns>Fewer bytes where the file ends. Valid until the next call.</returns>
    public ReadOnlySpan<byte> Peek(long offset, int count)
    {
        if (offset < _start || offset + count > _start + _filled)
        {
            Move(offset, count);
        }

        int begin = (int)(offset - _start);
        return _buffer.AsSpan(begin, Math.Min(count, _filled - begin));
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        ArrayPool<byte>.Shared.Return(_buffer);
        _buffer = [];
        _filled = 0;
    }

    private void Move(long offset, int count)
    {
        if (count > _buffer.Length)
        {
            ArrayPool<byte>.Shared.Return(_buffer);
            _buffer = ArrayPool<byte>.Shared.Rent(count);
        }

        try
        {
            _filled = file.Read(_buffer, offset);
            _start = offset;
        }
        catch (Exception failed) when (StorageErrors.IsOfDisk(failed))
        {
            throw StorageErrors.Of(failed);
        }
    }
}
