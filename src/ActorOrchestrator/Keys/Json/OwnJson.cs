using System.Buffers;
using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace ActorOrchestrator.Keys.Json;

/// <summary>The JSON of this library's own keys. Their formats have versions and fixtures, and their readers convert
/// those of older releases, so the checks for a program's types do not apply.</summary>
internal static class OwnJson
{
    private static readonly ConditionalWeakTable<JsonSerializerOptions, JsonSerializerOptions> Reading = [];

    public static ICodec<T> Of<T>(JsonTypeInfo<T> contract) => new OwnCodec<T>(contract);

    // A value that someone has put by hand must be malformed, instead of reaching a reactor with a null inside.
    private static JsonSerializerOptions Requiring(JsonSerializerOptions options) => new(options)
    {
        TypeInfoResolver = options.TypeInfoResolver!.WithAddedModifier(static contract =>
        {
            foreach (JsonMember member in new ObjectShape(contract).Members)
            {
                member.Property.IsRequired |=
                    member is { Zero: null, IsConditional: false, Property.IsGetNullable: false }
                    && member.Property.AssociatedParameter is { HasDefaultValue: false, IsMemberInitializer: false };
            }
        }),
    };

    private sealed class OwnCodec<T>(JsonTypeInfo<T> contract) : ICodec<T>
    {
        private JsonSerializerOptions Options => field ??= Reading.GetValue(contract.Options, Requiring);

        private ICodec<T> Checked => field ??= Codec.Json(contract);

        public void Write(T value, IBufferWriter<byte> to)
        {
            using var json = new Utf8JsonWriter(to);
            JsonSerializer.Serialize(json, value, contract);
        }

        public T Read(ReadOnlySpan<byte> from) =>
            JsonSerializer.Deserialize<T>(from, Options) ?? throw new FormatException("It is null.");

        public ReadOnlySpan<byte> KeepUnknown(ReadOnlySpan<byte> stored, ReadOnlySpan<byte> written) =>
            stored.SequenceEqual(JsonSerializer.SerializeToUtf8Bytes(Read(stored), contract))
                ? written
                : Checked.KeepUnknown(stored, written);
    }
}
