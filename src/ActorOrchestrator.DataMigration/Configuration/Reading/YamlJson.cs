using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using YamlDotNet.Core;
using YamlDotNet.RepresentationModel;

namespace ActorOrchestrator.DataMigration.Configuration.Reading;

/// <summary>Makes JSON of YAML, for fields that are only kept.</summary>
internal sealed class YamlJson
{
    private int _nodes;
    private bool _isTooLarge;

    /// <returns>Null if it is too large: aliases can make a short text endless.</returns>
    public static JsonElement? Of(YamlNode node)
    {
        var maker = new YamlJson();
        JsonNode? json = maker.Convert(node, 0);
        return maker._isTooLarge ? null : JsonDocument.Parse(json?.ToJsonString() ?? "null").RootElement.Clone();
    }

    private static JsonValue? Scalar(YamlScalarNode scalar) => scalar switch
    {
        { Style: not ScalarStyle.Plain } => JsonValue.Create(scalar.Value),
        { Value: var word } when YamlWords.IsNull(word) => null,
        { Value: var word } when YamlWords.Flag(word) is { } flag => JsonValue.Create(flag),
        { Value: var text } => long.TryParse(
            text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out long number)
            ? JsonValue.Create(number)
            : JsonValue.Create(text),
    };

    private JsonNode? Convert(YamlNode node, int depth)
    {
        _isTooLarge |= ++_nodes > Limits.ConfigNodes || depth > Limits.ConfigDepth;
        return node switch
        {
            _ when _isTooLarge => null,
            YamlMappingNode fields => new JsonObject(MergeKeys.FieldsOf(fields).Select(field => KeyValuePair.Create(
                field.Key is YamlScalarNode { Value: { } name } ? name : field.Key.ToString(),
                Convert(field.Value, depth + 1)))),
            YamlSequenceNode items => new JsonArray([.. items.Children.Select(item => Convert(item, depth + 1))]),
            _ => Scalar((YamlScalarNode)node),
        };
    }
}
