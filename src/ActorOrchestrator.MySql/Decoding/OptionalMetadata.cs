using ActorOrchestrator.MySql.Connecting;
using ActorOrchestrator.MySql.Rows;
using ActorOrchestrator.MySql.Wire;

namespace ActorOrchestrator.MySql.Decoding;

/// <summary>Adds to columns what <c>binlog_row_metadata</c> logs. A field lists only the columns it is about.</summary>
internal sealed class OptionalMetadata(TableColumn[] columns, ServerFacts server, LogFormat format)
{
    private enum Field
    {
        Signs = 1,
        DefaultCollation,
        Collations,
        Names,
        SetElements,
        EnumElements,
        GeometryTypes,
        Key,
        KeyWithPrefixes,
        DefaultElementCollation,
        ElementCollations,
        Visibility,
        Dimensions,
    }

    public List<(int Column, int Prefix)> Key { get; } = [];

    public void Read(ByteReader body)
    {
        Dictionary<Field, ReadOnlyMemory<byte>> fields = [];
        while (!body.IsEmpty)
        {
            fields[(Field)body.Byte()] = body.PackedBytes();
        }

        // From the last to the first, so that elements find their collations.
        foreach (Field field in fields.Keys.Where(Enum.IsDefined).OrderDescending())
        {
            int[] indexes = [.. Enumerable.Range(0, columns.Length).Where(at => IsAbout(field, columns[at].Type))];
            ReadField(field, indexes, new(fields[field]));
        }
    }

    private bool IsAbout(Field field, BinlogType type) => field switch
    {
        Field.Signs => type is (>= BinlogType.TinyInt and <= BinlogType.Double) or BinlogType.BigInt
            or BinlogType.MediumInt or BinlogType.Decimal || (type is BinlogType.Year && format.HasSignOfYear),
        Field.DefaultCollation or Field.Collations => type is BinlogType.Char or BinlogType.VarChar or BinlogType.Blob
            or BinlogType.CompressedBlob or BinlogType.CompressedVarChar or BinlogType.Vector
            || (type == BinlogType.Geometry && server.Info.Flavor == ServerFlavor.MariaDb),
        Field.DefaultElementCollation or Field.ElementCollations => type is BinlogType.Enum or BinlogType.Set,
        Field.SetElements => type == BinlogType.Set,
        Field.EnumElements => type == BinlogType.Enum,
        Field.GeometryTypes => type == BinlogType.Geometry,
        Field.Dimensions => type == BinlogType.Vector,
        _ => true,
    };

    private void ReadField(Field field, int[] indexes, ByteReader value)
    {
        if (field is Field.Key or Field.KeyWithPrefixes)
        {
            while (!value.IsEmpty && Key.Count < columns.Length)
            {
                Key.Add((value.PackedUpTo(columns.Length - 1), field == Field.Key ? 0 : (int)value.Packed()));
            }

            return;
        }

        long? usual = field is Field.DefaultCollation or Field.DefaultElementCollation ? value.Packed() : null;
        ReadOnlySpan<byte> bits = field is Field.Signs or Field.Visibility ? value.Bitmap(indexes.Length).Span : [];
        foreach ((int place, int index) in indexes.Index())
        {
            TableColumn column = columns[index];
            columns[index] = field switch
            {
                // These bitmaps begin at the highest bit of each byte.
                Field.Signs => column with { IsUnsigned = Little.Bit(bits, place ^ 7) },
                Field.Visibility => column with { IsVisible = Little.Bit(bits, place ^ 7) },
                Field.Names => column with { Name = value.Text(value.Packed()) },
                Field.GeometryTypes => column with { GeometryType = (int)value.Packed() },
                Field.Dimensions => column with { Dimensions = (int)value.Packed() },
                Field.SetElements or Field.EnumElements => column with { Elements = Elements(ref value, column) },
                _ => Collated(column, usual ?? value.Packed()),
            };
        }

        while (usual is not null && !value.IsEmpty)
        {
            int index = indexes[value.PackedUpTo(indexes.Length - 1)];
            columns[index] = Collated(columns[index], value.Packed());
        }
    }

    private TableColumn Collated(TableColumn column, long id) =>
        column with { Collation = (int)id, CharacterSet = server.Collations.GetValueOrDefault((int)id) };

    private static ImmutableArray<string> Elements(ref ByteReader value, TableColumn column)
    {
        int count = value.PackedUpTo(Limits.ElementsMax);
        List<string> elements = [];

        // Members in the character set binary have the bytes that the client sent.
        CharacterSet set = column.CharacterSet is { } own && own != CharacterSet.Binary ? own : CharacterSet.Utf8;
        for (int index = 0; index < count; index++)
        {
            if (set.TryDecode(value.PackedBytes().Span, out string? text))
            {
                elements.Add(text);
            }
        }

        return elements.Count == count ? [.. elements] : [];
    }
}
