using System.Globalization;
using System.Text;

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

    /// <summary>Reads what SELECT has sent for <see cref="ShapeColumn.Expression"/>.</summary>
    /// <exception cref="FormatException">It is something else.</exception>
    public static object? Parse(ReadOnlySpan<byte> text, ColumnKind kind, bool isNullable) => kind switch
    {
        ColumnKind.Integer when text is [(byte)'-', ..] => long.Parse(text, CultureInfo.InvariantCulture),
        ColumnKind.Integer => Integer(ulong.Parse(text, CultureInfo.InvariantCulture)),
        ColumnKind.Text or ColumnKind.Decimal => Encoding.UTF8.GetString(text),
        ColumnKind.Bits => ulong.Parse(text, CultureInfo.InvariantCulture),
        ColumnKind.Float => (float)double.Parse(text, CultureInfo.InvariantCulture),
        ColumnKind.Double => double.Parse(text, CultureInfo.InvariantCulture),
        ColumnKind.Time => Time(Encoding.ASCII.GetString(text)),
        ColumnKind.Date or ColumnKind.DateTime or ColumnKind.Timestamp => Moment(
            DateTime.TryParseExact(
                Encoding.ASCII.GetString(text), MomentForms, CultureInfo.InvariantCulture, DateTimeStyles.None,
                out DateTime moment) ? moment : null,
            kind,
            isNullable),
        _ => text.ToArray(),
    };

    private static TimeSpan Time(string text)
    {
        decimal seconds = text.TrimStart('-').Split(':')
            .Aggregate(0m, (sum, part) => (sum * 60) + decimal.Parse(part, CultureInfo.InvariantCulture));
        return new TimeSpan((long)(seconds * TimeSpan.TicksPerSecond) * (text is ['-', ..] ? -1 : 1));
    }
}
