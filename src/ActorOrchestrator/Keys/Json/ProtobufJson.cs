using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using Google.Protobuf;
using Google.Protobuf.Reflection;

namespace ActorOrchestrator.Keys.Json;

/// <summary>Lets the serializer store a generated message of Protocol Buffers like any other object, so that the same
/// rules guard it.</summary>
internal static class ProtobufJson
{
    public static void Adapt(JsonTypeInfo contract)
    {
        if (!contract.Type.IsAssignableTo(typeof(IMessage)) || contract.CreateObject?.Invoke() is not IMessage blank)
        {
            return;
        }

        foreach (FieldDescriptor field in blank.Descriptor.Fields.InDeclarationOrder())
        {
            JsonPropertyInfo property = contract.Properties.First(one =>
                Equals((one.AttributeProvider as System.Reflection.MemberInfo)?.Name, field.PropertyName));
            if (field.IsRepeated)
            {
                property.ObjectCreationHandling = JsonObjectCreationHandling.Populate;
            }
            else if (field.HasPresence
                && (field.FieldType is not FieldType.Message || field.ContainingOneof is not null))
            {
                // Reading the default of an unset field would set it, and clear the other fields of its oneof.
                property.ShouldSerialize = (message, _) => field.Accessor.HasValue((IMessage)message);
            }
        }
    }

    internal sealed class BytesConverter : JsonConverter<ByteString>
    {
        public override ByteString Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
            UnsafeByteOperations.UnsafeWrap(reader.GetBytesFromBase64());

        public override void Write(Utf8JsonWriter writer, ByteString value, JsonSerializerOptions options) =>
            writer.WriteBase64StringValue(value.Span);
    }
}
