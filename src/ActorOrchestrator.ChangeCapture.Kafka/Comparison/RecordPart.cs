using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Unicode;

namespace ActorOrchestrator.ChangeCapture.Kafka;

/// <summary>A decoded key or value. Pure.</summary>
/// <param name="Format">In words, for a message.</param>
/// <param name="Bytes">As Kafka has them.</param>
/// <param name="Payload">A string if the format is <see cref="Raw"/>.</param>
/// <param name="Schema">That of Kafka Connect or Avro; null for none.</param>
internal sealed record RecordPart(string Format, byte[]? Bytes, JsonNode? Payload, JsonNode? Schema = null)
{
    public const string Raw = "text or bytes";
    public const int AvroPrefixBytes = 5;

    public FieldList Fields => field ??= new FieldList(Schema, Payload);

    /// <summary>A member of the payload; null if it has none.</summary>
    public JsonNode? this[string name] => (Payload as JsonObject)?[name];

    /// <param name="bytes">Anything: what cannot be decoded is <see cref="Raw"/>.</param>
    /// <param name="isRaw">Whether only a quoted string, or JSON with a schema, counts as JSON.</param>
    /// <param name="avro">The schema, if the bytes are Avro.</param>
    public static RecordPart Of(byte[]? bytes, bool isRaw, string? avro)
    {
        if (bytes is null)
        {
            return new("null", null, null);
        }

        try
        {
            if (avro is not null)
            {
                var schema = JsonNode.Parse(avro);
                return new("Avro", bytes, AvroJson.Read(avro, bytes, AvroPrefixBytes), schema);
            }

            var json = JsonNode.Parse(bytes, documentOptions: new() { AllowDuplicateProperties = false });

            // Strings are decoded lazily, and an invalid one has to fail here.
            _ = json?.ToJsonString();
            return json switch
            {
                _ when !Utf8.IsValid(bytes) => AsRaw(),
                JsonObject { Count: 2 } both when both["schema"] is JsonObject && both.ContainsKey("payload") =>
                    new("JSON with a schema", bytes, both["payload"], both["schema"]),
                _ when isRaw && bytes is not [(byte)'"', ..] => AsRaw(),
                _ => new("JSON without a schema", bytes, json),
            };
        }
        catch (Exception other) when (
            other is JsonException or FormatException or InvalidOperationException or ArgumentException)
        {
            return AsRaw();
        }

        RecordPart AsRaw() => new(Raw, bytes, Encoding.UTF8.GetString(bytes));
    }

    /// <summary>How the feed's part differs in its format or schema. Values of rows are never quoted.</summary>
    public string[] DifferencesTo(RecordPart feed) => Format.Equals(feed.Format, StringComparison.Ordinal)
        ? [.. Fields.DifferencesTo(feed.Fields)]
        : [$"the topic has {Format}, the feed {feed.Format}"];
}
