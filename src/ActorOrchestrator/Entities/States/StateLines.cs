using System.Buffers;
using System.Runtime.InteropServices;
using System.Text.Json;
using System.Text.Unicode;
using ActorOrchestrator.Activations;
using ActorOrchestrator.Keys;
using ActorOrchestrator.Keys.Json;
using Google.Protobuf;

namespace ActorOrchestrator.Entities.States;

/// <summary>The lines of an export: one JSON object for each state, which has all of its bytes. Pure.</summary>
/// <remarks>A line has <c>id</c>, <c>version</c>, and either <c>state</c> or <c>base64</c>. Release 0.6.0 has left out
/// version 1.</remarks>
internal static class StateLines
{
    // A state may be as deep as the default allows, and the line is one level more.
    private static readonly JsonDocumentOptions LineOptions = new() { AllowDuplicateProperties = false, MaxDepth = 65 };

    public static ByteString Write(IEnumerable<StoredState> states)
    {
        var lines = new ArrayBufferWriter<byte>();
        using var line = new Utf8JsonWriter(lines);
        foreach (StoredState stored in states)
        {
            line.WriteStartObject();
            line.WriteString("id", stored.Id);
            int version = JsonVersions.VersionOf(stored.State!.Span, out ReadOnlySpan<byte> json);
            if (FitsIntoLine(json))
            {
                line.WriteNumber("version", version);
                line.WritePropertyName("state");
                line.WriteRawValue(json, skipInputValidation: true);
            }
            else
            {
                // The bytes are whole, so an import must add no prefix to them.
                line.WriteNumber("version", 1);
                line.WriteBase64String("base64", stored.State.Span);
            }

            line.WriteEndObject();
            line.Flush();
            line.Reset();
            lines.Write("\n"u8);
        }

        return UnsafeByteOperations.UnsafeWrap(lines.WrittenMemory);
    }

    /// <exception cref="FormatException">It is no such line, or exceeds a limit.</exception>
    public static (string Id, ImportedState State) Parse(string text)
    {
        try
        {
            using var line = JsonDocument.Parse(text, LineOptions);
            (string id, ImportedState state) = Read(line.RootElement);
            JobAddress.RequireName(id, "id of an entity");
            StoredValues.RequireCheckpointSize(id, state.Bytes, "state");
            return (id, state);
        }
        catch (JsonException wrong)
        {
            // Only an error of syntax has a position. The text of the others names a member that occurs twice.
            throw wrong.BytePositionInLine is { } position
                ? Misshapen($"It is not valid JSON from byte {position + 1} on.", wrong)
                : Misshapen(wrong.Message, wrong);
        }
        catch (InvalidOperationException wrong)
        {
            throw Misshapen("It has an escape that is not valid Unicode.", wrong);
        }
        catch (Exception wrong) when (wrong is JobException or ArgumentException)
        {
            throw new FormatException(wrong.Message, wrong);
        }
    }

    /// <summary>The refusal of a line, which also says what is expected.</summary>
    public static FormatException Misshapen(string reason, Exception? cause = null) => new(
        reason + """ Each line must be one JSON object, such as {"id":"ann","version":1,"state":{"cents":500}}.""",
        cause);

    private static (string Id, ImportedState State) Read(JsonElement line)
    {
        if (line.ValueKind is not JsonValueKind.Object)
        {
            throw Misshapen("It is not an object.");
        }

        foreach (JsonProperty member in line.EnumerateObject())
        {
            if (member.Name is not ("id" or "version" or "state" or "base64"))
            {
                throw Misshapen($"It has the unknown member \"{ErrorText.Shorten(member.Name, 100)}\".");
            }
        }

        if (!line.TryGetProperty("id", out JsonElement id) || id.ValueKind is not JsonValueKind.String)
        {
            throw Misshapen("It needs an id in quotes.");
        }

        int? version = ReadVersion(line);
        byte[] stored = JsonVersions.WithPrefix(version ?? 1, ReadState(line));
        LineForm form = version is null ? LineForm.WithoutVersion : LineForm.WithVersion;
        return (id.GetString()!, new ImportedState(form, UnsafeByteOperations.UnsafeWrap(stored)));
    }

    private static int? ReadVersion(JsonElement line)
    {
        if (!line.TryGetProperty("version", out JsonElement stated))
        {
            return null;
        }

        return stated.ValueKind is JsonValueKind.Number && stated.TryGetInt32(out int version) && version >= 1
            ? version
            : throw Misshapen("Its version must be a whole number from 1 on.");
    }

    private static byte[] ReadState(JsonElement line)
    {
        bool hasJson = line.TryGetProperty("state", out JsonElement json) && json.ValueKind is not JsonValueKind.Null;
        if (hasJson == line.TryGetProperty("base64", out JsonElement base64))
        {
            throw Misshapen("It needs either a state, or base64 for a codec that does not write JSON.");
        }

        if (hasJson)
        {
            return JsonMarshal.GetRawUtf8Value(json).ToArray();
        }

        return base64.ValueKind is JsonValueKind.String && base64.TryGetBytesFromBase64(out byte[]? bytes)
            ? bytes
            : throw Misshapen("Its base64 cannot be decoded.");
    }

    // Another codec may write anything, also JSON with line breaks.
    private static bool FitsIntoLine(ReadOnlySpan<byte> state)
    {
        if (state is [] or [(byte)' ', ..] or [.., (byte)' '] || state.ContainsAnyInRange((byte)0, (byte)0x1f)
            || !Utf8.IsValid(state) || state.SequenceEqual("null"u8))
        {
            return false;
        }

        try
        {
            var reader = new Utf8JsonReader(state);
            return reader.Read() && reader.TrySkip() && !reader.Read();
        }
        catch (JsonException)
        {
            return false;
        }
    }
}
