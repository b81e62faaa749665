using System.Text.Json;
using System.Text.Json.Serialization;
using ActorOrchestrator.Activations;
using Google.Protobuf;

namespace ActorOrchestrator.Messaging;

/// <summary>Messages from one session to another.</summary>
/// <param name="Version">Of the format.</param>
/// <param name="From">The lease of the session that gets the replies.</param>
/// <param name="Messages">In their order.</param>
internal sealed record MessageBatch(int Version, long From, Envelope[] Messages)
{
    public const int Format = 1;

    /// <returns>Null if the value is not a batch of this format.</returns>
    public static MessageBatch? Decode(ByteString value)
    {
        try
        {
            MessageBatch? batch = JsonSerializer.Deserialize(value.Span, MessagingJson.Default.MessageBatch);
            bool isWhole = batch is { Version: Format, Messages: not null }
                && batch.Messages.All(message => message is { To.Path: not null, Type: not null, Body: not null });
            return isWhole ? batch : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }

    public ByteString Encode() =>
        UnsafeByteOperations.UnsafeWrap(JsonSerializer.SerializeToUtf8Bytes(this, MessagingJson.Default.MessageBatch));
}

/// <summary>The stored forms of ordinary messages.</summary>
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull)]
[JsonSerializable(typeof(MessageBatch))]
[JsonSerializable(typeof(Backlog))]
internal sealed partial class MessagingJson : JsonSerializerContext;
