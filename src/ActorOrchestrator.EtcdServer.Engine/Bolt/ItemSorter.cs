using System.Buffers;
using System.Buffers.Binary;
using ActorOrchestrator.EtcdServer.Storage;

namespace ActorOrchestrator.EtcdServer.Bolt;

/// <summary>Sorts items by their keys in bounded memory: sorted runs go to a file, and are merged.</summary>
/// <param name="scratch">Empty; not disposed here.</param>
/// <param name="runBytes">How much is sorted in memory at a time.</param>
internal sealed class ItemSorter(IDiskFile scratch, int runBytes)
{
    // An item is the lengths of its key and of its value, then both.
    private const int HeaderBytes = 2 * sizeof(int);
    private const int BufferBytes = 32 << 10;

    private readonly ArrayBufferWriter<byte> _run = new();
    private readonly List<int> _offsets = [];
    private readonly List<Run> _runs = [];
    private long _written;

    /// <summary>Copies an item.</summary>
    public void Add(BoltItem item)
    {
        int bytes = HeaderBytes + item.Key.Length + item.Value.Length;
        if (_run.WrittenCount + bytes > runBytes)
        {
            WriteRun();
        }

        _offsets.Add(_run.WrittenCount);
        var writer = new ByteWriter(_run.GetSpan(bytes));
        writer.Int32(item.Key.Length);
        writer.Int32(item.Value.Length);
        writer.Bytes(item.Key.Span);
        writer.Bytes(item.Value.Span);
        _run.Advance(bytes);
    }

    /// <summary>All items in order, once.</summary>
    public IEnumerable<BoltItem> Sorted()
    {
        WriteRun();
        var next = new PriorityQueue<Run, BoltItem>(BoltItem.ByKey);
        _runs.ForEach(Advance);
        while (next.TryDequeue(out Run? run, out BoltItem item))
        {
            yield return item;
            Advance(run);
        }

        void Advance(Run run)
        {
            if (run.Next() is { } first)
            {
                next.Enqueue(run, first);
            }
        }
    }

    private static int SizeOf(ReadOnlySpan<byte> item) => HeaderBytes
        + BinaryPrimitives.ReadInt32LittleEndian(item) + BinaryPrimitives.ReadInt32LittleEndian(item[sizeof(int)..]);

    private static BoltItem ItemOf(ReadOnlyMemory<byte> item)
    {
        int value = HeaderBytes + BinaryPrimitives.ReadInt32LittleEndian(item.Span);
        return new BoltItem(item[HeaderBytes..value], item[value..SizeOf(item.Span)]);
    }

    private void WriteRun()
    {
        ReadOnlyMemory<byte> all = _run.WrittenMemory;
        _offsets.Sort((one, other) => BoltItem.ByKey.Compare(ItemOf(all[one..]), ItemOf(all[other..])));
        _runs.Add(new Run(scratch, _written, _written + all.Length));
        var buffer = new ArrayBufferWriter<byte>();
        foreach (int offset in _offsets)
        {
            buffer.Write(all.Span.Slice(offset, SizeOf(all.Span[offset..])));
            if (buffer.WrittenCount >= BufferBytes || offset == _offsets[^1])
            {
                scratch.Write(buffer.WrittenSpan, _written);
                _written += buffer.WrittenCount;
                buffer.ResetWrittenCount();
            }
        }

        _offsets.Clear();
        _run.ResetWrittenCount();
    }

    /// <summary>A sorted part of the file.</summary>
    private sealed class Run(IDiskFile file, long start, long end)
    {
        private byte[] _buffer = new byte[BufferBytes];
        private ReadOnlyMemory<byte> _ahead;
        private long _offset = start;

        /// <summary>Reads an item, which is valid until the next call; null at the end.</summary>
        public BoltItem? Next()
        {
            if (_offset == end)
            {
                return null;
            }

            ReadAhead(HeaderBytes);
            int bytes = SizeOf(_ahead.Span);
            ReadAhead(bytes);
            BoltItem item = ItemOf(_ahead);
            _ahead = _ahead[bytes..];
            _offset += bytes;
            return item;
        }

        private void ReadAhead(int bytes)
        {
            if (_ahead.Length < bytes)
            {
                _buffer = bytes > _buffer.Length ? new byte[bytes] : _buffer;
                _ahead = _buffer.AsMemory(0, file.Read(_buffer, _offset));
            }
        }
    }
}
