using System.Text.Json.Nodes;
using YamlDotNet.Core;
using YamlDotNet.Core.Events;

namespace ActorOrchestrator.ChangeCapture.Files;

/// <summary>Reads YAML into JSON whose values are all text, and remembers the line of each. Pure.</summary>
internal sealed class YamlTree
{
    private const string Quote = "Put values that begin with !, * or & in quotes, and ${…} inside of braces.";

    private readonly Dictionary<JsonNode, long> _lines = new(ReferenceEqualityComparer.Instance);

    private YamlTree(string text)
    {
        var parser = new Parser(new StringReader(text));
        parser.Consume<StreamStart>();
        Root = parser.TryConsume<DocumentStart>(out _) && Read(parser, 0) is JsonObject root
            ? root
            : throw new FormatException("line 1: It is not a mapping of fields. Write each as name: value.");
        parser.Consume<DocumentEnd>();
        while (parser.TryConsume<DocumentStart>(out DocumentStart? second))
        {
            _ = Read(parser, 0) is JsonValue rest && rest.GetValue<string>() is ""
                ? parser.Consume<DocumentEnd>()
                : throw Wrong(second, "A second document begins. Write one feed in each file.");
        }
    }

    public JsonObject Root { get; }

    /// <exception cref="FormatException">It is not such a document; the message has the line.</exception>
    public static YamlTree Parse(string text)
    {
        try
        {
            return new YamlTree(text);
        }
        catch (Exception wrong) when (wrong is YamlException or InvalidOperationException)
        {
            throw new FormatException(
                $"line {(wrong as YamlException)?.Start.Line ?? 1}: {wrong.Message.TrimEnd('.')}. Indent with spaces. "
                + Quote,
                wrong);
        }
    }

    public long LineOf(JsonNode node) => _lines.GetValueOrDefault(node);

    private static FormatException Wrong(ParsingEvent at, string what) => new($"line {at.Start.Line}: {what}");

    private JsonNode Read(Parser parser, int depth)
    {
        ParsingEvent start = parser.Consume<ParsingEvent>();
        JsonNode node = start switch
        {
            _ when depth > Limits.FileDepth => throw Wrong(start, "It is nested too deeply."),
            not NodeEvent { Anchor.IsEmpty: true, Tag.IsEmpty: true } =>
                throw Wrong(start, $"Tags, anchors and aliases are not read. {Quote}"),
            Scalar { Style: ScalarStyle.Plain, Value: "~" or "null" } => JsonValue.Create(""),
            Scalar scalar => JsonValue.Create(scalar.Value),
            SequenceStart => ReadItems(parser, depth),
            _ => ReadFields(parser, depth),
        };
        _lines[node] = start.Start.Line;
        return node;
    }

    private JsonArray ReadItems(Parser parser, int depth)
    {
        JsonArray items = [];
        while (!parser.TryConsume<SequenceEnd>(out _))
        {
            items.Add(Read(parser, depth + 1));
        }

        return items;
    }

    private JsonObject ReadFields(Parser parser, int depth)
    {
        JsonObject fields = [];
        while (!parser.TryConsume<MappingEnd>(out _))
        {
            Scalar name = parser.Consume<Scalar>();
            JsonNode value = Read(parser, depth + 1);
            _lines[value] = name.Start.Line;
            _ = fields.TryAdd(name.Value, value) ? value : throw Wrong(name, $"Duplicate key '{name.Value}'.");
        }

        return fields;
    }
}
