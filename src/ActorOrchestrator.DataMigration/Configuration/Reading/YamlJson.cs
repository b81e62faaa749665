using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using ActorOrchestrator.MySql.Files;

namespace ActorOrchestrator.DataMigration.Configuration.Reading;

/// <summary>Makes JSON of YAML, for fields that are only kept.</summary>
internal static class YamlJson
{
    /// <returns>Null if it is too large to be stored as it is.</returns>
    public static JsonElement? Of(YamlNode node) =>
        Count(node) > Limits.ConfigNodes ? null : JsonElement.Parse(Convert(node)?.ToJsonString() ?? "null");

    private static int Count(YamlNode node) => node switch
    {
        YamlMapping mapping => 1 + mapping.Fields.Sum(field => Count(field.Value)),
        YamlList list => 1 + list.Items.Sum(Count),
        _ => 1,
    };

    private static JsonValue? Scalar(YamlScalar scalar) => scalar switch
    {
        { IsPlain: false } => JsonValue.Create(scalar.Text),
        { Text: var word } when YamlWords.IsNull(word) => null,
        { Text: var word } when YamlWords.Flag(word) is { } flag => JsonValue.Create(flag),
        { Text: var text } => long.TryParse(
            text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out long number)
            ? JsonValue.Create(number)
            : JsonValue.Create(text),
    };

    private static JsonNode? Convert(YamlNode node) => node switch
    {
        YamlMapping mapping =>
            new JsonObject(mapping.Fields.Select(field => KeyValuePair.Create(field.Name, Convert(field.Value)))),
        YamlList list => new JsonArray([.. list.Items.Select(Convert)]),
        _ => Scalar((YamlScalar)node),
    };
}
