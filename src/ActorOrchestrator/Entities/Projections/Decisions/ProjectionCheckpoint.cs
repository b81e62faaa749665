using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using ActorOrchestrator.Activations;
using Google.Protobuf;

namespace ActorOrchestrator.Entities.Projections;

/// <summary>The checkpoint of a projection's job. Pure.</summary>
/// <remarks>Release 0.6.0 knows only the three parameters, and drops the other members when it saves. So the parameters
/// never claim what only <see cref="Progress"/> makes true.</remarks>
/// <param name="Revision">Of etcd. All changes up to it are applied, unless the projection is rebuilding.</param>
/// <param name="CompleteAt">When all changes that had arrived were last applied.</param>
internal sealed record ProjectionCheckpoint(long Revision, DateTimeOffset CompleteAt, bool IsRebuilding)
{
    // A busy projection saves once a second, and etcd keeps each save until it compacts.
    private const int MaxFailedCharacters = 8_000;

    /// <summary>Null unless a rebuild or a failed state keeps <see cref="Revision"/> from moving.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ProjectionProgress? Progress { get; init; }

    /// <summary>Only for operators.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ProjectionFailure? Failure { get; init; }

    public static ProjectionCheckpoint? Decode(ByteString? value) =>
        ProjectionJson.Decode(value, ProjectionJson.Default.ProjectionCheckpoint);

    public ByteString Encode() => ProjectionJson.Encode(this, ProjectionJson.Default.ProjectionCheckpoint);

    /// <returns>Null for a rebuild that 0.6.0 has begun, because that release stores no position.</returns>
    public ProjectionProgress? FindStart() =>
        Progress ?? (IsRebuilding ? null : new ProjectionProgress(Revision, Failed: [], Rebuild: null));

    /// <summary>Moves the checkpoint, unless too many states have failed to list them. The next owner then begins at
    /// the earlier position, and so meets those states again.</summary>
    /// <param name="takenAt">When the changes up to the new position had arrived.</param>
    public ProjectionCheckpoint MoveTo(ProjectionProgress progress, DateTimeOffset takenAt)
    {
        if (progress.Failed.Count == 0 && progress.Rebuild is null)
        {
            return new ProjectionCheckpoint(progress.Revision, takenAt, IsRebuilding: false);
        }

        bool fits = progress.Failed.Sum(id => id.Length) <= MaxFailedCharacters;
        return fits ? this with { Progress = progress } : this;
    }
}

/// <summary>Where a projection continues.</summary>
/// <param name="Revision">Of etcd. The changes up to it are applied, apart from those of the failed ids.</param>
internal sealed record ProjectionProgress(long Revision, IReadOnlyList<string> Failed, ProjectionRebuild? Rebuild);

/// <summary>A rebuild that has not swept yet.</summary>
/// <param name="SweepBelow">Each state that was read since the rebuild began has at least this revision.</param>
/// <param name="After">The last id that was listed; null before the first.</param>
/// <param name="IsListed">Whether no id follows, so that only the sweep is left.</param>
internal sealed record ProjectionRebuild(long SweepBelow, string? After, bool IsListed);

/// <summary>Why a projection is behind.</summary>
/// <param name="Error">Of the last batch, unless a call has succeeded since; else of the first entity.</param>
/// <param name="States">How many wait for a retry.</param>
/// <param name="Entities">Some of those that have failed alone.</param>
internal sealed record ProjectionFailure(string Error, int States, IReadOnlyList<string> Entities)
{
    public static string TextOf(Exception fault) => ErrorText.Shorten(ErrorText.Of(fault), 300);
}

/// <summary>Turns the revisions of etcd into those of a projection, which a restore does not take back. It has its own
/// key, so that it outlasts a reset of the job. Pure.</summary>
/// <remarks>Each start continues at the time of day in microseconds. etcd makes fewer than a million revisions a
/// second, so that is above all earlier ones, also those that a restored store has forgotten. A data folder that was
/// put back leaves no trace, which is why a start without a rebuild does so too.</remarks>
/// <param name="Epoch">Of the <c>RestoreMark</c>.</param>
/// <param name="Offset">Added to the revisions of etcd.</param>
internal sealed record ProjectionNumbering(string Kind, long Epoch, long Offset)
{
    public static ProjectionNumbering? Decode(ByteString? value) =>
        ProjectionJson.Decode(value, ProjectionJson.Default.ProjectionNumbering);

    /// <param name="revision">The current one of etcd.</param>
    public static ProjectionNumbering ForStart(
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
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase, RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true)]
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
