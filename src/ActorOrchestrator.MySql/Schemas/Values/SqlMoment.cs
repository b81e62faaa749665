using System.Globalization;

namespace ActorOrchestrator.MySql.Schemas.Values;

/// <summary>A date and a time of day as MySQL has them: 2020-00-00 is one, and 0000-00-00 as well.</summary>
/// <param name="Year">0 to 9999.</param>
/// <param name="Month">0 for none.</param>
/// <param name="Day">0 for none.</param>
/// <param name="Ticks">Of the day.</param>
internal readonly record struct SqlMoment(int Year, int Month, int Day, long Ticks)
{
    private const int Parts = 6;

    /// <summary>In the place of seconds that are not there.</summary>
    private const int None = -1;

    /// <summary>Whether .NET has no such date, and nothing can be added to it.</summary>
    private bool IsPartial => Year is 0 || Month is 0 || Day is 0;

    /// <summary>Reads 2024-01-02 03:04:05.6, parts of it, other signs between them, 20240102030405, and both with two
    /// digits for the year. What names a zone becomes UTC, since columns have none.</summary>
    /// <returns>Null for what is none.</returns>
    public static SqlMoment? Read(string text)
    {
        ReadOnlySpan<char> rest = text.AsSpan().Trim(' ');
        Span<int> parts = [0, 0, 0, 0, 0, None];
        int yearDigits = rest.IndexOfAnyExceptInRange('0', '9') is >= 0 and var end ? end : rest.Length;
        bool isRead = yearDigits > 4
            ? TryPacked(ref rest, yearDigits, parts, out yearDigits)
            : TryParts(ref rest, parts);
        if (!isRead || yearDigits is not (2 or 4))
        {
            return null;
        }

        long fraction = TakeFraction(ref rest);
        if (parts[5] is None)
        {
            // A number with decimals can be a date, but only seconds have a fraction.
            (parts[5], isRead) = (0, fraction is 0);
        }

        int year = yearDigits is 4 ? parts[0] : parts[0] + (parts[0] < 70 ? 2000 : 1900);
        long ticks = (parts[3] * 60L + parts[4]) * TimeSpan.TicksPerMinute + parts[5] * TimeSpan.TicksPerSecond;
        var moment = new SqlMoment(year, parts[1], parts[2], ticks + fraction);
        return !isRead || parts[3] > 23 || parts[4] > 59 || parts[5] > 59 || !moment.IsDate() ? null
            : rest.IsEmpty ? moment
            : TryZone(rest, out TimeSpan zone) ? moment.Add(-zone.Ticks)
            : null;
    }

    /// <summary>Rounded to so many digits of a second; null if that is behind the year 9999.</summary>
    public SqlMoment? Round(int decimals) => Add(Rounded(Ticks, decimals) - Ticks);

    public static long Rounded(long ticks, int decimals)
    {
        long unit = TimeSpan.TicksPerSecond;
        for (int i = 0; i < decimals; i++)
        {
            unit /= 10;
        }

        return (ticks + unit / 2) / unit * unit;
    }

    private static bool TryPacked(ref ReadOnlySpan<char> rest, int length, scoped Span<int> parts, out int yearDigits)
    {
        yearDigits = length is 8 or 14 ? 4 : 2;
        if (length is not (6 or 8 or 10 or 12 or 14))
        {
            return false;
        }

        int at = 0;
        for (int i = 0; at < length; i++)
        {
            int digits = i is 0 ? yearDigits : 2;
            parts[i] = int.Parse(rest.Slice(at, digits), CultureInfo.InvariantCulture);
            at += digits;
        }

        rest = rest[length..];
        return true;
    }

    private static bool TryParts(ref ReadOnlySpan<char> rest, scoped Span<int> parts)
    {
        for (int i = 0; i < Parts; i++)
        {
            int digits = 0;
            while (digits < rest.Length && digits < (i is 0 ? 4 : 2) && char.IsAsciiDigit(rest[digits]))
            {
                digits++;
            }

            if (digits is 0)
            {
                return false;
            }

            parts[i] = int.Parse(rest[..digits], CultureInfo.InvariantCulture);
            rest = rest[digits..];
            int apart = i is Parts - 1 ? 0 : Apart(rest, i);
            if (apart is 0)
            {
                // A date alone is complete, and so is one with hours, or with hours and minutes.
                return i >= 2;
            }

            rest = rest[apart..];
        }

        return true;
    }

    /// <summary>How many characters are between a part and the next one.</summary>
    private static int Apart(ReadOnlySpan<char> rest, int part)
    {
        int length = 0;
        while (length < rest.Length && (part switch
        {
            < 2 => rest[length] is not ':' && char.IsAscii(rest[length]) && !char.IsLetterOrDigit(rest[length])
                && rest[length] is not ' ',
            2 => rest[length] is ' ' or 'T',
            _ => rest[length] is ':',
        }))
        {
            length++;
        }

        return length;
    }

    private static long TakeFraction(ref ReadOnlySpan<char> rest)
    {
        if (rest is not ['.', ..])
        {
            return 0;
        }

        int end = rest[1..].IndexOfAnyExceptInRange('0', '9') is >= 0 and var other ? other + 1 : rest.Length;
        long ticks = 0;
        for (int i = 1, unit = (int)TimeSpan.TicksPerSecond / 10; i < end && unit > 0; i++, unit /= 10)
        {
            ticks += (rest[i] - '0') * unit;
        }

        rest = rest[end..];
        return ticks;
    }

    private static bool TryZone(ReadOnlySpan<char> text, out TimeSpan zone)
    {
        zone = default;
        bool isRead = text is "Z"
            || (text is ['+' or '-', ..]
                && TimeSpan.TryParseExact(text[1..], @"hh\:mm", CultureInfo.InvariantCulture, out zone));
        zone = text[0] is '-' ? -zone : zone;
        return isRead;
    }

    private bool IsDate() => Month <= 12 && (Year + Month + Day > 0 || Ticks is 0)
        && Day <= (Month is 0 ? 31 : DateTime.DaysInMonth(Year is 0 ? 4 : Year, Month));

    private SqlMoment? Add(long ticks)
    {
        if (ticks is 0)
        {
            return this;
        }

        if (IsPartial)
        {
            long sum = Ticks + ticks;
            return sum is >= 0 and < TimeSpan.TicksPerDay ? this with { Ticks = sum } : null;
        }

        long all = new DateTime(Year, Month, Day).Ticks + Ticks + ticks;
        if (all < 0 || all > DateTime.MaxValue.Ticks)
        {
            return null;
        }

        var moment = new DateTime(all);
        return new SqlMoment(moment.Year, moment.Month, moment.Day, moment.TimeOfDay.Ticks);
    }
}
