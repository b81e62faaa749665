using System.Buffers.Binary;
using System.Globalization;
using ActorOrchestrator.ChangeCapture.Changes;

namespace ActorOrchestrator.ChangeCapture.Messages;

/// <summary>Writes values as Debezium does with <c>decimal.handling.mode=string</c>. Pure.</summary>
internal static class ValueJson
{
    public const int SridBytes = 4;
    public const int PointBytes = 25;

    /// <summary>By the digits of a second.</summary>
    public static ImmutableArray<string> TimestampForms { get; } =
    [
        .. Enumerable.Range(0, 7)
            .Select(digits => $"yyyy-MM-dd'T'HH:mm:ss{(digits > 0 ? "." : "")}{new string('f', digits)}'Z'"),
    ];

    public static byte[] PropertyName(string name) => OutputBuffer.Once(json =>
    {
        json.WriteString(name);
        json.Write(':');
    });

    public static void WriteRow(OutputBuffer json, ChangeRow? row)
    {
        if (row is null)
        {
            json.Write("null"u8);
            return;
        }

        (Cell[] cells, byte[][] names) = (row.Cells, row.Table.JsonNames);
        ImmutableArray<ChangeColumn> columns = row.Table.Columns;
        json.Write('{');
        for (int at = 0; at < cells.Length; at++)
        {
            if (at > 0)
            {
                json.Write(',');
            }

            json.Write(names[at]);
            Write(json, cells[at], columns[at]);
        }

        json.Write('}');
    }

    public static void WriteKey(OutputBuffer json, ChangeRow row) => WriteColumns(json, row, row.Table.Key);

    /// <param name="json">Takes them.</param>
    /// <param name="row">Has them.</param>
    /// <param name="columns">At least one.</param>
    public static void WriteColumns(OutputBuffer json, ChangeRow row, ImmutableArray<int> columns)
    {
        char before = '{';
        foreach (int at in columns)
        {
            json.Write(before);
            json.Write(row.Table.JsonNames[at]);
            Write(json, row.Cells[at], row.Table.Columns[at]);
            before = ',';
        }

        json.Write('}');
    }

    /// <summary>The key of a row for an error, such as <c>(id = 7)</c>.</summary>
    /// <param name="row">The row.</param>
    /// <param name="isShown">Whether the value of a column may be told.</param>
    public static string KeyText(ChangeRow row, Func<string, bool> isShown)
    {
        // Errors are logged and stored. A text can be a name or an address, so only a number tells which row it is.
        string Part(int at) => $"{row.Table.Columns[at].Name} = "
            + (row[at] is long or ulong && isShown(row.Table.Columns[at].Name)
                ? Convert.ToString(row[at], CultureInfo.InvariantCulture)
                : "?");
        return row.Table.Key.IsEmpty ? "(no key)" : $"({string.Join(", ", row.Table.Key.Select(Part))})";
    }

    /// <summary>Bytes and texts as they are, and anything else as its JSON.</summary>
    public static ReadOnlySpan<byte> Plain(Cell cell, ChangeColumn column) =>
        cell.Kind is CellKind.Text or CellKind.Bytes ? cell.Span : OutputBuffer.Once(json => Write(json, cell, column));

    /// <summary>The lowest byte first.</summary>
    public static byte[] BytesOfBits(long bits, int count)
    {
        Span<byte> bytes = stackalloc byte[sizeof(long)];
        BinaryPrimitives.WriteInt64LittleEndian(bytes, bits);
        return bytes[..((count + 7) / 8)].ToArray();
    }

    private static void Write(OutputBuffer json, in Cell cell, ChangeColumn column)
    {
        switch (cell.Kind)
        {
            case CellKind.Null:
                json.Write("null"u8);
                break;
            case CellKind.Integer:
                json.WriteNumber(cell.Number);
                break;
            case CellKind.Text:
                json.WriteString(cell.Span);
                break;
            case CellKind.Date:
                json.WriteNumber((cell.Number - DateTime.UnixEpoch.Ticks) / TimeSpan.TicksPerDay);
                break;
            case CellKind.Time:
                json.WriteNumber(cell.Number / TimeSpan.TicksPerMicrosecond);
                break;
            case CellKind.DateTime:
                long ticks = cell.Number - DateTime.UnixEpoch.Ticks;
                json.WriteNumber(
                    column.Digits > 3 ? ticks / TimeSpan.TicksPerMicrosecond : ticks / TimeSpan.TicksPerMillisecond);
                break;
            default:
                WriteRare(json, cell, column);
                break;
        }
    }

    private static void WriteRare(OutputBuffer json, Cell cell, ChangeColumn column)
    {
        switch (cell.Kind)
        {
            case CellKind.Unsigned when column is { Kind: ColumnKind.Bits, Digits: 1 }:
                json.Write(cell.Number is 0 ? "false"u8 : "true"u8);
                break;
            case CellKind.Unsigned when column.Kind is ColumnKind.Bits:
                json.WriteBase64(BytesOfBits(cell.Number, column.Digits));
                break;
            case CellKind.Unsigned:
                json.WriteFormatted((ulong)cell.Number);
                break;
            case CellKind.Float or CellKind.Double when !double.IsFinite(cell.Double):
                throw new FormatException("JSON has no NaN and no infinity.");
            case CellKind.Float:
                json.WriteFormatted(cell.Single);
                break;
            case CellKind.Double:
                json.WriteFormatted(cell.Double);
                break;
            case CellKind.Bytes when cell.Length >= SridBytes && column.Kind is ColumnKind.Geometry or ColumnKind.Point:
                WriteGeometry(json, cell.Span, column.Kind is ColumnKind.Point);
                break;
            case CellKind.Bytes:
                json.WriteBase64(cell.Span);
                break;
            case CellKind.Timestamp:
                json.Write('"');
                json.WriteFormatted(new DateTime(cell.Number, DateTimeKind.Utc), TimestampForms[column.Digits]);
                json.Write('"');
                break;
            default:
                Write(json, cell.InCalendar(column.Kind), column);
                break;
        }
    }

    /// <summary>An empty point has NaN, which JSON lacks. The WKB beside it is exact.</summary>
    private static void WriteCoordinate(OutputBuffer json, ReadOnlySpan<byte> name, ReadOnlySpan<byte> stored)
    {
        double value = BinaryPrimitives.ReadDoubleLittleEndian(stored);
        json.Write(name);
        if (double.IsFinite(value))
        {
            json.WriteFormatted(value);
        }
        else
        {
            json.Write("null"u8);
        }

        json.Write(',');
    }

    private static void WriteGeometry(OutputBuffer json, ReadOnlySpan<byte> stored, bool isPoint)
    {
        json.Write('{');
        if (isPoint && stored.Length is PointBytes)
        {
            WriteCoordinate(json, "\"x\":"u8, stored[^16..]);
            WriteCoordinate(json, "\"y\":"u8, stored[^8..]);
        }

        json.Write("\"wkb\":"u8);
        json.WriteBase64(stored[SridBytes..]);
        json.Write(",\"srid\":"u8);
        if (BinaryPrimitives.ReadUInt32LittleEndian(stored) is > 0 and var srid)
        {
            json.WriteNumber(srid);
        }
        else
        {
            json.Write("null"u8);
        }

        json.Write('}');
    }
}
