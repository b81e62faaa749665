using System.Buffers;
using System.Globalization;
using ActorOrchestrator.Configuration;

namespace ActorOrchestrator.Cli.Grammar;

/// <summary>Durations as people and etcd write them. Pure.</summary>
internal static class Durations
{
    private static readonly SearchValues<char> Digits = SearchValues.Create("0123456789.");

    /// <summary>Reads one.</summary>
    /// <param name="text">Such as <c>500ms</c>, <c>5s</c>, <c>1.5m</c>, <c>2h30m</c>: it needs units.</param>
    /// <exception cref="FormatException">It is none; the message says what is allowed.</exception>
    public static TimeSpan Parse(string text)
    {
        decimal ticks = 0;
        const decimal Most = long.MaxValue / 2;
        ReadOnlySpan<char> rest = text;
        do
        {
            int digits = rest.IndexOfAnyExcept(Digits);
            ReadOnlySpan<char> number = digits < 0 ? rest : rest[..digits];
            rest = rest[number.Length..];
            int end = rest.IndexOfAny(Digits);
            long unit = TimeUnits.TicksOf((end < 0 ? rest : rest[..end]).ToString());
            bool isNumber = decimal.TryParse(
                number, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out decimal count);
            if (!isNumber || unit == 0 || count > (Most - ticks) / unit)
            {
                throw new FormatException($"'{text}' is not a duration. Use a number with ms, s, m or h, such as 5s.");
            }

            ticks += count * unit;
            rest = end < 0 ? [] : rest[end..];
        }
        while (!rest.IsEmpty);

        return TimeSpan.FromTicks((long)ticks);
    }

    /// <summary>Reads whole seconds, which etcdctl takes without a unit.</summary>
    /// <exception cref="FormatException">It is none.</exception>
    public static long ParseSeconds(string text) =>
        long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out long seconds)
            ? seconds
            : (long)Math.Ceiling(Parse(text).TotalSeconds);
}
