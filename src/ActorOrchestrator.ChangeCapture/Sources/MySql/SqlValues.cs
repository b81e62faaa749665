using System.Buffers;
using System.Globalization;
using System.Text;
using ActorOrchestrator.MySql.Rows;

namespace ActorOrchestrator.ChangeCapture.Sources.MySql;

/// <summary>The values of a snapshot, and what they share with those of the log.</summary>
internal static class SqlValues
{
    private static readonly string[] MomentForms = ["yyyy-MM-dd HH:mm:ss.FFFFFF", "yyyy-MM-dd"];

    public static object Integer(ulong number) => number <= long.MaxValue ? (object)(long)number : number;

    /// <summary>As in Debezium, a date that the calendar lacks is null, or 1970 where null is not allowed.</summary>
    public static object? Moment(DateTime? moment, ColumnKind kind, bool isNullable) =>
        (moment ?? (isNullable ? null : DateTime.UnixEpoch)) is not { } known ? null : kind switch
        {
            ColumnKind.Date => DateOnly.FromDateTime(known),
            ColumnKind.Timestamp => new DateTimeOffset(known.Ticks, TimeSpan.Zero),
            _ => (object)DateTime.SpecifyKind(known, DateTimeKind.Unspecified),
        };

    /// <exception cref="FormatException">No text has these bytes.</exception>
    public static string Text(ReadOnlySpan<byte> bytes, CharacterSet set)
    {
        if (set.TryDecode(bytes, out string? text))
        {
            return text;
        }

        return (set.Name is "utf8mb3" or "utf8mb4" ? WithSurrogates(bytes) : null) ?? throw new FormatException(
            set.IsSupported ? $"Its bytes are not valid {set}." : $"The character set {set} is not supported.");
    }

    /// <summary>Reads what SELECT has sent for <see cref="ShapeColumn.Expression"/>.</summary>
    /// <exception cref="FormatException">It is something else.</exception>
    public static object? Parse(ReadOnlySpan<byte> text, ShapeColumn column) => column.Column.Kind switch
    {
        ColumnKind.Integer when text is [(byte)'-', ..] => long.Parse(text, CultureInfo.InvariantCulture),
        ColumnKind.Integer => Integer(ulong.Parse(text, CultureInfo.InvariantCulture)),
        ColumnKind.Text => Text(text, column.CharacterSet),
        ColumnKind.Decimal => Encoding.UTF8.GetString(text),
        ColumnKind.Bits => ulong.Parse(text, CultureInfo.InvariantCulture),
        ColumnKind.Float => (float)double.Parse(text, CultureInfo.InvariantCulture),
        ColumnKind.Double => double.Parse(text, CultureInfo.InvariantCulture),
        ColumnKind.Time => Time(Encoding.ASCII.GetString(text)),
        ColumnKind.Date or ColumnKind.DateTime or ColumnKind.Timestamp => Moment(
            DateTime.TryParseExact(
                Encoding.ASCII.GetString(text), MomentForms, CultureInfo.InvariantCulture, DateTimeStyles.None,
                out DateTime moment) ? moment : null,
            column.Column.Kind,
            column.IsNullable),
        _ => text.ToArray(),
    };

    /// <summary>MariaDB stores an emoji as the two halves of UTF-16 if a client sends it so (CESU-8).</summary>
    /// <returns>Null if anything else is wrong, such as one half alone.</returns>
    private static string? WithSurrogates(ReadOnlySpan<byte> bytes)
    {
        var text = new StringBuilder(bytes.Length);
        for (int length; !bytes.IsEmpty; bytes = bytes[length..])
        {
            if (bytes is [0xed, >= 0xa0 and < 0xb0, >= 0x80 and < 0xc0, ..]
                && bytes[3..] is [0xed, >= 0xb0 and < 0xc0, >= 0x80 and < 0xc0, ..])
            {
                text.Append(Half(bytes)).Append(Half(bytes[3..]));
                length = 6;
            }
            else if (Rune.DecodeFromUtf8(bytes, out Rune rune, out length) is OperationStatus.Done)
            {
                text.Append(rune.ToString());
            }
            else
            {
                return null;
            }
        }

        return text.ToString();

        static char Half(ReadOnlySpan<byte> three) => (char)(0xd000 | ((three[1] & 0x3f) << 6) | (three[2] & 0x3f));
    }

    private static TimeSpan Time(string text)
    {
        decimal seconds = text.TrimStart('-').Split(':')
            .Aggregate(0m, (sum, part) => (sum * 60) + decimal.Parse(part, CultureInfo.InvariantCulture));
        return new TimeSpan((long)(seconds * TimeSpan.TicksPerSecond) * (text is ['-', ..] ? -1 : 1));
    }
}
