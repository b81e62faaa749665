using System.Buffers;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace ActorOrchestrator.Keys.Json;

/// <summary>The JSON codec of a program's states, values, checkpoints and messages. It checks results.</summary>
/// <remarks>System.Text.Json silently skips what it cannot write or read. So a write is right if reading it gives an
/// equal value, in all its fields. A read is right if encoding its result gives the stored JSON back, apart from the
/// differences that the program has declared.</remarks>
/// <param name="setting">Null for the default options.</param>
internal sealed class CheckedJson<T>(JsonRole role = JsonRole.Stored, JsonSetting? setting = null) : ICodec<T>
{
    private static readonly Type Declared = Nullable.GetUnderlyingType(typeof(T)) ?? typeof(T);

    public JsonVersions Versions => field ??= CheckedVersions();

    private JsonContracts Contracts => field ??= setting?.Contracts ?? JsonContracts.Default;

    private JsonTypeInfo<T> Contract => field ??= Contracts.For(role).GetTypeInfo<T>();

    public CheckedJson<T> As(JsonRole other) => new(other, setting);

    /// <summary>Why values of the type cannot be stored; null if they can.</summary>
    public string? FindFault()
    {
        try
        {
            _ = Versions;
            return ContractCheck.FindFault(Declared, Contracts.Plain);
        }
        catch (Exception fault) when (fault is NotSupportedException or InvalidOperationException or JobException)
        {
            return fault.Message.TrimEnd('.');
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
            written = versions.ToStored(JsonSerializer.SerializeToUtf8Bytes(value, Contract));
            ReadOnlySpan<byte> json = versions.ToCurrent(written, out int version);
            copy = Decode(json);

            // This also runs the copy's getters, which may fill lazy fields as they have done in the value.
            JsonReading? reading = Compare(json, copy);
            loss = FieldComparison.Find(value, copy, typeof(T), Contract.Options, role is not JsonRole.Report);
            if (loss is null)
            {
                Judge(reading, version, strictBelow: versions.Current);
            }
        }
        catch (Exception fault) when (fault is not OutOfMemoryException)
        {
            // Getters, setters and constructors may throw anything.
            throw Refusal(SerializerFailure.Explain(fault, value, typeof(T), Contracts), fault);
        }

        if (loss is not null)
        {
            bool isDowngraded = versions.Written < versions.Current;
            string first = isDowngraded ? "check that its upgrade reverses its downgrade, because " : "";
            throw Refusal(first + loss, cause: null);
        }

        return written;
    }

    public T Read(ReadOnlySpan<byte> from) => Read(from, out _);

    /// <param name="hasUnknown">Whether the bytes have members that the type lacks.</param>
    public T Read(ReadOnlySpan<byte> from, out bool hasUnknown)
    {
        ReadOnlySpan<byte> json = Versions.ToCurrent(from, out int version);
        T value = Decode(json);
        JsonReading? reading = Compare(json, value);

        // Later programs write a later version. So what is unknown in an earlier one cannot be an addition of theirs.
        Judge(reading, version, strictBelow: Versions.Written);
        hasUnknown = reading is { HasUnknown: true };
        return value;
    }

    /// <summary>Reads what a person has written, in which an unknown member is a mistake.</summary>
    public T ReadStrictly(ReadOnlySpan<byte> from)
    {
        ReadOnlySpan<byte> json = Versions.ToCurrent(from, out _);
        T value = Decode(json);
        var verdict = new ReadVerdict(new JsonReading(json, value!, typeof(T), Contracts), role, Contracts);
        return verdict.FindStrictly() is { } fault ? throw fault : value;
    }

    /// <summary>Reads a value as if no member had been renamed.</summary>
    public T ReadUnchecked(ReadOnlySpan<byte> from) => Decode(Versions.ToCurrent(from, out _));

