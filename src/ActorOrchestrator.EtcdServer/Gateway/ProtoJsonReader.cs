using System.Buffers;
using System.Collections;
using System.Globalization;
using System.Text.Json;
using Google.Protobuf;
using Google.Protobuf.Reflection;

namespace ActorOrchestrator.EtcdServer.Gateway;

/// <summary>Reads messages as etcd's gateway does: names as in the definition or in camelCase, numbers also as
/// texts, enums by name or number, base64 of both alphabets. Fields without a meaning are ignored.</summary>
internal static class ProtoJsonReader
{
    /// <summary>Reads a message.</summary>
    /// <param name="json">One object; what follows it is ignored. Nothing is an object without fields.</param>
    /// <param name="parser">Of the type of the message.</param>
    /// <exception cref="JsonException">It is not JSON, or not that of the message; the text has no values.</exception>
    public static IMessage Read(in ReadOnlySequence<byte> json, MessageParser parser)
    {
        IMessage message = parser.ParseFrom(ByteString.Empty);
        if (IsBlank(json))
        {
            return message;
        }

        var reader = new Utf8JsonReader(json);
        using var document = JsonDocument.ParseValue(ref reader);
        Fill(message, document.RootElement);
        return message;
    }

    /// <summary>Whether there is nothing but space.</summary>
    public static bool IsBlank(in ReadOnlySequence<byte> json)
    {
        foreach (ReadOnlyMemory<byte> segment in json)
        {
            if (segment.Span.ContainsAnyExcept(" \t\r\n"u8))
            {
                return false;
            }
        }

        return true;
    }

    private static void Fill(IMessage message, JsonElement json)
    {
        if (json.ValueKind is not JsonValueKind.Object)
        {
            throw new JsonException($"{message.Descriptor.FullName} must be an object, not {json.ValueKind}");
        }

        foreach (JsonProperty property in json.EnumerateObject())
        {
            if (property.Value.ValueKind is JsonValueKind.Null
                || FieldOf(message.Descriptor, property.Name) is not { } field)
            {
                continue;
            }

            if (field.IsRepeated)
            {
                FillList((IList)field.Accessor.GetValue(message), field, property.Value);
            }
            else
            {
                field.Accessor.SetValue(message, ValueOf(field, property.Value));
            }
        }
    }

    private static FieldDescriptor? FieldOf(MessageDescriptor type, string name) =>
        type.FindFieldByName(name)
        ?? type.Fields.InDeclarationOrder().FirstOrDefault(
            field => field.JsonName.Equals(name, StringComparison.Ordinal));

    private static void FillList(IList values, FieldDescriptor field, JsonElement json)
    {
        if (json.ValueKind is not JsonValueKind.Array)
        {
            throw Wrong(field, json);
        }

        foreach (JsonElement element in json.EnumerateArray())
        {
            values.Add(ValueOf(field, element));
        }
    }

    private static object ValueOf(FieldDescriptor field, JsonElement json)
    {
        switch (field.FieldType)
        {
            case FieldType.Message:
                IMessage message = field.MessageType.Parser.ParseFrom(ByteString.Empty);
                Fill(message, json);
                return message;
            case FieldType.Bool when json.ValueKind is JsonValueKind.True or JsonValueKind.False:
                return json.GetBoolean();
            case FieldType.String when json.ValueKind is JsonValueKind.String:
                return json.GetString()!;
            case FieldType.Bytes when json.ValueKind is JsonValueKind.String:
                return BytesOf(field, json);
            case FieldType.Enum:
                return json.ValueKind is JsonValueKind.String
                    && field.EnumType.FindValueByName(json.GetString()!) is { } named
                    ? named.Number
                    : (int)NumberOf(field, json, int.MinValue, int.MaxValue);
            case FieldType.Int32:
                return (int)NumberOf(field, json, int.MinValue, int.MaxValue);
            case FieldType.UInt32:
                return (uint)NumberOf(field, json, uint.MinValue, uint.MaxValue);
            case FieldType.Int64:
                return (long)NumberOf(field, json, long.MinValue, long.MaxValue);
            case FieldType.UInt64:
                return (ulong)NumberOf(field, json, ulong.MinValue, ulong.MaxValue);
            default:
                throw Wrong(field, json);
        }
    }

    // A decimal holds every integer of 64 bits, and "1.0" and "1e3" are integers in JSON.
    private static decimal NumberOf(FieldDescriptor field, JsonElement json, decimal min, decimal max)
    {
        const NumberStyles Style =
            NumberStyles.AllowLeadingSign | NumberStyles.AllowDecimalPoint | NumberStyles.AllowExponent;
        string text = json.ValueKind switch
        {
            JsonValueKind.Number => json.GetRawText(),
            JsonValueKind.String => json.GetString()!,
            _ => "",
        };
        return decimal.TryParse(text, Style, CultureInfo.InvariantCulture, out decimal number)
            && decimal.IsInteger(number) && number >= min && number <= max
            ? number
            : throw Wrong(field, json);
    }

    private static ByteString BytesOf(FieldDescriptor field, JsonElement json)
    {
        if (json.TryGetBytesFromBase64(out byte[]? bytes))
        {
            return UnsafeByteOperations.UnsafeWrap(bytes);
        }

        string text = json.GetString()!.TrimEnd('=').Replace('-', '+').Replace('_', '/');
        text = text.PadRight((text.Length + 3) / 4 * 4, '=');
        try
        {
            return ByteString.FromBase64(text);
        }
        catch (FormatException)
        {
            throw Wrong(field, json);
        }
    }

    // Not the value: it may be a password.
    private static JsonException Wrong(FieldDescriptor field, JsonElement json) => field.FieldType switch
    {
        FieldType.Bytes when json.ValueKind is JsonValueKind.String => new($"{field.FullName} is not base64"),
        FieldType.Enum when json.ValueKind is JsonValueKind.String && !field.IsRepeated =>
            new($"{field.FullName} takes one of {string.Join(", ", field.EnumType.Values.Select(one => one.Name))}"),
        _ => new(
            $"{field.FullName} takes {field.FieldType}{(field.IsRepeated ? " in a list" : "")}, not {json.ValueKind}"),
    };
}
