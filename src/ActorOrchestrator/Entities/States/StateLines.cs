using System.Buffers;
using System.Runtime.InteropServices;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Unicode;
using ActorOrchestrator.Activations;
using ActorOrchestrator.Keys;
using ActorOrchestrator.Keys.Json;
using Google.Protobuf;

namespace ActorOrchestrator.Entities.States;

/// <summary>Export format 1: a line of JSON for each state, from which an import gets the same bytes. Pure.</summary>
/// <remarks>A line has <c>id</c>, and either <c>state</c> with <c>version</c> from 2 on, or <c>base64</c>.</remarks>
internal static class StateLines
{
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
                if (version > 1)
                {
                    line.WriteNumber("version", version);
                }

                line.WritePropertyName("state");
                line.WriteRawValue(json, skipInputValidation: true);
            }
            else
            {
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
    public static (string Id, byte[] State) Parse(string text)
    {
        try
        {
            StateLine? line = JsonSerializer.Deserialize(text, StateLineJson.Default.StateLine);
            byte[] state = line switch
            {
                { State: { } json, Base64: null, Version: >= 1 } =>
                    JsonVersions.WithPrefix(line.Version, JsonMarshal.GetRawUtf8Value(json).ToArray()),
                { State: null, Base64: { } bytes, Version: 1 } => bytes,
                _ => throw new FormatException("It needs either a state, whose version is at least 1, or base64."),
            };
            JobAddress.RequireName(line.Id, "id of an entity");
            StoredValues.RequireCheckpointSize(line.Id, UnsafeByteOperations.UnsafeWrap(state), "state");
            return (line.Id, state);
        }
        catch (Exception wrong) when (wrong is JsonException or JobException or ArgumentException)
        {
            throw new FormatException(wrong.Message, wrong);
        }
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

internal sealed record StateLine(string Id, JsonElement? State = null, byte[]? Base64 = null, int Version = 1);

// A state may be as deep as the default allows, and the line is one level more.
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase, RespectRequiredConstructorParameters = true,
    RespectNullableAnnotations = true, UnmappedMemberHandling = JsonUnmappedMemberHandling.Disallow,
    AllowDuplicateProperties = false, MaxDepth = 65)]
[JsonSerializable(typeof(StateLine))]
internal sealed partial class StateLineJson : JsonSerializerContext;
