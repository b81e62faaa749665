using System.Text.Json;
using System.Text.Json.Serialization;
using ActorOrchestrator.Activations;
using ActorOrchestrator.Etcd.Protocol;
using Google.Protobuf;

namespace ActorOrchestrator.Inboxes;

/// <summary>An entry of an inbox: one line of JSON, then the message as its codec made it. Pure.</summary>
/// <param name="name">Relative to the inbox; see <see cref="InboxKeys"/>.</param>
/// <param name="value">As it is stored.</param>
internal sealed class StoredMessage(string name, ByteString value)
{
    private readonly int _headerLength = value.Span.IndexOf((byte)'\n');
    private bool _isParsed;

    public string Name => name;

    public ByteString Value => value;

    public string Stamp => InboxKeys.StampOf(name);

    /// <summary>Names it for operators, and as a dead letter. That of an entity begins with the entity's hash.
    /// </summary>
    public string Key => Header?.Entity is null || IsReminder ? Stamp : InboxKeys.WithoutGroup(name);

    /// <summary>The sender's id, or else the first stamp. A retry of a dead letter keeps it.</summary>
    public string Id => Header?.Id ?? Stamp;

    public bool IsReminder => name.StartsWith(InboxKeys.Reminders, StringComparison.Ordinal);

    /// <summary>Null if it is damaged, or has a newer format.</summary>
    public MessageHeader? Header
    {
        get
        {
            if (!_isParsed)
            {
                (field, _isParsed) = (ParseHeader(), true);
            }

            return field;
        }
    }

    /// <summary>When it could first be delivered, which orders commands and reminders with each other.</summary>
    public DateTimeOffset ReadyAt =>
        Header?.DueAt > Header?.StoredAt ? Header.DueAt.Value : Header?.StoredAt ?? default;

    /// <summary>The time before which it is not delivered.</summary>
    public DateTimeOffset NotBefore => Header?.RetryAt ?? (IsReminder ? InboxKeys.TimeOf(name) : default);

    public ReadOnlySpan<byte> Body => Header is null ? value.Span : value.Span[(_headerLength + 1)..];

    /// <param name="keys">Of the orchestrator.</param>
    /// <param name="entry">A key of one of its inboxes.</param>
    public static StoredMessage Of(InboxKeys keys, KeyValue entry) =>
        new(keys.Parse(entry.Key.ToStringUtf8())!.Value.Name, entry.Value);

    public static ByteString Encode(MessageHeader header, ReadOnlySpan<byte> body)
    {
        byte[] line = JsonSerializer.SerializeToUtf8Bytes(header, DurableJson.Default.MessageHeader);
        return UnsafeByteOperations.UnsafeWrap((byte[])[.. line, (byte)'\n', .. body]);
    }

    public StoredMessage With(MessageHeader header) => new(name, Encode(header, Body));

    /// <summary>Whether this command must be handled before a reminder.</summary>
    public bool Precedes(StoredMessage reminder) => ReadyAt <= reminder.ReadyAt;

    public InboxEntry ToEntry(InboxEntryState state) => new(Key, state)
    {
        Type = Header?.Type ?? "",
        Body = System.Text.Encoding.UTF8.GetString(Body),
        Id = Header?.Id,
        EntityId = Header?.Entity,
        Name = Header?.Reminder,
        StoredAt = Header?.StoredAt,
        DueAt = Header?.DueAt,
        RetryAt = Header is { IsSaved: false } ? Header.RetryAt : null,
        Attempts = Header?.Attempts ?? 0,
        IsSaved = Header?.IsSaved ?? false,
        KeepsOrder = Header?.KeepsOrder ?? false,
        LastError = Header is null ? MessageHeader.Unreadable : Header.Error,
        StackTrace = Header?.StackTrace,
    };

    private MessageHeader? ParseHeader()
    {
        try
        {
            MessageHeader? header = _headerLength < 0
                ? null
                : JsonSerializer.Deserialize(value.Span[.._headerLength], DurableJson.Default.MessageHeader);
            return header is { Version: MessageHeader.Format, Type.Length: > 0 } ? header : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }
}

/// <summary>What is stored with a durable message.</summary>
/// <param name="Version">Of the format.</param>
/// <param name="Type">The name from <c>AddMessage</c>.</param>
/// <param name="StoredAt">By the sender's clock.</param>
internal sealed record MessageHeader(int Version, string Type, DateTimeOffset StoredAt)
{
    public const int Format = 1;
    public const string Unreadable = "The entry is damaged, or a newer release has written it.";

    /// <summary>As the sender gave it. A dead letter that is retried keeps its generated one here.</summary>
    public string? Id { get; init; }

    /// <summary>The sender's <c>DuplicateWindow</c> for a receiver that remembers ids; null for the default.</summary>
    public int? WindowSeconds { get; init; }

    /// <summary>Of the retried work that has made a call. It also keeps the ids that the call's handler sends.
    /// </summary>
    public IdHold? Hold { get; init; }

    /// <summary>The id of the receiver, if that is an entity.</summary>
    public string? Entity { get; init; }

    /// <summary>Null unless it is a call. Has the entities whose handlers wait for the reply.</summary>
    public IReadOnlyList<string>? Callers { get; init; }

    /// <summary>Set for calls, and read only by release 0.6.0. Without it, an owner of that release does not name the
    /// type of its reply, so the caller cannot check that type.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool WantsReplyType { get; init; }

    /// <summary>Whether the caller has named a type of reply. It must then not get null from a handler without one.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool NeedsReply { get; init; }

    /// <summary>Whether it would undo later commands if it came after them, as a change of a row does. As a dead
    /// letter, it is retried only by its key.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool KeepsOrder { get; init; }

    /// <summary>From then on, the handler of an entity does not begin it.</summary>
    public DateTimeOffset? Deadline { get; init; }

    /// <summary>Sent if the command is given up. It then does not become a dead letter.</summary>
    public FailureNotice? OnFailure { get; init; }

    /// <summary>Set if it is an <c>onFailure</c> that was sent: its <see cref="FailureNotice.Ticket"/>.</summary>
    public string? Ticket { get; init; }

    public string? Reminder { get; init; }

    public DateTimeOffset? DueAt { get; init; }

    /// <summary>The sender's W3C <c>traceparent</c>.</summary>
    public string? Trace { get; init; }

    public string? TraceState { get; init; }

    /// <summary>The deliveries that have failed.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int Attempts { get; init; }

    public DateTimeOffset? RetryAt { get; init; }

    public string? Error { get; init; }

    /// <inheritdoc cref="InboxEntry.StackTrace"/>
    public string? StackTrace { get; init; }

    /// <inheritdoc cref="InboxEntry.IsSaved"/>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsSaved { get; init; }

    /// <summary>Whether the reminder's own handler has set or cancelled its name before the acknowledgement. The entry
    /// then remains without that name, like a command.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsDetached { get; init; }
}

/// <summary>The stored forms of durable messages.</summary>
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull)]
[JsonSerializable(typeof(MessageHeader))]
[JsonSerializable(typeof(List<RememberedId>))]
internal sealed partial class DurableJson : JsonSerializerContext;
