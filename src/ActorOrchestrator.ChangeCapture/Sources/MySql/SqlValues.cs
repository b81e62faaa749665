using System.Buffers;
using System.Globalization;
using System.Text;
using System.Text.Unicode;
using ActorOrchestrator.ChangeCapture.Changes;
using ActorOrchestrator.MySql.Rows;

namespace ActorOrchestrator.ChangeCapture.Sources.MySql;

/// <summary>The values of a snapshot, and what they share with those of the log.</summary>
internal static class SqlValues
{
    private static readonly string[] MomentForms = ["yyyy-MM-dd HH:mm:ss.FFFFFF", "yyyy-MM-dd"];
    private static readonly CharacterSet Utf8mb3 = CharacterSet.FromName("utf8mb3")!;
    private static readonly CharacterSet Latin1 = CharacterSet.FromName("latin1")!;
    private static readonly CharacterSet UsAscii = CharacterSet.FromName("ascii")!;

    public static Cell InvalidDate(ReadOnlyMemory<byte> text, bool isNullable) =>
        Cell.Of(isNullable ? CellKind.InvalidDate : CellKind.RequiredInvalidDate, text);

    /// <summary>It keeps bytes that are UTF-8 already.</summary>
    /// <exception cref="FormatException">No text has these bytes.</exception>
    public static Cell Text(ReadOnlyMemory<byte> bytes, CharacterSet set)
    {
        bool isUtf8 = set == CharacterSet.Utf8 || set == Utf8mb3;
        if (isUtf8 ? Utf8.IsValid(bytes.Span) : (set == Latin1 || set == UsAscii) && Ascii.IsValid(bytes.Span))
        {
            return Cell.Of(CellKind.Text, bytes);
        }

        return Cell.Of(set.TryDecode(bytes.Span, out string? text)
            ? text
            : (isUtf8 ? WithSurrogates(bytes.Span) : null) ?? throw new FormatException(
                set.IsSupported ? $"Its bytes are not valid {set}." : $"The character set {set} is not supported."));
    }

    /// <summary>Reads what SELECT has sent for <see cref="ShapeColumn.Expression"/>, or a default.</summary>
    /// <exception cref="FormatException">It is something else.</exception>
    public static Cell Parse(ReadOnlyMemory<byte> text, ColumnKind kind, CharacterSet set, bool hasNull) => kind switch
    {
        ColumnKind.Integer when text.Span is [(byte)'-', ..] =>
            Cell.Of(long.Parse(text.Span, CultureInfo.InvariantCulture)),
        ColumnKind.Integer => Cell.Unsigned(ulong.Parse(text.Span, CultureInfo.InvariantCulture)),
        ColumnKind.Text => Text(text, set),
        ColumnKind.Decimal => Cell.Of(CellKind.Text, text),
        ColumnKind.Bits => Cell.Of(CellKind.Unsigned, (long)ulong.Parse(text.Span, CultureInfo.InvariantCulture)),
        ColumnKind.Float => Cell.Of((float)double.Parse(text.Span, CultureInfo.InvariantCulture)),
        ColumnKind.Double => Cell.Of(double.Parse(text.Span, CultureInfo.InvariantCulture)),
        ColumnKind.Time => Cell.Of(CellKind.Time, Time(Encoding.ASCII.GetString(text.Span)).Ticks),
        ColumnKind.Date or ColumnKind.DateTime or ColumnKind.Timestamp => DateTime.TryParseExact(
            Encoding.ASCII.GetString(text.Span), MomentForms, CultureInfo.InvariantCulture, DateTimeStyles.None,
            out DateTime moment) ? CellValues.Moment(kind, moment) : InvalidDate(text, hasNull),
        _ => Cell.Of(CellKind.Bytes, text),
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
                text.Append(rune);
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
