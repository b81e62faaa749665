using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using Google.Protobuf;

namespace ActorOrchestrator.Entities.Projections;

/// <summary>The checkpoint of a projection's job. Pure.</summary>
/// <param name="Revision">Of etcd. All changes up to it are applied, unless the projection is rebuilding.</param>
/// <param name="CompleteAt">When all changes that had arrived were last applied.</param>
internal sealed record ProjectionCheckpoint(long Revision, DateTimeOffset CompleteAt, bool IsRebuilding)
{
    public static ProjectionCheckpoint? Decode(ByteString? value) =>
        ProjectionJson.Decode(value, ProjectionJson.Default.ProjectionCheckpoint);

    public ByteString Encode() => ProjectionJson.Encode(this, ProjectionJson.Default.ProjectionCheckpoint);
}

/// <summary>Turns the revisions of etcd into those of a projection, which a restore does not take back. It has its own
/// key, so that it outlasts a reset of the job. Pure.</summary>
/// <remarks>Each rebuild continues at the time of day in microseconds. etcd makes fewer than a million revisions a
/// second, so that is above all earlier ones, also those that a restored store has forgotten.</remarks>
/// <param name="Epoch">Of the <c>RestoreMark</c>.</param>
/// <param name="Offset">Added to the revisions of etcd.</param>
internal sealed record ProjectionNumbering(string Kind, long Epoch, long Offset)
{
    public static ProjectionNumbering? Decode(ByteString? value) =>
        ProjectionJson.Decode(value, ProjectionJson.Default.ProjectionNumbering);

    /// <param name="revision">The current one of etcd.</param>
    public static ProjectionNumbering ForRebuild(
        ProjectionNumbering? former, string kind, long epoch, long revision, DateTimeOffset now)
    {
        long byClock = ((now - DateTimeOffset.UnixEpoch).Ticks / TimeSpan.TicksPerMicrosecond) - revision;

        // Within one history of the store, a clock that is behind does no harm.
        return new(kind, epoch, former?.Epoch == epoch ? Math.Max(former.Offset, byClock) : byClock);
    }

    public ByteString Encode() => ProjectionJson.Encode(this, ProjectionJson.Default.ProjectionNumbering);
}

/// <summary>How far a projection is behind.</summary>
internal sealed record ProjectionLag(string Name, ProjectionCheckpoint Checkpoint)
{
    // The clock of its process may be ahead.
    public TimeSpan At(DateTimeOffset now) => Checkpoint.CompleteAt < now ? now - Checkpoint.CompleteAt : TimeSpan.Zero;
}

/// <summary>Projection format 1. A value that cannot be read counts as none, which causes a rebuild.</summary>
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase, RespectRequiredConstructorParameters = true)]
[JsonSerializable(typeof(ProjectionCheckpoint))]
[JsonSerializable(typeof(ProjectionNumbering))]
internal sealed partial class ProjectionJson : JsonSerializerContext
{
    public static T? Decode<T>(ByteString? value, JsonTypeInfo<T> contract)
        where T : class
    {
        try
        {
            return value is null ? null : JsonSerializer.Deserialize(value.Span, contract);
        }
        catch (JsonException)
        {
            return null;
        }
    }

    public static ByteString Encode<T>(T value, JsonTypeInfo<T> contract) =>
        ByteString.CopyFrom(JsonSerializer.SerializeToUtf8Bytes(value, contract));
}
