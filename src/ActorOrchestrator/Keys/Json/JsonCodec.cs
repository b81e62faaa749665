using System.Buffers;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace ActorOrchestrator.Keys.Json;

/// <summary>JSON that two versions of a program can share.</summary>
internal sealed class JsonCodec<T>(JsonTypeInfo<T> contract) : ICodec<T>
{
    // A contract is complete only once it is used.
    private readonly Lazy<JsonShape?> _shape = new(() => JsonShape.Of(contract), LazyThreadSafetyMode.PublicationOnly);

    private JsonReaderOptions Reading => new()
    {
        AllowTrailingCommas = contract.Options.AllowTrailingCommas,
        CommentHandling = JsonCommentHandling.Skip,
        MaxDepth = contract.Options.MaxDepth,
    };

    public void Write(T value, IBufferWriter<byte> to)
    {
        using var json = new Utf8JsonWriter(to);
        JsonSerializer.Serialize(json, value, contract);
    }

    public T Read(ReadOnlySpan<byte> from)
    {
        T value = JsonSerializer.Deserialize(from, contract) ?? throw new FormatException("It is null.");
        JsonShape? shape = _shape.Value;
        if ((MissingMembers.MayHave(value, shape) || MissingMembers.MayBeForeign(new(from, Reading), shape))
            && MissingMembers.Find(Parse(from), shape) is { } path)
        {
            throw new FormatException(
                $"It lacks {path}, which {typeof(T).Name} needs. If older values lack it, make the member nullable or "
                + "give its constructor parameter a default.");
        }

        return value;
    }

    public ReadOnlySpan<byte> KeepUnknown(ReadOnlySpan<byte> stored, ReadOnlySpan<byte> written) =>
        KeepUnknown(stored, written, _shape.Value, listsCarried: false);

    public ReadOnlySpan<byte> KeepUnknown(
        ReadOnlySpan<byte> stored, ReadOnlySpan<byte> written, JsonShape? shape, bool listsCarried)
    {
        var reader = new Utf8JsonReader(stored, Reading);
        if (shape is null || stored.SequenceEqual(written)
            || !reader.Read() || !UnknownMembers.MayHave(ref reader, shape))
        {
            return written;
        }

        JsonElement before = Parse(stored);
        ReadOnlySpan<byte> merged = UnknownMembers.Merge(before, Parse(written), shape, listsCarried);
        return JsonElement.DeepEquals(before, Parse(merged)) ? stored : merged;
    }

    private JsonElement Parse(ReadOnlySpan<byte> json)
    {
        var reader = new Utf8JsonReader(json, Reading);
        return JsonElement.ParseValue(ref reader);
    }
}
