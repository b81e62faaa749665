using System.Globalization;
using System.Text.Json.Nodes;

namespace ActorOrchestrator.Cli.Output;

/// <summary>How one value is written: for people, for tools, as JSON.</summary>
internal static class Values
{
    /// <summary>Grouped numbers, relative times; a dash for nothing, which is not the same as an empty
    /// text.</summary>
    public static string ForPeople(object? value, DateTimeOffset now) => value switch
    {
        null => "-",
        "" => "\"\"",
        StateWord state => state.ForPeople,
        EscapedText escaped => UserText.Escape(JsonText.Unescaped(escaped.Text)),
        string text => UserText.Escape(text, isValue: true),
        ImmutableArray<string> names => names.IsEmpty ? "-" : UserText.Escape(string.Join(", ", names), isValue: true),
        bool yes => yes ? "yes" : "no",
        TimeSpan duration => Seconds(duration).ToString("#,0.###", CultureInfo.InvariantCulture),
        DateTimeOffset at => Relative(now - at),
        IFormattable number => number.ToString("#,0.###", CultureInfo.InvariantCulture),
        _ => throw Unknown(value),
    };

    /// <summary>Whole, in one line, without anything that a tool would have to take out again.</summary>
    public static string Plain(object? value) => value switch
    {
        null => "",
        StateWord state => state.ForPrograms,
        EscapedText escaped => UserText.Escape(escaped.Text),
        string text => UserText.Escape(text, isValue: true),
        ImmutableArray<string> names => UserText.Escape(string.Join(',', names), isValue: true),
        bool yes => yes ? "true" : "false",
        TimeSpan duration => Seconds(duration).ToString(CultureInfo.InvariantCulture),
        DateTimeOffset at => Utc(at),
        IFormattable number => number.ToString(null, CultureInfo.InvariantCulture),
        _ => throw Unknown(value),
    };

    /// <summary>Durations are seconds, times are UTC.</summary>
    public static JsonNode? Json(object? value) => value switch
    {
        null => null,
        string text => text,
        EscapedText escaped => escaped.Text,
        StateWord state => state.ForPrograms,
        ImmutableArray<string> names => new JsonArray([.. names.Select(name => (JsonNode)name)]),
        bool yes => yes,
        int number => number,
        long number => number,
        ulong number => number,
        double number => number,
        TimeSpan duration => Seconds(duration),
        DateTimeOffset at => Utc(at),
        _ => throw Unknown(value),
    };

    /// <summary>What is one of several, as in JSON: <c>notDue</c>.</summary>
    public static string Word(Enum value) => System.Text.Json.JsonNamingPolicy.CamelCase.ConvertName($"{value}");

    /// <summary>Nothing instead of an empty text, where that means that there is none.</summary>
    public static string? Some(string text) => text is "" ? null : text;

    /// <summary>Whether it stands on the right of its column.</summary>
    public static bool IsNumber(object? value) => value is int or long or ulong or double or TimeSpan;

    private static double Seconds(TimeSpan duration) => Math.Round(duration.TotalSeconds, 6);

    private static string Utc(DateTimeOffset at) =>
        at.UtcDateTime.ToString("yyyy-MM-dd'T'HH:mm:ss.fff'Z'", CultureInfo.InvariantCulture);

    private static string Relative(TimeSpan ago)
    {
        TimeSpan span = ago.Duration();
        (double number, string unit) = span switch
        {
            { TotalSeconds: < 60 } => (span.TotalSeconds, "s"),
            { TotalMinutes: < 60 } => (span.TotalMinutes, "min"),
            { TotalHours: < 48 } => (span.TotalHours, "h"),
            _ => (span.TotalDays, "days"),
        };
        string text = string.Create(CultureInfo.InvariantCulture, $"{Math.Floor(number)} {unit}");
        return ago < TimeSpan.Zero ? $"in {text}" : $"{text} ago";
    }

    private static ArgumentException Unknown(object value) =>
        new($"A report cannot contain a {value.GetType()}.", nameof(value));
}
