namespace ActorOrchestrator.EtcdServer.Storage;

/// <summary>A file of <see cref="MemoryDisk"/>. Its memory goes with the last reference to it.</summary>
internal sealed class MemoryFile : IDiskFile
{
    // Below the size from which on arrays are collected rarely.
    private const int BlockBytes = 64 << 10;

    private readonly Lock _gate = new();
    private readonly List<byte[]> _blocks = [];
    private long _length;

    /// <inheritdoc/>
    public long Length
    {
        get
        {
            lock (_gate)
            {
                return _length;
            }
        }
    }

    /// <inheritdoc/>
    public int Read(Span<byte> buffer, long offset)
    {
        lock (_gate)
        {
            buffer = buffer[..(int)Math.Clamp(_length - offset, 0, buffer.Length)];
            for (Span<byte> rest = buffer; !rest.IsEmpty;)
            {
                ReadOnlySpan<byte> block = BlockAt(offset);
                int count = Math.Min(block.Length, rest.Length);
                block[..count].CopyTo(rest);
                rest = rest[count..];
                offset += count;
            }

            return buffer.Length;
        }
    }

    /// <inheritdoc/>
    public void Write(ReadOnlySpan<byte> data, long offset)
    {
        lock (_gate)
        {
            Grow(offset + data.Length);
            while (!data.IsEmpty)
            {
                Span<byte> block = BlockAt(offset);
                int count = Math.Min(block.Length, data.Length);
                data[..count].CopyTo(block);
                data = data[count..];
                offset += count;
            }
        }
    }

    /// <inheritdoc/>
    public void SetLength(long length)
    {
        lock (_gate)
        {
            Grow(length);
            _length = length;
            int blocks = (int)((length + BlockBytes - 1) / BlockBytes);
            _blocks.RemoveRange(blocks, _blocks.Count - blocks);
            if (length % BlockBytes != 0)
            {
                // Behind the end are zeros, in case that it moves again.
                BlockAt(length).Clear();
            }
        }
    }

    /// <summary>Does nothing: there is no disk.</summary>
    public void Flush()
    {
    }

    /// <summary>Does nothing: who opens the file again gets this object again.</summary>
    public void Dispose()
    {
    }

    private Span<byte> BlockAt(long offset) =>
        _blocks[(int)(offset / BlockBytes)].AsSpan((int)(offset % BlockBytes));

    private void Grow(long length)
    {
        while (_blocks.Count * (long)BlockBytes < length)
        {
            _blocks.Add(new byte[BlockBytes]);
        }

        _length = Math.Max(_length, length);
    }
}
