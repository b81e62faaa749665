using System.Text.Json;
using System.Text.Json.Nodes;
using Google.Protobuf;
using Google.Protobuf.Reflection;

namespace ActorOrchestrator.Cli.Output;

/// <summary>etcd's messages as <c>etcdctl -w json</c> writes them. Pure.</summary>
/// <remarks>Names as in the protocol, numbers as numbers, bytes in base64, and nothing for what has its default.
/// Protobuf's own JSON differs in all of it.</remarks>
internal static class EtcdJson
{
    /// <summary>Writes a message.</summary>
    public static JsonObject Of(IMessage message) => JsonSerializer.SerializeToNode(Fields(message))!.AsObject();

    /// <summary>The same for a serializer. The items of a list are converted one by one, when they are written.
    /// </summary>
    public static Dictionary<string, object> Fields(IMessage message)
    {
        IList<FieldDescriptor> fields = message.Descriptor.Fields.InFieldNumberOrder();
        var json = new Dictionary<string, object>(fields.Count, StringComparer.Ordinal);
        foreach (FieldDescriptor field in fields)
        {
            object value = field.Accessor.GetValue(message);
            if (field.IsRepeated)
            {
                if (value is System.Collections.IList { Count: > 0 } items)
                {
                    json[field.Name] = items.Cast<object>().Select(Value);
                }
            }
            else if (field.RealContainingOneof is { } choice)
            {
                if (choice.Accessor.GetCaseFieldDescriptor(message) == field)
                {
                    // Go writes the choice as an object of its own.
                    string name = char.ToUpperInvariant(choice.Name[0]) + choice.Name[1..];
                    json[name] = new Dictionary<string, object>(StringComparer.Ordinal) { [field.Name] = Value(value) };
                }
            }
            else if (!IsDefault(value))
            {
                json[field.Name] = Value(value);
            }
        }

        return json;
    }

    /// <summary>The header's fields, and others beside them: how etcdctl writes leases.</summary>
    public static JsonObject Flat(ResponseHeader header, params ReadOnlySpan<(string Name, JsonNode? Value)> others)
    {
        JsonObject json = Of(header);
        foreach ((string name, JsonNode? value) in others)
        {
            json[name] = value;
        }

        return json;
    }

    /// <summary>Writes what <see cref="Fields"/> has returned. A serializer would first compile a converter for each
    /// type, and then look one up for each value.</summary>
    public static void Write(Utf8JsonWriter json, object value)
    {
        switch (value)
        {
            case string text:
                json.WriteStringValue(text);
                break;
            case bool isSet:
                json.WriteBooleanValue(isSet);
                break;
            case long number:
                json.WriteNumberValue(number);
                break;
            case ulong number:
                json.WriteNumberValue(number);
                break;
            case Dictionary<string, object> fields:
                json.WriteStartObject();
                foreach ((string name, object field) in fields)
                {
                    json.WritePropertyName(name);
                    Write(json, field);
                }

                json.WriteEndObject();
                break;
            case IEnumerable<object> items:
                json.WriteStartArray();
                foreach (object item in items)
                {
                    Write(json, item);
                }

                json.WriteEndArray();
                break;
            default:
                JsonSerializer.Serialize(json, value);
                break;
        }
    }

    private static bool IsDefault(object? value) => value switch
    {
        null or "" or false or 0 or 0L or 0U or 0UL => true,
        ByteString bytes => bytes.IsEmpty,
        Enum member => Convert.ToInt32(member, System.Globalization.CultureInfo.InvariantCulture) == 0,
        _ => false,
    };

    private static object Value(object value) => value switch
    {
        IMessage message => Fields(message),
        ByteString bytes => bytes.ToBase64(),
        Enum member => Convert.ToInt32(member, System.Globalization.CultureInfo.InvariantCulture),
        _ => value,
    };
}