    // Two versions may run the same reactor, which must come to rest when neither has anything to change.
    public ReadOnlySpan<byte> KeepUnknown(ReadOnlySpan<byte> stored, ReadOnlySpan<byte> written) =>
        KeepUnknown(stored, written, leavesUnchanged: true);

    /// <param name="leavesUnchanged">If not, an unchanged value also gets its <see cref="UnknownMembers.Carried"/>.
    /// </param>
    /// <exception cref="UnknownMemberException">Only a version that knows a member can keep it in this change.
    /// </exception>
    public ReadOnlySpan<byte> KeepUnknown(ReadOnlySpan<byte> stored, ReadOnlySpan<byte> written, bool leavesUnchanged)
    {
        ReadOnlySpan<byte> json = Versions.ToCurrent(stored, out _);
        if (stored.SequenceEqual(written) || Compare(json, Decode(json)) is not { HasUnknown: true } before)
        {
            return written;
        }

        JsonReading after = ReadingOf(written);
        if (leavesUnchanged && Equals(before.Known.Root!.ToJsonString(), after.Known.Root!.ToJsonString()))
        {
            return stored;
        }

        int carried = UnknownMembers.Carry(before, after);
        byte[] merged = Versions.ToStored(JsonVersions.BytesOf(after.Stored));
        JsonReading check = ReadingOf(merged);
        if (check.Differences.Exists(one => one.Kind is DifferenceKind.Changed or DifferenceKind.Repeated)
            || check.Known.Objects.Sum(one => one.Unknown.Count) != carried)
        {
            throw new UnknownMemberException(
                "The stored value has members that this version lacks, and they do not survive this change. Deploy a "
                + "version that has them.");
        }

        return merged;
    }

    private static JobException Refusal(string why, Exception? cause) => new(
        "AO-JOB-0303", $"{TypeNames.Of(typeof(T))} does not survive as JSON: {why} Or pass a codec.", cause: cause);

    private JsonVersions CheckedVersions() =>
        role is not JsonRole.Report && ContractCheck.FindNestedVersioned(Declared, Contracts.Plain) is { } nested
            ? throw Refusal(
                $"it contains {TypeNames.Of(nested)}, whose upgrades run only if that is stored by itself. Move them "
                    + "to the outer type.",
                cause: null)
            : JsonVersions.Of(Declared);

    private T Decode(ReadOnlySpan<byte> json) =>
        JsonSerializer.Deserialize(json, Contract) ?? throw new FormatException("It is null.");

    private JsonReading ReadingOf(ReadOnlySpan<byte> stored)
    {
        ReadOnlySpan<byte> json = Versions.ToCurrent(stored, out _);
        return new JsonReading(json, Decode(json)!, typeof(T), Contracts);
    }

    /// <returns>Null if the value gives exactly these bytes, as it does whenever the same version has written them.
    /// </returns>
    private JsonReading? Compare(ReadOnlySpan<byte> json, T value)
    {
        bool isExact;
        try
        {
            isExact = json.SequenceEqual(JsonSerializer.SerializeToUtf8Bytes(value, Contract));
        }
        catch (Exception fault) when (fault is not OutOfMemoryException)
        {
            // A computed getter may need a member that the JSON lacks. The comparison runs none, and names the member.
            isExact = false;
        }

        return isExact ? null : new JsonReading(json, value!, typeof(T), Contracts);
    }

    private void Judge(JsonReading? reading, int version, int strictBelow)
    {
        if (reading is null)
        {
            return;
        }

        // A member that an upgrade has left behind would be carried along forever, with its outdated data.
        if (version < strictBelow && role is JsonRole.Stored
            && reading.Differences.Find(one => one.Kind is DifferenceKind.Unknown) is { } left)
        {
            throw new FormatException(
                $"An upgrade must remove the members that it replaces. After those from version {version}, "
                + $"{left.At.GetPath()} still has {left.Member}, which {left.Owner!.Shape.Name} lacks.");
        }

        if (new ReadVerdict(reading, role, Contracts).Find() is { } fault)
        {
            throw fault;
        }
    }
}
