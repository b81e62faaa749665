using System.Text.Json.Nodes;
using ActorOrchestrator.MySql.Files;

namespace ActorOrchestrator.ChangeCapture.Files;

/// <summary>A feed's file as it is stored: JSON whose values are all text. It remembers where each came from. Pure.
/// </summary>
internal sealed class FeedJson
{
    private readonly Dictionary<JsonNode, (YamlNode Node, int Line)> _origins = new(ReferenceEqualityComparer.Instance);

    public FeedJson(YamlMapping file) => Root = Convert(file, file.Place.Line).AsObject();

    public JsonObject Root { get; }

    /// <returns>0 for a value that was rewritten.</returns>
    public int LineOf(JsonNode node) => _origins.GetValueOrDefault(node).Line;

    /// <inheritdoc cref="YamlScalar.MayHideText"/>
    public bool MayHideText(JsonNode node) => _origins.GetValueOrDefault(node).Node is YamlScalar { MayHideText: true };

    private JsonNode Convert(YamlNode node, int line)
    {
        JsonNode json = node switch
        {
            YamlMapping mapping => new JsonObject(mapping.Fields.Select(
                field => KeyValuePair.Create(field.Name, (JsonNode?)Convert(field.Value, field.Place.Line)))),
            YamlList list => new JsonArray([.. list.Items.Select(item => Convert(item, item.Place.Line))]),
            YamlScalar { IsPlain: true, Text: "~" or "null" } => JsonValue.Create(""),
            _ => JsonValue.Create(((YamlScalar)node).Text),
        };
        _origins[json] = (node, line);
        return json;
    }
}
