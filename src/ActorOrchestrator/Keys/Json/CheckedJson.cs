using System.Buffers;
using System.Reflection;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace ActorOrchestrator.Keys.Json;

/// <summary>The default codec of states, values, checkpoints and messages: JSON, which is read back before it is
/// stored.</summary>
/// <remarks>System.Text.Json silently leaves out fields, and does not fill what has no public setter. A checkpoint
/// would be saved without an error, and the job would begin at zero. So public fields count, and a value that does not
/// come back equal in all its fields is refused.</remarks>
internal sealed class CheckedJson<T>(JsonRole role = JsonRole.Stored) : ICodec<T>
{
    private static readonly bool HasPrivateFields =
        typeof(T).GetFields(BindingFlags.Instance | BindingFlags.NonPublic).Length > 0;

    private readonly JsonSerializerOptions _options = CheckedOptions.Of(role);
    private readonly JsonCodec<T> _json = (JsonCodec<T>)Codec.Json<T>(CheckedOptions.Of(role));
    private readonly Lazy<JsonShape?> _shape = new(
        () => JsonShape.Of(CheckedOptions.Of(role).GetTypeInfo(Nullable.GetUnderlyingType(typeof(T)) ?? typeof(T))),
        LazyThreadSafetyMode.PublicationOnly);

    public JsonVersions Versions => field ??= CheckedVersions();

    /// <summary>Why no value of the type can be encoded and decoded; null if some can.</summary>
    public static string? FindFault()
    {
        try
        {
            JsonTypeInfo contract = CheckedOptions.Plain.GetTypeInfo<T>();
            if (contract.Kind is not JsonTypeInfoKind.Object)
            {
                return null;
            }

            if (HasPrivateFields && contract.Properties is [{ Name: DefaultMembers.Name }])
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

    public void Write(T value, IBufferWriter<byte> to) => to.Write(Write(value, out _));

    /// <param name="copy">What was read back. It shares nothing with the value.</param>
    public byte[] Write(T value, out T copy)
    {
        byte[] written;
        JsonLoss? loss;
        JsonVersions versions = Versions;
        try
        {
            written = versions.ToStored(JsonSerializer.SerializeToUtf8Bytes(value, _options));
            copy = _json.Read(Upgraded(written, strictBelow: versions.Current));
            loss = FindLoss(value, copy);
        }
        catch (Exception fault) when (fault is not OutOfMemoryException)
        {
            // Getters, setters and constructors may throw anything.
            throw Refusal(SerializerFailure.Explain(fault, value, _shape.Value), fault);
        }

        if (loss is not null)
        {
            bool isDowngraded = versions.Written < versions.Current;
            string first = isDowngraded ? "check that its upgrade reverses its downgrade, because " : "";
            throw Refusal(first + loss, cause: null);
        }

        return written;
    }

    public T Read(ReadOnlySpan<byte> from)
    {
        // Later programs write a later version. So what is unknown in an earlier one cannot be an addition of theirs.
        ReadOnlySpan<byte> json = Upgraded(from, strictBelow: Versions.Written);
        return JsonReadCheck.Find(json, _shape.Value, role) switch
        {
            null => _json.Read(json),
            { IsUnknownMember: true } loss when role is JsonRole.Command => throw new UnknownMemberException($"{loss}"),
            var loss => throw new FormatException($"{loss}"),
        };
    }

    /// <summary>Reads what a person has written, in which an unknown member is a mistake.</summary>
    public T ReadStrictly(ReadOnlySpan<byte> from)
    {
        ReadOnlySpan<byte> json = Versions.ToCurrent(from, out _);
        return JsonReadCheck.Find(json, _shape.Value, JsonRole.Command) is { } loss
            ? throw new FormatException($"{loss}")
            : _json.Read(json);
    }

    /// <summary>Reads a value as if no member had been renamed.</summary>
    public T ReadUnchecked(ReadOnlySpan<byte> from) => _json.Read(Versions.ToCurrent(from, out _));

    public ReadOnlySpan<byte> KeepUnknown(ReadOnlySpan<byte> stored, ReadOnlySpan<byte> written)
    {
        if (Versions.Current == 1)
        {
            return _json.KeepUnknown(stored, written, _shape.Value, listsCarried: true);
        }

        ReadOnlySpan<byte> own = Versions.ToCurrent(written, out _);
        ReadOnlySpan<byte> merged =
            _json.KeepUnknown(Versions.ToCurrent(stored, out _), own, _shape.Value, listsCarried: true);
        return merged == own ? written : Versions.ToStored(merged.ToArray());
    }

    private static JobException Refusal(string why, Exception? cause) => new(
        "AO-JOB-0303", $"{TypeNames.Of(typeof(T))} does not survive as JSON: {why} Or pass a codec.", cause: cause);

    private JsonVersions CheckedVersions() =>
        role is not JsonRole.Report && JsonVersions.FindNested(_shape.Value) is { } nested
            ? throw Refusal(
                $"it contains {TypeNames.Of(nested)}, whose upgrades run only if that is stored by itself. Move them "
                    + "to the outer type.",
                cause: null)
            : JsonVersions.Of(Nullable.GetUnderlyingType(typeof(T)) ?? typeof(T));

    // A member that an upgrade has left behind would be carried along forever, with its outdated data.
    private ReadOnlySpan<byte> Upgraded(ReadOnlySpan<byte> stored, int strictBelow)
    {
        ReadOnlySpan<byte> json = Versions.ToCurrent(stored, out int version);
        return version < strictBelow && role is JsonRole.Stored
            && JsonReadCheck.Find(json, _shape.Value, JsonRole.Command) is { IsUnknownMember: true } left
            ? throw new FormatException(
                $"An upgrade must remove the members that it replaces. After those from version {version}, {left}")
            : json;
    }

    private JsonLoss? FindLoss(T value, T again)
    {
        if (FieldComparison.Find(value, again, typeof(T)) is null)
        {
            return null;
        }

        // Writing the value has run its getters, which may have filled lazy fields. The copy gets the same chance.
        _ = JsonSerializer.SerializeToUtf8Bytes(again, _options);
        return FieldComparison.Find(value, again, typeof(T));
    }
}
