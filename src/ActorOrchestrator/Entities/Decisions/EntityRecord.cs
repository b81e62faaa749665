using System.Text.Json;
using System.Text.Json.Serialization;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Inboxes;
using Google.Protobuf;

namespace ActorOrchestrator.Entities;

/// <summary>The one key of an entity: a line with its reminders as JSON, which is empty without any, then a plus sign
/// and the state, if it has one. Pure.</summary>
/// <param name="State">Null until the first change, and after a deletion.</param>
/// <param name="Reminders">By name. A reminder that is not listed here is never delivered.</param>
internal sealed record EntityRecord(ByteString? State, ImmutableSortedDictionary<string, ReminderPointer> Reminders)
{
    public static EntityRecord None { get; } =
        new(State: null, ImmutableSortedDictionary.Create<string, ReminderPointer>(StringComparer.Ordinal));

    /// <exception cref="JobException">It is damaged.</exception>
    public static EntityRecord Of(KeyValue? stored)
    {
        if (stored is null)
        {
            return None;
        }

        int end = stored.Value.Span.IndexOf((byte)'\n');
        EntityRecord record = None with { State = StateOf(stored) };
        if (end == 0)
        {
            return record;
        }

        try
        {
            IReadOnlyDictionary<string, ReminderPointer> reminders =
                JsonSerializer.Deserialize(stored.Value.Span[..end], EntityJson.Default.Reminders)
                ?? throw Damaged(stored, cause: null);
            return record with { Reminders = None.Reminders.AddRange(reminders) };
        }
        catch (JsonException fault)
        {
            throw Damaged(stored, fault);
        }
    }

    /// <summary>Reads only the state.</summary>
    /// <exception cref="JobException">It is damaged.</exception>
    public static ByteString? StateOf(KeyValue? stored)
    {
        if (stored is null)
        {
            return null;
        }

        int end = stored.Value.Span.IndexOf((byte)'\n');
        ReadOnlySpan<byte> rest = stored.Value.Span[(end + 1)..];
        if (end < 0 || rest is [not (byte)'+', ..])
        {
            throw Damaged(stored, cause: null);
        }

        return rest.IsEmpty ? null : ByteString.CopyFrom(rest[1..]);
    }

    /// <returns>Null if the entity needs no key.</returns>
    public ByteString? Encode()
    {
        if (State is null && Reminders.IsEmpty)
        {
            return null;
        }

        byte[] line =
            Reminders.IsEmpty ? [] : JsonSerializer.SerializeToUtf8Bytes(Reminders, EntityJson.Default.Reminders);
        byte[] value = State is null ? [.. line, .. "\n"u8] : [.. line, .. "\n+"u8, .. State.Span];
        return UnsafeByteOperations.UnsafeWrap(value);
    }

    /// <summary>Whether the entry is a reminder that was cancelled or replaced after it had become due.</summary>
    public bool HasCancelled(StoredMessage entry) => entry.Header is { Reminder: { } name }
        && !string.Equals(Reminders.GetValueOrDefault(name)?.Id, entry.Id, StringComparison.Ordinal);

    private static JobException Damaged(KeyValue stored, Exception? cause) =>
        new("AO-JOB-0303", $"The key {stored.Key.ToStringUtf8()} is damaged.", cause: cause);
}

/// <param name="Id">The reminder's first stamp.</param>
/// <param name="Entry">Its name while it waits for its time, or is a dead letter.</param>
internal sealed record ReminderPointer(string Id, string Entry);

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase, RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true)]
[JsonSerializable(typeof(IReadOnlyDictionary<string, ReminderPointer>), TypeInfoPropertyName = "Reminders")]
[JsonSerializable(typeof(PartitionReport))]
internal sealed partial class EntityJson : JsonSerializerContext;
