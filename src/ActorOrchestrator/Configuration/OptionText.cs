using System.Globalization;

namespace ActorOrchestrator.Configuration;

/// <summary>Values of options as people write them, in files, variables and messages. Pure.</summary>
internal static class OptionText
{
    private const string Infinite = "infinite";

    private static readonly ImmutableArray<(string Name, long Bytes)> Sizes =
    [
        ("GiB", 1L << 30), ("MiB", 1L << 20), ("KiB", 1L << 10), ("B", 1), ("GB", 1_000_000_000), ("MB", 1_000_000),
        ("kB", 1_000),
    ];

    /// <summary>Reads a value.</summary>
    /// <param name="kind">What it is.</param>
    /// <param name="type">The type of the option, without its question mark.</param>
    /// <param name="text">What somebody wrote.</param>
    /// <param name="value">The value, if there is no fault.</param>
    /// <returns>What is wrong, and what to type; null if nothing is.</returns>
    public static string? Read(OptionKind kind, Type type, string text, out object value)
    {
        text = text.Trim();
        (object? read, string fault) = kind switch
        {
            OptionKind.Duration => ReadDuration(text),
            OptionKind.Size => ReadSize(text, type),
            OptionKind.Number => ReadNumber(text, type),
            OptionKind.Switch => (ReadSwitch(text), "is neither on nor off."),
            OptionKind.Choice => (ReadChoice(text, type), $"is not one of: {string.Join(", ", Choices(type))}."),
            OptionKind.Prefix when KeyPrefix.FaultOf(text) is null => (KeyPrefix.Of(text), ""),
            OptionKind.Prefix => (null, $"is not a prefix. Use \"/{text.Trim('/')}/\"."),
            _ => (text, ""),
        };
        value = read!;
        return read is null ? fault : null;
    }

    /// <summary>Writes a value so that it can be read again.</summary>
    public static string Write(object value) => value switch
    {
        TimeSpan span when span == Timeout.InfiniteTimeSpan => Infinite,
        TimeSpan { Ticks: 0 } => "0 s",
        TimeSpan span => WriteDuration(span),
        bool flag => flag ? "on" : "off",
        Enum choice => Kebab(choice.ToString()),
        IFormattable number => number.ToString(null, CultureInfo.InvariantCulture),
        _ => $"\"{value}\"",
    };

    public static string WriteSize(object value)
    {
        long bytes = Convert.ToInt64(value, CultureInfo.InvariantCulture);
        (string name, long unit) = Sizes.First(size => bytes >= size.Bytes || size.Bytes == 1);
        return string.Create(CultureInfo.InvariantCulture, $"{(decimal)bytes / unit:0.######} {name}");
    }

    /// <summary><c>SessionTtl</c> is <c>session-ttl</c>.</summary>
    public static string Kebab(string name) => string.Concat(name.Select((letter, i) =>
        char.IsUpper(letter) ? (i > 0 ? "-" : "") + char.ToLowerInvariant(letter) : letter.ToString()));

    private static string WriteDuration(TimeSpan span)
    {
        (string name, long unit) = TimeUnits.Largest(span);
        return string.Create(CultureInfo.InvariantCulture, $"{(decimal)span.Ticks / unit:0.####} {name}");
    }

    private static (object? Value, string Fault) ReadDuration(string text)
    {
        if (text.Equals(Infinite, StringComparison.OrdinalIgnoreCase))
        {
            return (Timeout.InfiniteTimeSpan, "");
        }

        if (SplitUnit(text) is not var (number, unit))
        {
            return (null, "is not a duration. Use a number and ms, s, m or h, such as 10s.");
        }

        long ticks = unit is "d" or "day" or "days" ? TimeSpan.TicksPerDay : TimeUnits.TicksOf(unit);
        decimal most = TimeSpan.MaxValue.Ticks;
        return ticks == 0
            ? (null, unit.Length == 0
                ? $"has no unit. Use {text}ms or {text}s."
                : $"has the unknown unit \"{unit}\". Use ms, s, m or h.")
            : number > most / ticks ? (null, "is too long.") : (new TimeSpan((long)(number * ticks)), "");
    }

    private static (object? Value, string Fault) ReadSize(string text, Type type)
    {
        if (SplitUnit(text) is not var (number, unit))
        {
            return (null, "is not a size. Use a number and B, KiB or MiB, such as 64MiB.");
        }

        long bytes = Sizes.FirstOrDefault(size => size.Name.Equals(unit, StringComparison.Ordinal)).Bytes;
        decimal most = type == typeof(int) ? int.MaxValue : long.MaxValue;
        return bytes == 0
            ? (null, unit.Length == 0
                ? $"has no unit. Use {text}B or {text}KiB."
                : $"has the unknown unit \"{unit}\". Use B, KiB or MiB.")
            : number > most / bytes ? (null, "is too large.")
            : (Convert.ChangeType(decimal.Floor(number * bytes), type, CultureInfo.InvariantCulture), "");
    }

    private static (object? Value, string Fault) ReadNumber(string text, Type type)
    {
        const NumberStyles Whole = NumberStyles.AllowLeadingSign;
        const NumberStyles Real = Whole | NumberStyles.AllowDecimalPoint;
        bool isReal = type == typeof(double);
        return decimal.TryParse(text, isReal ? Real : Whole, CultureInfo.InvariantCulture, out decimal number)
            && (isReal || (number >= int.MinValue && number <= int.MaxValue))
            ? (Convert.ChangeType(number, type, CultureInfo.InvariantCulture), "")
            : (null, isReal ? "is not a number." : "is not a whole number.");
    }

    // JSON's true is "True" in the configuration of a host.
    private static object? ReadSwitch(string text) => text.ToLowerInvariant() switch
    {
        "on" or "true" => true,
        "off" or "false" => false,
        _ => null,
    };

    private static object? ReadChoice(string text, Type type) => Enum.GetValues(type).Cast<object>()
        .FirstOrDefault(choice => Write(choice).Equals(text, StringComparison.OrdinalIgnoreCase));

    private static IEnumerable<string> Choices(Type type) => Enum.GetNames(type).Select(Kebab);

    private static (decimal Number, string Unit)? SplitUnit(string text)
    {
        int end = text.AsSpan().LastIndexOfAnyInRange('0', '9') + 1;
        return decimal.TryParse(
            text.AsSpan(0, end), NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out decimal number)
            ? (number, text[end..].Trim())
            : null;
    }
}
