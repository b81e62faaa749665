using System.Text.Json;
using System.Text.Json.Serialization;
using Google.Protobuf;

namespace ActorOrchestrator.Commits;

/// <summary>Which releases of this library have written to a store, and can read it. Pure.</summary>
/// <remarks>A release cannot know what later ones will store. So each writer says which release can still read its
/// keys. Both versions only grow, because a rollback does not remove what the newer release has written.</remarks>
/// <param name="Newest">The newest release that has written.</param>
/// <param name="OldestReader">The oldest release that can read all of it.</param>
internal sealed record StoredRelease(Version Newest, Version OldestReader)
{
    /// <summary>What this release writes. Raise the oldest reader with each format that it would misread.</summary>
    public static StoredRelease Own { get; } = new(
        Version.Parse(typeof(StoredRelease).Assembly.GetName().Version!.ToString(3)), new Version(0, 6, 0));

    /// <returns>Null if the value is no such record.</returns>
    public static StoredRelease? Read(ByteString value)
    {
        try
        {
            return JsonSerializer.Deserialize(value.Span, ReleaseJson.Default.StoredRelease);
        }
        catch (JsonException)
        {
            return null;
        }
    }

    public ByteString Write() =>
        ByteString.CopyFrom(JsonSerializer.SerializeToUtf8Bytes(this, ReleaseJson.Default.StoredRelease));
}

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase, RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true)]
[JsonSerializable(typeof(StoredRelease))]
internal sealed partial class ReleaseJson : JsonSerializerContext;
