using System.Buffers;
using System.Buffers.Binary;
using System.Globalization;
using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;

namespace ActorOrchestrator.ChangeCapture.Messages;

/// <summary>Writes values as Debezium does with <c>decimal.handling.mode=string</c>. Pure.</summary>
internal static class ValueJson
{
    private const int SridBytes = 4;
    private const int PointBytes = 25;
    private const int KeyCharsShown = 100;

    /// <summary>The writer refuses a value of more than about 125 MB in one piece.</summary>
    private const int SegmentLength = 1 << 20;

    private static readonly ImmutableArray<string> TimestampForms =
    [
        .. Enumerable.Range(0, 7)
            .Select(digits => $"yyyy-MM-dd'T'HH:mm:ss{(digits > 0 ? "." : "")}{new string('f', digits)}'Z'"),
    ];

    /// <summary>Messages are not HTML, so only what JSON requires is escaped, and control characters.</summary>
    public static JsonWriterOptions Options { get; } =
        new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping, SkipValidation = true };

    public static void WriteRow(Utf8JsonWriter json, ChangeRow? row)
    {
        if (row is null)
        {
            json.WriteNullValue();
            return;
        }

        json.WriteStartObject();
        for (int at = 0; at < row.Table.Columns.Length; at++)
        {
            json.WritePropertyName(row.Table.JsonNames[at]);
            Write(json, row[at], row.Table.Columns[at]);
        }

        json.WriteEndObject();
    }

    public static void WriteKey(Utf8JsonWriter json, ChangeRow row) => WriteColumns(json, row, row.Table.Key);

    public static void WriteColumns(Utf8JsonWriter json, ChangeRow row, ImmutableArray<int> columns)
    {
        json.WriteStartObject();
        foreach (int at in columns)
        {
            json.WritePropertyName(row.Table.JsonNames[at]);
            Write(json, row[at], row.Table.Columns[at]);
        }

        json.WriteEndObject();
    }

    /// <summary>The key of a row for an error, such as <c>(id = 7)</c>.</summary>
    /// <param name="row">The row.</param>
    /// <param name="isShown">Whether the value of a column may be told.</param>
    public static string KeyText(ChangeRow row, Func<string, bool> isShown)
    {
        string Part(int at) => $"{row.Table.Columns[at].Name} = " + row[at] switch
        {
            var value when value is null || !isShown(row.Table.Columns[at].Name) => "?",
            byte[] bytes => $"0x{Convert.ToHexString(bytes.AsSpan(0, Math.Min(bytes.Length, KeyCharsShown)))}",
            var value => string.Concat(
                Convert.ToString(value, CultureInfo.InvariantCulture)!.EnumerateRunes().Take(KeyCharsShown)),
        };
        return row.Table.Key.IsEmpty ? "(no key)" : $"({string.Join(", ", row.Table.Key.Select(Part))})";
    }

    public static void WriteText(Utf8JsonWriter json, ReadOnlySpan<char> text)
    {
        if (text.Length <= SegmentLength)
        {
            json.WriteStringValue(text);
            return;
        }

        for (; text.Length > SegmentLength; text = text[SegmentLength..])
        {
            json.WriteStringValueSegment(text[..SegmentLength], isFinalSegment: false);
        }

        json.WriteStringValueSegment(text, isFinalSegment: true);
    }

    public static void WriteBase64(Utf8JsonWriter json, ReadOnlySpan<byte> bytes)
    {
        if (bytes.Length <= SegmentLength)
        {
            json.WriteBase64StringValue(bytes);
            return;
        }

        for (; bytes.Length > SegmentLength; bytes = bytes[SegmentLength..])
        {
            json.WriteBase64StringSegment(bytes[..SegmentLength], isFinalSegment: false);
        }

        json.WriteBase64StringSegment(bytes, isFinalSegment: true);
    }

    /// <summary>Bytes as they are, a text in UTF-8, and anything else as its JSON.</summary>
    public static byte[] Plain(object value, ChangeColumn column) =>
        value as byte[] ?? (value is string text
            ? Encoding.UTF8.GetBytes(text)
            : Bytes(json => Write(json, value, column)));

    public static byte[] Bytes(Action<Utf8JsonWriter> write)
    {
        var buffer = new ArrayBufferWriter<byte>();
        using (var json = new Utf8JsonWriter(buffer, Options))
        {
            write(json);
        }

        return buffer.WrittenSpan.ToArray();
    }

    private static void Write(Utf8JsonWriter json, object? value, ChangeColumn column)
    {
        switch (value)
        {
            case null:
                json.WriteNullValue();
                break;
            case long number:
                json.WriteNumberValue(number);
                break;
            case string text:
                WriteText(json, text);
                break;
            case ulong bits when column.Kind is ColumnKind.Bits:
                WriteBits(json, bits, column.Digits);
                break;
            case ulong number:
                json.WriteNumberValue(number);
                break;
            case float number:
                json.WriteNumberValue(number);
                break;
            case double number:
                json.WriteNumberValue(number);
                break;
            case byte[] { Length: >= SridBytes } stored when column.Kind is ColumnKind.Geometry or ColumnKind.Point:
                WriteGeometry(json, stored, column.Kind is ColumnKind.Point);
                break;
            case byte[] bytes:
                WriteBase64(json, bytes);
                break;
            case DateTimeOffset moment:
                json.WriteStringValue(moment.ToString(TimestampForms[column.Digits], CultureInfo.InvariantCulture));
                break;
            default:
                json.WriteNumberValue(CountOf(value, column));
                break;
        }
    }

    /// <summary>Days, milliseconds or microseconds.</summary>
    private static long CountOf(object value, ChangeColumn column) => value switch
    {
        DateOnly day => day.DayNumber - DateOnly.FromDateTime(DateTime.UnixEpoch).DayNumber,
        TimeSpan time => time.Ticks / TimeSpan.TicksPerMicrosecond,
        DateTime moment => (moment - DateTime.UnixEpoch).Ticks
            / (column.Digits > 3 ? TimeSpan.TicksPerMicrosecond : TimeSpan.TicksPerMillisecond),
        _ => throw new ArgumentException($"A row cannot contain a {value.GetType()}.", nameof(value)),
    };

    private static void WriteBits(Utf8JsonWriter json, ulong bits, int count)
    {
        if (count is 1)
        {
            json.WriteBooleanValue(bits is not 0);
            return;
        }

        Span<byte> bytes = stackalloc byte[sizeof(ulong)];
        BinaryPrimitives.WriteUInt64LittleEndian(bytes, bits);
        json.WriteBase64StringValue(bytes[..((count + 7) / 8)]);
    }

    /// <summary>An empty point has NaN, which JSON lacks. The WKB beside it is exact.</summary>
    private static void WriteCoordinate(Utf8JsonWriter json, ReadOnlySpan<byte> name, ReadOnlySpan<byte> stored)
    {
        double value = BinaryPrimitives.ReadDoubleLittleEndian(stored);
        if (double.IsFinite(value))
        {
            json.WriteNumber(name, value);
        }
        else
        {
            json.WriteNull(name);
        }
    }

    private static void WriteGeometry(Utf8JsonWriter json, ReadOnlySpan<byte> stored, bool isPoint)
    {
        json.WriteStartObject();
        if (isPoint && stored.Length is PointBytes)
        {
            WriteCoordinate(json, "x"u8, stored[^16..]);
            WriteCoordinate(json, "y"u8, stored[^8..]);
        }

        json.WritePropertyName("wkb"u8);
        WriteBase64(json, stored[SridBytes..]);
        if (BinaryPrimitives.ReadUInt32LittleEndian(stored) is > 0 and var srid)
        {
            json.WriteNumber("srid"u8, srid);
        }
        else
        {
            json.WriteNull("srid"u8);
        }

        json.WriteEndObject();
    }
}
