using ActorOrchestrator.MySql.Connecting;
using ActorOrchestrator.MySql.Rows;
using ActorOrchestrator.MySql.Wire;

namespace ActorOrchestrator.MySql.Decoding;

/// <summary>Reads the part of a table map that every server writes: names, types and sizes.</summary>
internal static class TableMapDecoder
{
    public static TableMap Read(ByteReader body, ServerFacts server, LogFormat format)
    {
        string schema = body.ZeroText(body.Byte());
        string name = body.ZeroText(body.Byte());
        ReadOnlySpan<byte> types = body.Take(body.PackedUpTo(Limits.ColumnsMax)).Span;
        var sizes = new ByteReader(body.PackedBytes());
        ReadOnlySpan<byte> nullable = body.Bitmap(types.Length).Span;
        var columns = new TableColumn[types.Length];

        // An unknown type hides where the sizes of later columns are. Only reading this table's rows fails then.
        bool isKnown = true;
        for (int index = 0; index < columns.Length; index++)
        {
            var type = (BinlogType)types[index];
            isKnown &= Enum.IsDefined(type);
            (type, int length, int scale) = isKnown ? Shape(type, ref sizes) : (type, 0, 0);
            columns[index] =
                new() { Type = type, Length = length, Scale = scale, IsNullable = Little.Bit(nullable, index) };
        }

        var metadata = new OptionalMetadata(columns, server, format);
        metadata.Read(isKnown ? body : default);
        return new()
        {
            Schema = schema,
            Name = name,
            Columns = [.. columns],
            PrimaryKey = [.. metadata.Key.Select(part => part.Column)],
            PrimaryKeyPrefixes = [.. metadata.Key.Select(part => part.Prefix)],
            Flavor = server.Info.Flavor,
            ShowsWholeDoubles = format.ShowsWholeDoubles,
            HasUnknownType = !isKnown,
        };
    }

    private static (BinlogType Type, int Length, int Scale) Shape(BinlogType type, ref ByteReader sizes) => type switch
    {
        BinlogType.Float or BinlogType.Double => (type, sizes.Byte(), 0),
        BinlogType.Blob or BinlogType.CompressedBlob or BinlogType.Json or BinlogType.Geometry or BinlogType.Vector =>
            (type, UpTo(4, sizes.Byte()), 0),
        BinlogType.Time or BinlogType.DateTime or BinlogType.Timestamp => (type, 0, UpTo(6, sizes.Byte())),
        BinlogType.VarChar or BinlogType.CompressedVarChar => (type, (int)sizes.Little(2), 0),
        BinlogType.Bit => (type, UpTo(64, sizes.Byte() + (8 * sizes.Byte())), 0),
        BinlogType.Decimal => (type, sizes.Byte(), sizes.Byte()),
        BinlogType.Char or BinlogType.Enum or BinlogType.Set => Fixed(sizes.Byte(), sizes.Byte()),
        _ => (type, 0, 0),
    };

    // The first byte is the real type; a long CHAR keeps two more bits of its length in it, inverted.
    private static (BinlogType Type, int Length, int Scale) Fixed(int first, int second) =>
        (BinlogType)first is BinlogType.Enum or BinlogType.Set
            ? ((BinlogType)first, UpTo(8, second), 0)
            : (BinlogType.Char, ((~first & 0x30) << 4) | second, 0);

    private static int UpTo(int max, int size) =>
        size <= max ? size : throw BinlogException.Corrupt($"a column has the size {size}, above {max}");
}
