using System.Buffers;
using System.Reflection;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using ActorOrchestrator.Api.Keys;
using Google.Protobuf;

namespace ActorOrchestrator.Api.Jobs;

/// <summary>The default codec of values, checkpoints and messages: JSON, which is read back before it is stored.
/// </summary>
/// <remarks>System.Text.Json silently leaves out fields, and does not fill what has no public setter. A checkpoint
/// would be saved without an error, and the job would begin at zero. So public fields count, and a value that does not
/// come back as it was written is refused.</remarks>
internal sealed class CheckedJson<T> : ICodec<T>
{
    private static readonly JsonSerializerOptions Options = new(JsonSerializerDefaults.Web)
    {
        IncludeFields = true,
        Converters = { new JsonStringEnumConverter() },
    };

    private static readonly bool HasPrivateFields =
        typeof(T).GetFields(BindingFlags.Instance | BindingFlags.NonPublic).Length > 0;

    private readonly ICodec<T> _json = Codec.Json<T>(Options);

    public void Write(T value, IBufferWriter<byte> to)
    {
        ByteString written, again;
        try
        {
            written = _json.Encode(value);
            again = _json.Encode(_json.Read(written.Span));
        }
        catch (Exception fault) when (fault is JsonException or NotSupportedException or InvalidOperationException
            or FormatException or ArgumentException)
        {
            throw Refusal(fault.Message[..Math.Min(fault.Message.Length, 200)], fault);
        }

        if (HasPrivateFields && Options.GetTypeInfo(typeof(T)) is { Kind: JsonTypeInfoKind.Object, Properties: [] })
        {
            throw Refusal("none of its members is public", null);
        }

        if (written != again && !JsonElement.DeepEquals(JsonElement.Parse(written.Span), JsonElement.Parse(again.Span)))
        {
            throw Refusal("it comes back with other values", null);
        }

        to.Write(written.Span);
    }

    public T Read(ReadOnlySpan<byte> from) => _json.Read(from);

    private static JobException Refusal(string why, Exception? cause) => new(
        "AO-JOB-0303",
        $"{typeof(T).Name} does not survive as JSON: {why}. Use a record of plain data, without private setters or an "
        + "IActorRef, or pass a codec.",
        cause: cause);
}
