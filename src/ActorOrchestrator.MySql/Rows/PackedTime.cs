using System.Globalization;

namespace ActorOrchestrator.MySql.Rows;

/// <summary>MySQL's date and time in 64 bits, which also holds dates that the calendar lacks: year * 13 + month, day
/// (5 bits), hour (5), minute (6), second (6), microsecond (24). A negative time is the negated number.</summary>
internal static class PackedTime
{
    private const long TimeOfDay = (1L << 41) - 1;

    public static long Date(long year, long month, long day) => ((((year * 13) + month) << 5) + day) << 41;

    public static long Time(long hour, long minute, long second) => ((hour << 12) + (minute << 6) + second) << 24;

    public static string Format(long packed, ValueKind kind, int digits)
    {
        Span<char> text = stackalloc char[48];
        int length = 0;
        if (kind != ValueKind.Time)
        {
            (int year, int month, int day) = DayOf(packed);
            text.TryWrite(CultureInfo.InvariantCulture, $"{year:d4}-{month:d2}-{day:d2} ", out length);
            if (kind == ValueKind.Date)
            {
                return new(text[..(length - 1)]);
            }

            packed &= TimeOfDay;
        }
        else if (packed < 0)
        {
            text[length++] = '-';
            packed = -packed;
        }

        text[length..].TryWrite(
            CultureInfo.InvariantCulture,
            $"{packed >> 36:d2}:{(packed >> 30) & 63:d2}:{(packed >> 24) & 63:d2}.{packed & 0xffffff:d6}",
            out int more);
        return new(text[..(length + more - (digits == 0 ? 7 : 6 - digits))]);
    }

    public static DateTime? ToDate(long packed, ValueKind kind)
    {
        (int year, int month, int day) = DayOf(packed);
        DateTimeKind zone = kind == ValueKind.Timestamp ? DateTimeKind.Utc : DateTimeKind.Unspecified;
        return year is < 1 or > 9999 || month < 1 || day < 1 || day > DateTime.DaysInMonth(year, month)
            ? null
            : new DateTime(year, month, day, 0, 0, 0, zone) + ToSpan(packed & TimeOfDay);
    }

    public static TimeSpan ToSpan(long packed) => packed < 0
        ? -ToSpan(-packed)
        : TimeSpan.FromHours((int)(packed >> 36), (packed >> 30) & 63, (packed >> 24) & 63, 0, packed & 0xffffff);

    private static (int Year, int Month, int Day) DayOf(long packed) =>
        ((int)(packed >> 46) / 13, (int)(packed >> 46) % 13, (int)(packed >> 41) & 31);
}
