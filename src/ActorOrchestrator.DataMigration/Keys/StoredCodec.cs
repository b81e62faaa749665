using System.Buffers;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using ActorOrchestrator.Keys.Json;

namespace ActorOrchestrator.DataMigration.Keys;

/// <summary>JSON of values that say which form they have. A newer one is set aside, never guessed at (K5).</summary>
internal sealed class StoredCodec<T>(JsonTypeInfo<T> contract) : ICodec<T>
    where T : Stored
{
    // People read statements and names of tables in the store; no browser takes them for its own.
    private static readonly JsonWriterOptions Readable =
        new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    private readonly ICodec<T> _json = OwnJson.Of(contract);

    public void Write(T value, IBufferWriter<byte> to)
    {
        using var json = new Utf8JsonWriter(to, Readable);
        JsonSerializer.Serialize(json, value, contract);
    }

    public T Read(ReadOnlySpan<byte> from)
    {
        T value = _json.Read(from);
        return value.Form <= value.NewestForm
            ? value
            : throw new FormatException(
                $"AO-SCH-4045  It has format version {value.Form}, but this program understands {value.NewestForm}.");
    }
}
