using System.Text.Json;
using System.Text.Json.Serialization;

namespace ActorOrchestrator.DataMigration.Configuration.Secrets;

/// <summary>A secret in any JSON but the store's: a structured log, say. It can be read, but is never written.
/// </summary>
internal sealed class MaskedSecretJson : JsonConverter<Secret>
{
    public override Secret Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
        reader.GetString() is { } text and not Secret.Mask
            ? new Secret(text)
            : throw new JsonException("The secret was masked when this JSON was written.");

    public override void Write(Utf8JsonWriter writer, Secret value, JsonSerializerOptions options) =>
        writer.WriteStringValue(Secret.Mask);
}

/// <summary>A secret in the store: <c>{"$secret": text}</c>, with <c>"key-id"</c> if the text is encrypted.</summary>
internal sealed class StoredSecretJson : JsonConverter<Secret>
{
    public const string TextField = "$secret";
    private const string KeyField = "key-id";

    public override Secret Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options)
    {
        var json = JsonElement.ParseValue(ref reader);
        return json.ValueKind is JsonValueKind.Object && json.TryGetProperty(TextField, out JsonElement text)
            ? new Secret(text.ToString())
            {
                KeyId = json.TryGetProperty(KeyField, out JsonElement key) ? key.ToString() : null,
            }
            : throw new JsonException($"A secret is an object with {TextField}.");
    }

    public override void Write(Utf8JsonWriter writer, Secret value, JsonSerializerOptions options)
    {
        writer.WriteStartObject();
        writer.WriteString(TextField, value.Text);
        if (value.KeyId is not null)
        {
            writer.WriteString(KeyField, value.KeyId);
        }

        writer.WriteEndObject();
    }
}
