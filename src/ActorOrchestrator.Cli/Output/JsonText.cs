using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using YamlDotNet.Serialization;

namespace ActorOrchestrator.Cli.Output;

/// <summary>A report as JSON and YAML, for programs. Names are stable.</summary>
internal static class JsonText
{
    // Letters of all languages as they are: the output is no part of an HTML page.
    private static readonly JsonSerializerOptions Readable = new()
    {
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        MaxDepth = Limits.JsonDepth,
    };

    /// <summary>The report's document, or one made of its rows.</summary>
    public static JsonNode Document(Report report) => report switch
    {
        { Document: { } document } => document,
        { IsOne: true } => Object(report.Columns, report.Rows[0]),
        _ => new JsonArray([.. report.Rows.Select(row => Object(report.Columns, row))]),
    };

    /// <summary>One object by the names of the columns.</summary>
    public static JsonObject Object(ImmutableArray<Column> columns, Row row) => new(columns.Zip(
        row.Values, (column, value) => KeyValuePair.Create(column.Name, Values.Json(value))));

    /// <summary>In one line.</summary>
    public static string Json(JsonNode document) => document.ToJsonString(Readable) + "\n";

    /// <summary>Stored JSON for people, with letters in place of their escapes. Any other text is unchanged.</summary>
    public static string Unescaped(string text)
    {
        try
        {
            return text.Contains(@"\u", StringComparison.Ordinal)
                ? JsonSerializer.Serialize(JsonElement.Parse(text), Readable)
                : text;
        }
        catch (JsonException)
        {
            return text;
        }
    }

    /// <summary>A document as YAML.</summary>
    public static string Yaml(JsonNode document) => YamlSerializer().Serialize(Tree(document) ?? "");

    public static void WriteJson(Report report, TextWriter output)
    {
        if (report.Message is null)
        {
            output.Write(Json(Document(report)));
            return;
        }

        using (var json = new Utf8JsonWriter(new JsonSink(output), new() { Encoder = Readable.Encoder }))
        {
            EtcdJson.Write(json, EtcdJson.Fields(report.Message));
        }

        output.Write('\n');
    }

    public static void WriteYaml(Report report, TextWriter output) => YamlSerializer().Serialize(
        output, report.Message is null ? Tree(Document(report)) ?? "" : EtcdJson.Fields(report.Message));

    // Looking for aliases would keep the whole document in memory.
    private static ISerializer YamlSerializer() => new SerializerBuilder()
        .DisableAliases()
        .WithQuotingNecessaryStrings(quoteYaml1_1Strings: true)
        .WithIndentedSequences()
        .WithNewLine("\n")
        .Build();

    private static object? Tree(JsonNode? node) => node switch
    {
        null => null,
        JsonArray items => items.Select(Tree).ToList(),
        JsonObject fields =>
            fields.ToDictionary(field => field.Key, field => Tree(field.Value), StringComparer.Ordinal),
        _ => node.GetValueKind() switch
        {
            JsonValueKind.String => node.GetValue<string>(),
            JsonValueKind.Number => decimal.Parse(
                node.ToJsonString(),
                System.Globalization.NumberStyles.Float,
                System.Globalization.CultureInfo.InvariantCulture),
            var kind => kind is JsonValueKind.True,
        },
    };
}
