using System.Buffers;
using ActorOrchestrator.Raft;

namespace ActorOrchestrator.EtcdServer.Snapshots;

/// <summary>The bytes of a snapshot's file, made as they are read: a leader sends its state without writing it first.
/// </summary>
/// <remarks><para>One thread at a time. It holds one block.</para></remarks>
internal sealed class SnapshotImage : IDisposable
{
    private readonly IEnumerator<(SnapshotSection Section, ReadOnlyMemory<byte> Item)> _items;
    private readonly Buffered _made = new();
    private readonly SnapshotWriter _writer;
    private int _taken;

    /// <param name="meta">What it stands for.</param>
    /// <param name="items">Its content.</param>
    public SnapshotImage(SnapshotMeta meta, IEnumerable<(SnapshotSection Section, ReadOnlyMemory<byte> Item)> items) =>
        (_items, _writer) = (items.GetEnumerator(), new SnapshotWriter(_made, meta));

    /// <summary>Reads on.</summary>
    /// <returns>How many bytes there are now; 0 at the end.</returns>
    public int Read(Span<byte> buffer)
    {
        while (_taken == _made.Bytes.WrittenCount && !_made.IsComplete)
        {
            _made.Bytes.ResetWrittenCount();
            _taken = 0;
            if (_items.MoveNext())
            {
                _writer.Add(_items.Current.Section, _items.Current.Item.Span);
            }
            else
            {
                _writer.Complete();
            }
        }

        int count = Math.Min(buffer.Length, _made.Bytes.WrittenCount - _taken);
        _made.Bytes.WrittenSpan.Slice(_taken, count).CopyTo(buffer);
        _taken += count;
        return count;
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        _items.Dispose();
        _writer.Dispose();
        _made.Dispose();
    }

    private sealed class Buffered : ISnapshotOutput
    {
        public ArrayBufferWriter<byte> Bytes { get; } = new();

        public bool IsComplete { get; private set; }

        public void Write(ReadOnlySpan<byte> bytes) => Bytes.Write(bytes);

        public void Complete() => IsComplete = true;

        public void Dispose() => Bytes.ResetWrittenCount();
    }
}
