using System.Text.Json.Nodes;
using Avro;
using Avro.Generic;
using Avro.IO;

namespace ActorOrchestrator.ChangeCapture.Kafka;

/// <summary>Turns the Avro of Kafka Connect into the JSON that JsonConverter would have written. Pure.</summary>
internal static class AvroJson
{
    /// <exception cref="FormatException">The schema is invalid, or the data does not fit it.</exception>
    public static JsonNode? Read(string schema, byte[] bytes, int start)
    {
        try
        {
            // Apache.Avro would convert values of logical types, but Kafka Connect has the numbers that they store.
            var plain = Schema.Parse(schema.Replace("\"logicalType\"", "\"ignoredType\"", StringComparison.Ordinal));
            using var data = new MemoryStream(bytes, start, bytes.Length - start);
            return JsonOf(new GenericDatumReader<object?>(plain, plain).Read(null, new BinaryDecoder(data)));
        }
        catch (Exception invalid) when (invalid is AvroException or IOException or IndexOutOfRangeException
            or OverflowException)
        {
            throw new FormatException("The Avro data cannot be read.", invalid);
        }
    }

    private static JsonNode? JsonOf(object? value) => value switch
    {
        null => null,
        bool flag => flag,
        int number => (long)number,
        long number => number,
        float number => number,
        double number => number,
        string text => text,
        byte[] bytes => Convert.ToBase64String(bytes),
        GenericRecord record => new JsonObject(record.Schema.Fields
            .Select(field => KeyValuePair.Create(field.Name, JsonOf(record.GetValue(field.Pos))))),
        object?[] items => new JsonArray([.. items.Select(JsonOf)]),
        IDictionary<string, object?> map => new JsonArray([.. map.Values.Select(JsonOf)]),
        _ => throw new FormatException($"The Avro type {value.GetType().Name} is not supported."),
    };
}
