using System.Text.Json;
using System.Text.Json.Serialization;

namespace ActorOrchestrator.DataMigration.Keys;

/// <summary>Reads a single text as a list of one, as older programs have written it.</summary>
internal sealed class OneOrMany : JsonConverter<ImmutableArray<string>>
{
    public override ImmutableArray<string> Read(
        ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options)
    {
        if (reader.TokenType is JsonTokenType.String)
        {
            return [reader.GetString()!];
        }

        var texts = ImmutableArray.CreateBuilder<string>();
        while (reader.Read() && reader.TokenType is not JsonTokenType.EndArray)
        {
            texts.Add(reader.GetString() ?? throw new JsonException("The list contains a null string."));
        }

        return texts.DrainToImmutable();
    }

    public override void Write(Utf8JsonWriter writer, ImmutableArray<string> value, JsonSerializerOptions options)
    {
        writer.WriteStartArray();
        foreach (string text in value)
        {
            writer.WriteStringValue(text);
        }

        writer.WriteEndArray();
    }
}
