using System.Buffers;
using System.Reflection;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace ActorOrchestrator.Keys.Json;

/// <summary>The default codec of values, checkpoints and messages: JSON, which is read back before it is stored.
/// </summary>
/// <remarks>System.Text.Json silently leaves out fields, and does not fill what has no public setter. A checkpoint
/// would be saved without an error, and the job would begin at zero. So public fields count, and a value that does not
/// come back as it was written is refused.</remarks>
/// <param name="isMessage">See <see cref="JsonReadCheck"/>.</param>
internal sealed class CheckedJson<T>(bool isMessage = false) : ICodec<T>
{
    private static readonly JsonSerializerOptions Options = new(JsonSerializerDefaults.Web)
    {
        IncludeFields = true,
        Converters = { new JsonStringEnumConverter() },
    };

    private static readonly bool HasPrivateFields =
        typeof(T).GetFields(BindingFlags.Instance | BindingFlags.NonPublic).Length > 0;

    private readonly JsonCodec<T> _json = (JsonCodec<T>)Codec.Json<T>(Options);
    private readonly JsonReadCheck _readCheck = new(isMessage);
    private readonly Lazy<JsonShape?> _shape = new(
        () => JsonShape.Of(Options.GetTypeInfo(Nullable.GetUnderlyingType(typeof(T)) ?? typeof(T))),
        LazyThreadSafetyMode.PublicationOnly);

    private volatile bool _hasReportedRename;

    /// <summary>Whether it also refuses <see cref="HiddenData"/>. An entity would lose that with each command, while
    /// released jobs keep it in memory.</summary>
    public bool RefusesHiddenData { get; init; }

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
        T read;
        try
        {
            written = JsonSerializer.SerializeToUtf8Bytes(value, Options);
            read = _json.Read(written);
            again = JsonSerializer.SerializeToUtf8Bytes(read, Options);
        }
        catch (Exception fault) when (fault is JsonException or NotSupportedException or InvalidOperationException
            or FormatException or ArgumentException)
        {
            // The serializer puts the path at the end of its message.
            string text = fault.Message;
            string why = text.Length <= 500 ? text : $"{text[..300]}…{text[^200..]}";
            throw Refusal(
                $"{why} Use a record of plain data, without an IActorRef. An interface or an abstract class needs "
                + "[JsonDerivedType].",
                fault);
        }

        JsonLoss? loss = JsonWriteCheck.FindUnwritten(value, typeof(T), _shape.Value, Options);
        if (loss is null && !written.AsSpan().SequenceEqual(again))
        {
            loss = JsonWriteCheck.FindDifference(JsonElement.Parse(written), JsonElement.Parse(again));
        }

        loss ??= RefusesHiddenData ? HiddenData.Find(value, read, _shape.Value) : null;
        if (loss is not null)
        {
            throw Refusal(loss.ToString(), cause: null);
        }

        to.Write(written);
    }

    public T Read(ReadOnlySpan<byte> from) =>
        _readCheck.Find(from, _shape.Value) is { } loss ? throw new FormatException(loss.ToString()) : _json.Read(from);

    /// <summary>Finds a possible rename that <see cref="Read"/> accepts. It is reported once, not for each job.
    /// </summary>
    public JsonLoss? FindUnreportedRename(ReadOnlySpan<byte> from)
    {
        var check = new JsonReadCheck(isMessage: false) { SuspectsAll = true };
        if (_hasReportedRename || check.Find(from, _shape.Value) is not { } rename)
        {
            return null;
        }

        _hasReportedRename = true;
        return rename;
    }

    /// <summary>Reads a value as if no member had been renamed.</summary>
    public T ReadUnchecked(ReadOnlySpan<byte> from) => _json.Read(from);

    public ReadOnlySpan<byte> KeepUnknown(ReadOnlySpan<byte> stored, ReadOnlySpan<byte> written) =>
        _json.KeepUnknown(stored, written, _shape.Value, listsCarried: true);

    private static JobException Refusal(string why, Exception? cause) => new(
        "AO-JOB-0303", $"{TypeNames.Of(typeof(T))} does not survive as JSON: {why} Or pass a codec.", cause: cause);
}
