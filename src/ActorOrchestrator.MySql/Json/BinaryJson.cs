using ActorOrchestrator.MySql.Wire;

namespace ActorOrchestrator.MySql.Json;

/// <summary>The type byte of a value in MySQL's binary JSON.</summary>
internal enum JsonType
{
    SmallObject,
    LargeObject,
    SmallArray,
    LargeArray,
    Literal,
    Int16,
    UInt16,
    Int32,
    UInt32,
    Int64,
    UInt64,
    Double,
    String,
    Opaque = 15,
}

/// <summary>A value in binary JSON. A container is: count, size, entries of keys, entries of values, data.</summary>
internal readonly record struct BinaryJson(JsonType Type, ReadOnlyMemory<byte> Data)
{
    public bool IsContainer => Type <= JsonType.LargeArray;

    public bool IsObject => Type <= JsonType.LargeObject;

    public long Count => At(0).Little(Width);

    private int Width => Type is JsonType.LargeObject or JsonType.LargeArray ? 4 : 2;

    /// <summary>A column's value. The server reads an empty one as the JSON null.</summary>
    public static BinaryJson Document(ReadOnlyMemory<byte> bytes) =>
        bytes.IsEmpty ? new(JsonType.Literal, new byte[1]) : new((JsonType)bytes.Span[0], bytes[1..]);

    public ReadOnlyMemory<byte> Key(long index)
    {
        ByteReader entry = At((2 * Width) + (index * (Width + 2)));
        return At(entry.Little(Width)).Take(entry.Little(2));
    }

    public BinaryJson Value(long index)
    {
        ByteReader entry = At((2 * Width) + (IsObject ? Count * (Width + 2) : 0) + (index * (Width + 1)));
        var type = (JsonType)entry.Byte();
        bool isInline = type >= JsonType.Literal && type <= (Width == 4 ? JsonType.UInt32 : JsonType.UInt16);
        return new(type, isInline ? entry.Take(Width) : At(entry.Little(Width)).Rest());
    }

    private ByteReader At(long offset)
    {
        var reader = new ByteReader(Data);
        reader.Take(offset);
        return reader;
    }
}
