using System.Globalization;
using System.Text.Encodings.Web;
using System.Text.Json;
using ActorOrchestrator.Configuration;
using Akka.Configuration;

namespace ActorOrchestrator.Cluster.Hosting;

/// <summary>Reads the keys of one section of HOCON, and collects all that is wrong with them.</summary>
internal sealed class HoconSection(Config config, string path, List<string> faults)
{
    private readonly List<string> _known = [];

    /// <summary>A section with the values that are not null.</summary>
    public static Config Write(string path, params IEnumerable<(string Key, object? Value)> values) =>
        ConfigurationFactory.ParseString(string.Concat(
            from pair in values
            where pair.Value is not null
            select $"{path}.{pair.Key} = {Literal(pair.Value!)}\n"));

    public string Text(string key)
    {
        _known.Add(key);
        if (config.GetValue(key) is { } value && !value.IsEmpty && !value.IsString())
        {
            faults.Add($"AO-CLU-0200  {path}.{key} is a list or a section. Use a single value.");
            return "";
        }

        return config.GetString(key, "") ?? "";
    }

    public string? TextOrNull(string key) => Text(key) is { Length: > 0 } text ? text : null;

    /// <summary>Without a slash at its end.</summary>
    public string Prefix(string key) => Text(key).TrimEnd('/') is { Length: > 0 } prefix
        ? prefix
        : Refuse(key, "a path such as \"/akka/lease\"", "/");

    public bool Flag(string key) => Text(key).ToUpperInvariant() switch
    {
        "ON" or "TRUE" or "YES" => true,
        "OFF" or "FALSE" or "NO" => false,
        _ => Refuse(key, "on or off", false),
    };

    public int Number(string key, int least, int most) =>
        int.TryParse(Text(key), NumberStyles.None, CultureInfo.InvariantCulture, out int number)
        && number >= least && number <= most
            ? number
            : Refuse(key, string.Create(CultureInfo.InvariantCulture, $"{least} to {most}"), least);

    public TimeSpan Duration(string key, string least, string most, bool inSeconds = false) =>
        Parse(Text(key)) is { } time && time >= Parse(least) && time <= Parse(most)
        && (!inSeconds || time.Ticks % TimeSpan.TicksPerSecond is 0)
            ? time
            : Refuse(key, $"{least} to {most}{(inSeconds ? ", in whole seconds" : "")}", TimeSpan.Zero);

    /// <returns>Null for <c>off</c>.</returns>
    public TimeSpan? SecondsOrOff(string key, string least, string most) =>
        Text(key).Equals("off", StringComparison.OrdinalIgnoreCase) ? null : Duration(key, least, most, true);

    /// <summary>Reports a value that its reader has refused. The value is not shown: it may hold a secret.</summary>
    public void Report(string key, string problem) => faults.Add($"AO-CLU-0200  {path}.{key}: {problem}");

    /// <summary>Reports the keys that were not read.</summary>
    /// <param name="ofAkka">Those that Akka reads.</param>
    public void RefuseOthers(params IEnumerable<string> ofAkka)
    {
        string[] known = [.. _known.Union(ofAkka, StringComparer.Ordinal)];
        faults.AddRange(
            from key in config.AsEnumerable().Select(pair => pair.Key).Except(known, StringComparer.Ordinal)
            let help = Spelling.Nearest(key, known) is { } nearest
                ? $"Did you mean {nearest}?"
                : $"There are: {string.Join(", ", known)}."
            select $"AO-CLU-0200  {path}.{key} is not a key. {help}");
    }

    // Akka would read a bare number as milliseconds.
    private static TimeSpan? Parse(string text)
    {
        try
        {
            return text is [.., var last] && char.IsAsciiLetter(last)
                ? Write("a", ("b", text)).GetTimeSpan("a.b", allowInfinite: false)
                : null;
        }
        catch (Exception wrong) when (wrong is FormatException or OverflowException or ArgumentException)
        {
            return null;
        }
    }

    private static string Literal(object value) => value switch
    {
        bool flag => flag ? "on" : "off",
        TimeSpan time => string.Create(CultureInfo.InvariantCulture, $"\"{time.TotalMilliseconds:0.####}ms\""),
        _ => "\"" + JsonEncodedText.Encode(
            Convert.ToString(value, CultureInfo.InvariantCulture) ?? "",
            JavaScriptEncoder.UnsafeRelaxedJsonEscaping) + "\"",
    };

    private T Refuse<T>(string key, string allowed, T instead)
    {
        if (config.GetValue(key) is not { IsEmpty: false } value || value.IsString())
        {
            faults.Add($"AO-CLU-0200  {path}.{key} is \"{config.GetString(key, "")}\". Allowed: {allowed}.");
        }

        return instead;
    }
}
