using System.Text.Json;
using System.Text.Json.Serialization;
using ActorOrchestrator.Entities.Ids;
using ActorOrchestrator.Inboxes;
using Google.Protobuf;

namespace ActorOrchestrator.Entities;

/// <summary>What a partition stores for alerts and tools while some of its entities are behind, or while it has many
/// ids. So they need neither watch nor read the commands and the ids. Pure.</summary>
/// <param name="Commands">That wait in the partition.</param>
/// <param name="Weight">Of those commands.</param>
/// <param name="InboxLimit">Of each entity.</param>
/// <param name="Entities">A few of those that have waited or failed for longest, and the fullest.</param>
internal sealed record PartitionReport(long Commands, long Weight, int InboxLimit, IReadOnlyList<LateEntity> Entities)
{
    /// <summary>A few entities whose states are near their limit; null for none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<string>? LargeStates { get; init; }

    /// <summary>Null while they are too few to matter.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IdReport? Ids { get; init; }

    /// <returns>Null if it is damaged. Its partition replaces it with the next change.</returns>
    public static PartitionReport? Decode(ByteString value)
    {
        try
        {
            return JsonSerializer.Deserialize(value.Span, EntityJson.Default.PartitionReport);
        }
        catch (JsonException)
        {
            return null;
        }
    }

    public ByteString Encode() =>
        ByteString.CopyFrom(JsonSerializer.SerializeToUtf8Bytes(this, EntityJson.Default.PartitionReport));
}

/// <summary>The ids of a partition, and the member that has them in memory.</summary>
/// <param name="HostLimit">The bytes that this member has for the ids of all its partitions.</param>
internal sealed record IdReport(IdOutlook Outlook, string Host, long HostLimit);

/// <summary>An entity, and its command or reminder that is not handled yet.</summary>
/// <param name="Key">Of that entry.</param>
/// <param name="Since">When the entry became ready.</param>
/// <param name="Error">Of its last attempt.</param>
/// <param name="Weight">Of all commands of the entity, if that is known.</param>
/// <param name="RunningSince">When its handler began, if that is running.</param>
internal sealed record LateEntity(
    string Id, string Key, DateTimeOffset Since, string? Error, int Weight = 0, DateTimeOffset? RunningSince = null)
{
    public static LateEntity Of(StoredMessage entry) =>
        new(entry.Header?.Entity ?? "", entry.Key, entry.ReadyAt, entry.Header?.Error);
}
