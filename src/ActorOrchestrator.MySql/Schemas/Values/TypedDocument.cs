using System.Text.Json;

namespace ActorOrchestrator.MySql.Schemas.Values;

/// <summary>A document of MySQL that holds dates, times or bytes, which its text shows as strings:
/// <c>{"$json":"[\"a\", \"2024-01-02\"]","opaque":[1]}</c>.</summary>
/// <param name="Text">As SELECT shows it.</param>
/// <param name="Opaque">Which of its string values are not strings, counted from 0 in the order of the text.</param>
internal readonly record struct TypedDocument(string Text, IReadOnlyCollection<int> Opaque)
{
    private const string Start = "{\"$json\":";

    public string Json => $"{Start}{JsonText.Of(Text)},\"opaque\":[{string.Join(',', Opaque)}]}}";

    /// <returns>Null for any other value.</returns>
    public static TypedDocument? Read(string json)
    {
        if (!json.StartsWith(Start, StringComparison.Ordinal))
        {
            return null;
        }

        using var value = JsonDocument.Parse(json);
        return new TypedDocument(
            value.RootElement.GetProperty("$json").GetString()!,
            value.RootElement.GetProperty("opaque").EnumerateArray().Select(place => place.GetInt32()).ToHashSet());
    }
}
