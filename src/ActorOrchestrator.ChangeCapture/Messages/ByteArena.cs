using System.Buffers;

namespace ActorOrchestrator.ChangeCapture.Messages;

/// <summary>Holds the values of one batch in pooled arrays. Separate arrays would live just long enough for the
/// garbage collector to copy them. For one thread at a time.</summary>
internal sealed class ByteArena
{
    private const int ChunkBytes = 256 << 10;

    private readonly List<byte[]> _chunks = [];
    private ArraySegment<byte> _free = ArraySegment<byte>.Empty;

    /// <returns>Valid until <see cref="Release"/>.</returns>
    public ArraySegment<byte> Copy(ReadOnlySpan<byte> bytes)
    {
        // A larger value could leave much of a chunk unused.
        if (bytes.Length > ChunkBytes / 8)
        {
            return bytes.ToArray();
        }

        if (bytes.Length > _free.Count)
        {
            _chunks.Add(ArrayPool<byte>.Shared.Rent(ChunkBytes));
            _free = _chunks[^1];
        }

        ArraySegment<byte> copy = _free[..bytes.Length];
        _free = _free[bytes.Length..];
        bytes.CopyTo(copy);
        return copy;
    }

    /// <summary>Without this call, the arrays are collected like any others.</summary>
    public void Release()
    {
        _chunks.ForEach(chunk => ArrayPool<byte>.Shared.Return(chunk));
        _chunks.Clear();
        _free = ArraySegment<byte>.Empty;
    }
}
