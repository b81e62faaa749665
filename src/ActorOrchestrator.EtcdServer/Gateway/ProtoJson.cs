using System.Buffers;
using System.Globalization;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Google.Protobuf;
using Google.Protobuf.Reflection;

namespace ActorOrchestrator.EtcdServer.Gateway;

/// <summary>Reads and writes messages as etcd's gateway does.</summary>
internal static class ProtoJson
{
    private static readonly JsonFormatter Formatter =
        new(JsonFormatter.Settings.Default.WithPreserveProtoFieldNames(true));

    /// <summary>Writes a message without the formatter's spaces, which scripts that search the text do not expect.
    /// </summary>
    public static void Write(Utf8JsonWriter output, IMessage message) =>
        JsonElement.Parse(Formatter.Format(message)).WriteTo(output);

    /// <param name="json">One object. Nothing is an object without fields.</param>
    /// <param name="parser">Of the type of the message.</param>
    /// <exception cref="JsonException">It is not JSON, or not that of the message.</exception>
    public static IMessage Read(in ReadOnlySequence<byte> json, MessageParser parser)
    {
        IMessage empty = parser.ParseFrom(ByteString.Empty);
        if (IsBlank(json))
        {
            return empty;
        }

        try
        {
            var request = JsonNode.Parse(Encoding.UTF8.GetString(json));
            Normalize(request, empty.Descriptor);
            return JsonParser.Default.Parse(request?.ToJsonString() ?? "null", empty.Descriptor);
        }
        catch (Exception invalid) when (invalid is InvalidProtocolBufferException or InvalidJsonException
            or ArgumentException or InvalidOperationException)
        {
            throw new JsonException($"{empty.Descriptor.FullName}: {invalid.Message}", invalid);
        }
    }

    public static bool IsBlank(in ReadOnlySequence<byte> json)
    {
        var reader = new SequenceReader<byte>(json);
        reader.AdvancePastAny(" \t\r\n"u8);
        return reader.End;
    }

    // etcd ignores unknown fields. If the parser ignored them, it would also take a misspelled name of an enum for
    // the default, and a transaction would compare something else.
    private static void Normalize(JsonNode? node, MessageDescriptor type)
    {
        foreach (JsonObject message in (node as JsonArray)?.OfType<JsonObject>() ?? new[] { node }.OfType<JsonObject>())
        {
            foreach ((string name, JsonNode? value) in message.ToArray())
            {
                FieldDescriptor? field = type.Fields.InDeclarationOrder().FirstOrDefault(known =>
                    name.Equals(known.Name, StringComparison.Ordinal)
                    || name.Equals(known.JsonName, StringComparison.Ordinal));
                if (field is null || value is null)
                {
                    message.Remove(name);
                }
                else if (field.FieldType is FieldType.Message)
                {
                    Normalize(value, field.MessageType);
                }
                else if (field.FieldType is FieldType.Int64 or FieldType.UInt64
                    && Int128.TryParse(value.ToJsonString(), CultureInfo.InvariantCulture, out _))
                {
                    // The parser reads a number as a double, which would round the id of a lease. A text is exact.
                    message[name] = value.ToJsonString();
                }
            }
        }
    }
}
