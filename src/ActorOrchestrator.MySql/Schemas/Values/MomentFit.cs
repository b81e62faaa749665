using System.Globalization;

namespace ActorOrchestrator.MySql.Schemas.Values;

/// <summary>Makes values dates and times. Null is what does not fit.</summary>
internal static class MomentFit
{
    private const int MostHours = 838;
    private const string Date = "yyyy-MM-dd";

    /// <summary>What columns with so many digits of a second show.</summary>
    private static readonly ImmutableArray<string> Forms =
        [.. Enumerable.Range(0, 7).Select(decimals =>
            $"{Date} HH:mm:ss{(decimals > 0 ? "." : "")}{new string('f', decimals)}")];

    /// <summary>A date, with the time of day unless the type is DATE.</summary>
    public static string? Moment(string json, ColumnType type)
    {
        string form = type.Name is "DATE" ? Date : Forms[type.Decimals];

        // .NET accepts the hour 24, and MySQL does not.
        if (json.Length == form.Length + 2 && !json.Contains(" 24:", StringComparison.Ordinal)
            && DateTime.TryParseExact(
                json.AsSpan(1, form.Length), form, CultureInfo.InvariantCulture, DateTimeStyles.None, out _))
        {
            // Almost all are right as they are.
            return json;
        }

        string? text = json is "0" ? "0000-00-00" : ValueFit.Text(json);
        if (text is null || SqlMoment.Read(text)?.Round(type.Decimals) is not { } moment)
        {
            return null;
        }

        string date = string.Create(
            CultureInfo.InvariantCulture, $"{moment.Year:D4}-{moment.Month:D2}-{moment.Day:D2}");
        return JsonText.Of(type.Name is "DATE" ? date : $"{date} {Clock(moment.Ticks, type.Decimals)}");
    }

    /// <summary>A time of day, or a length: up to 838 hours, and below zero as well.</summary>
    public static string? Time(string json, int decimals)
    {
        string text = ValueFit.Text(json)?.Trim(' ') ?? "x";
        bool isNegative = text is ['-', ..];
        string plain = isNegative ? text[1..] : text;
        long? ticks = IsMoment(plain) ? SqlMoment.Read(plain)?.Ticks : Length(plain);
        if (ticks is null)
        {
            return null;
        }

        long rounded = SqlMoment.Rounded(ticks.Value, decimals);
        return JsonText.Of($"{(isNegative && rounded > 0 ? "-" : "")}{Clock(rounded, decimals)}");
    }

    /// <summary>Whether a date stands before the time: as such, or since there are more digits than a time has.
    /// </summary>
    private static bool IsMoment(string text) => text.Contains('-', StringComparison.Ordinal)
        || text.Contains('/', StringComparison.Ordinal)
        || text.AsSpan().IndexOfAnyExceptInRange('0', '9') is var end && (end < 0 ? text.Length : end) > 10;

    /// <summary>Reads 10:11:12.5, 10:11, 1 10:11 with days before it, and 101112.</summary>
    private static long? Length(string text)
    {
        int dayEnd = text.IndexOf(' ', StringComparison.Ordinal);
        string[] parts = text[(dayEnd + 1)..].Split(':');
        int point = parts[^1].IndexOf('.', StringComparison.Ordinal);
        string fraction = point < 0 ? "" : parts[^1][(point + 1)..];
        parts[^1] = point < 0 ? parts[^1] : parts[^1][..point];
        if (dayEnd < 0 && parts is [var packed])
        {
            // Without any sign between them the last digits are seconds.
            packed = packed.PadLeft(6, '0');
            parts = [packed[..^4], packed[^4..^2], packed[^2..]];
        }

        Span<int> numbers = stackalloc int[3];
        int days = 0;
        if (parts.Length > 3 || (fraction is not "" && (parts.Length < 3 || fraction.Any(x => !char.IsAsciiDigit(x))))
            || (dayEnd >= 0 && !TryRead(text[..dayEnd], out days)))
        {
            return null;
        }

        for (int i = 0; i < parts.Length; i++)
        {
            if (!TryRead(parts[i], out numbers[i]))
            {
                return null;
            }
        }

        long hours = (days * 24L) + numbers[0];
        long seconds = (hours * 60 + numbers[1]) * 60 + numbers[2];
        long ticks = seconds * TimeSpan.TicksPerSecond
            + long.Parse($"0{fraction}".PadRight(8, '0')[..8], CultureInfo.InvariantCulture);
        return numbers[1] > 59 || numbers[2] > 59 || ticks > new TimeSpan(MostHours, 59, 59).Ticks ? null : ticks;
    }

    private static bool TryRead(string digits, out int number) =>
        int.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out number);

    private static string Clock(long ticks, int decimals)
    {
        var time = new TimeSpan(ticks);
        string fraction = decimals > 0
            ? time.ToString($@"\.{new string('f', decimals)}", CultureInfo.InvariantCulture)
            : "";
        return string.Create(CultureInfo.InvariantCulture, $@"{(long)time.TotalHours:D2}:{time:mm\:ss}{fraction}");
    }
}
