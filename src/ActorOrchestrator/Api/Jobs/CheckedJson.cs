using System.Buffers;
using System.Reflection;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using ActorOrchestrator.Api.Keys;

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
    private readonly Lazy<JsonShape?> _shape =
        new(() => JsonShape.Of(Options.GetTypeInfo(typeof(T))), LazyThreadSafetyMode.PublicationOnly);

    /// <summary>Whether a stored value is refused if one of its members seems to have been renamed.</summary>
    public bool DetectsRenames { get; init; } = true;

    /// <summary>Why no value of the type can be encoded and decoded; null if some can.</summary>
    public static string? FindFault()
    {
        try
        {
            JsonTypeInfo contract = Options.GetTypeInfo(typeof(T));
            if (contract.Kind is not JsonTypeInfoKind.Object)
            {
                return null;
            }

            if (HasPrivateFields && contract.Properties is [])
            {
                return "none of its members is public";
            }

            if (contract is { CreateObject: null, ConstructorAttributeProvider: null })
            {
                return "it needs exactly one public constructor, or one with [JsonConstructor]";
            }

            int parameters = (contract.ConstructorAttributeProvider as ConstructorInfo)?.GetParameters().Length ?? 0;
            if (contract.Properties.Count(property => property.AssociatedParameter is not null) < parameters)
            {
                return "each parameter of its constructor needs a public member of the same name and type";
            }

            JsonPropertyInfo? reference = contract.Properties.FirstOrDefault(property =>
                property is { Get: not null, IsGetNullable: false, CustomConverter: null }
                && property.PropertyType.FullName is "Akka.Actor.IActorRef");
            return reference is null ? null : $"its member {reference.Name} is an IActorRef; reply to Sender instead";
        }
        catch (Exception fault) when (fault is NotSupportedException or InvalidOperationException)
        {
            return fault.Message;
        }
    }

    public void Write(T value, IBufferWriter<byte> to)
    {
        byte[] written, again;
        try
        {
            written = JsonSerializer.SerializeToUtf8Bytes(value, Options);
            again = JsonSerializer.SerializeToUtf8Bytes(_json.Read(written), Options);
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

        if (!written.AsSpan().SequenceEqual(again)
            && !JsonElement.DeepEquals(JsonElement.Parse(written), JsonElement.Parse(again)))
        {
            throw Refusal("it comes back with other values", null);
        }

        to.Write(written);
    }

    public T Read(ReadOnlySpan<byte> from)
    {
        T value = _json.Read(from);
        if (DetectsRenames && RenamedMembers.Find(from, _shape.Value) is var (missing, unknown))
        {
            throw new FormatException(
                $"It lacks {missing} and has the unknown member {unknown}. If the member was renamed, keep its stored "
                + "name with [JsonPropertyName]. If it is new, give its constructor parameter a default.");
        }

        return value;
    }

    public ReadOnlySpan<byte> KeepUnknown(ReadOnlySpan<byte> stored, ReadOnlySpan<byte> written) =>
        _json.KeepUnknown(stored, written);

    private static JobException Refusal(string why, Exception? cause) => new(
        "AO-JOB-0303",
        $"{typeof(T).Name} does not survive as JSON: {why}. Use a record of plain data, without private setters or an "
        + "IActorRef, or pass a codec.",
        cause: cause);
}
