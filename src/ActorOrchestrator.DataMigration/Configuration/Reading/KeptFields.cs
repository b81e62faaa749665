using System.Globalization;
using System.Text.Json;

namespace ActorOrchestrator.DataMigration.Configuration.Reading;

/// <summary>Fields of DM that are stored as they were written.</summary>
/// <param name="Values">Null for none.</param>
/// <param name="Path">Where they are; empty for the whole document.</param>
internal sealed record KeptFields(IDictionary<string, JsonElement>? Values, string Path = "")
{
    /// <summary>In ordinal order.</summary>
    public IEnumerable<string> Names => (Values?.Keys ?? []).Order(StringComparer.Ordinal);

    public string PathOf(string name) => Path is "" ? name : $"{Path}.{name}";

    /// <summary>Empty if it is missing.</summary>
    public string Text(string name) => Value(name).ToString();

    /// <summary>A list, or one value.</summary>
    public ImmutableArray<string> Texts(string name) => Value(name) is { ValueKind: JsonValueKind.Array } list
        ? [.. list.EnumerateArray().Select(item => item.ToString())]
        : Text(name) is "" ? [] : [Text(name)];

    /// <summary>Whether it asks for anything: what is false, 0 or empty does not.</summary>
    public bool IsSet(string name) =>
        Text(name) is not ("" or "0" or "[]" or "{}") && YamlWords.LooseFlag(Text(name)) is not false;

    public KeptFields Object(string name) => new(
        Value(name) is { ValueKind: JsonValueKind.Object } inner
            ? inner.EnumerateObject().ToDictionary(one => one.Name, one => one.Value, StringComparer.Ordinal)
            : null,
        PathOf(name));

    public bool Flag(string name, Findings findings)
    {
        if (Text(name) is not "" && YamlWords.LooseFlag(Text(name)) is null)
        {
            Refuse(name, findings, "Allowed: true, false.");
        }

        return YamlWords.LooseFlag(Text(name)) ?? false;
    }

    /// <returns>Null if it is missing, wrong or 0, which means "not set" in DM.</returns>
    public long? Number(string name, long most, Findings findings)
    {
        if (long.TryParse(Text(name), NumberStyles.None, CultureInfo.InvariantCulture, out long number)
            && number <= most)
        {
            return number is 0 ? null : number;
        }

        if (Text(name) is not "")
        {
            Refuse(name, findings, $"Write a whole number from 0 to {most}.");
        }

        return null;
    }

    public void Refuse(string name, Findings findings, string fix) =>
        findings.Add(PathOf(name), "AO-CFG-4110", $"is \"{Text(name)}\".", fix);

    private JsonElement Value(string name) =>
        Values?.TryGetValue(name, out JsonElement value) is true ? value : default;
}
