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

    public static void WriteKey(Utf8JsonWriter json, ChangeRow row)
    {
        json.WriteStartObject();
        foreach (int at in row.Table.Key)
        {
            json.WritePropertyName(row.Table.JsonNames[at]);
            Write(json, row[at], row.Table.Columns[at]);
        }

        json.WriteEndObject();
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
                json.WriteStringValue(text);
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
                json.WriteBase64StringValue(bytes);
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

    private static void WriteGeometry(Utf8JsonWriter json, ReadOnlySpan<byte> stored, bool isPoint)
    {
        json.WriteStartObject();
        if (isPoint && stored.Length is PointBytes)
        {
            json.WriteNumber("x"u8, BinaryPrimitives.ReadDoubleLittleEndian(stored[^16..]));
            json.WriteNumber("y"u8, BinaryPrimitives.ReadDoubleLittleEndian(stored[^8..]));
        }

        json.WriteBase64String("wkb"u8, stored[SridBytes..]);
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
