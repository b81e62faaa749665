using System.Buffers.Binary;
using System.Text;

namespace ActorOrchestrator.ChangeCapture.Tests.Sinks.Brokers;

/// <summary>Reads the fields of a request to Kafka. "Compact" ones have a length as a varint, plus one.</summary>
internal sealed class WireReader(ReadOnlyMemory<byte> bytes)
{
    private ReadOnlyMemory<byte> _rest = bytes;

    public ReadOnlyMemory<byte> Bytes(int count)
    {
        ReadOnlyMemory<byte> taken = _rest[..count];
        _rest = _rest[count..];
        return taken;
    }

    public byte Int8() => Bytes(1).Span[0];

    public short Int16() => BinaryPrimitives.ReadInt16BigEndian(Bytes(2).Span);

    public int Int32() => BinaryPrimitives.ReadInt32BigEndian(Bytes(4).Span);

    public long Int64() => BinaryPrimitives.ReadInt64BigEndian(Bytes(8).Span);

    public string? Text() => TextOf(Int16());

    public string? CompactText() => TextOf(Unsigned() - 1);

    /// <summary>The key or value of a record.</summary>
    public string? Field() => TextOf(Signed());

    public T[] Array<T>(Func<T> item) => [.. Enumerable.Range(0, Math.Max(0, Int32())).Select(_ => item())];

    public int Unsigned()
    {
        byte low = Int8();
        return low < 0x80 ? low : (low & 0x7f) | (Unsigned() << 7);
    }

    public int Signed() => Unsigned() is var zigzag ? (zigzag >> 1) ^ -(zigzag & 1) : 0;

    private string? TextOf(int length) => length < 0 ? null : Encoding.UTF8.GetString(Bytes(length).Span);
}

/// <summary>Writes the fields of Kafka's answer.</summary>
internal sealed class WireWriter
{
    private readonly List<byte> _bytes = [];

    public WireWriter Int8(int value) => Number(value, 1);

    public WireWriter Int16(int value) => Number(value, 2);

    public WireWriter Int32(int value) => Number(value, 4);

    public WireWriter Int64(long value) => Number(value, 8);

    public WireWriter Text(string? text) => Int16(text?.Length ?? -1).Ascii(text ?? "");

    public WireWriter CompactText(string text) => Unsigned(text.Length + 1).Ascii(text);

    public WireWriter NoTags() => Int8(0);

    public WireWriter Array<T>(IReadOnlyCollection<T> items, Action<T> write, bool isCompact = false)
    {
        _ = isCompact ? Unsigned(items.Count + 1) : Int32(items.Count);
        items.ToList().ForEach(write);
        return this;
    }

    /// <summary>With its length in front.</summary>
    public byte[] Frame() => [.. new WireWriter().Int32(_bytes.Count)._bytes, .. _bytes];

    private WireWriter Unsigned(int value) => value < 0x80 ? Int8(value) : Int8(value | 0x80).Unsigned(value >> 7);

    private WireWriter Ascii(string text)
    {
        _bytes.AddRange(Encoding.ASCII.GetBytes(text));
        return this;
    }

    private WireWriter Number(long value, int size)
    {
        _bytes.AddRange(Enumerable.Range(1, size).Select(at => (byte)(value >> (8 * (size - at)))));
        return this;
    }
}
