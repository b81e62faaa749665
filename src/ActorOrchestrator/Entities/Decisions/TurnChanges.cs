using ActorOrchestrator.Activations;
using ActorOrchestrator.Entities.Ids;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Inboxes;
using Google.Protobuf;

namespace ActorOrchestrator.Entities;

/// <summary>What is committed for one turn, together or not at all.</summary>
internal sealed class TurnChanges(Turn turn)
{
    private const int BytesPerKey = 200;

    public Turn Turn => turn;

    public EntityRecord After { get; set; } = turn.Before;

    /// <summary>By key. Null deletes it.</summary>
    public Dictionary<string, ByteString?> Writes { get; } = new(StringComparer.Ordinal);

    /// <summary>The keys that an erasure deletes without knowing their names.</summary>
    public KeyRange? ErasedKeys { get; set; }

    public IReadOnlyList<Envelope> Commands { get; set; } = [];

    /// <summary>About how much it writes. Read it only when the changes are complete.</summary>
    public int Bytes => field > 0 ? field : field = BytesPerKey + turn.Reply.Length + SentBytes
        + Writes.Sum(write => write.Value is null ? 0 : BytesPerKey + write.Value.Length);

    /// <summary>Whether the store has more current data after it.</summary>
    public bool Grows => StateGrowth + SentBytes > BytesPerKey + turn.Entry.Body.Length;

    /// <summary>Whether it deletes the state or most of it, and stores nothing else in its place.</summary>
    public bool Shrinks => StateGrowth + SentBytes <= 0 && (After.State is null || -StateGrowth > After.State.Length);

    /// <summary>Whether it has taken room in the store.</summary>
    public bool HasRoom { get; set; }

    /// <summary>The time of the earliest reminder that it stores.</summary>
    public DateTimeOffset? DueAt { get; set; }

    /// <summary>What the entry has become, if it is retried or a dead letter.</summary>
    public StoredMessage? Failed { get; set; }

    public bool IsFailedCall { get; set; }

    /// <summary>Why the command is removed although no handler has succeeded; null if it is not.</summary>
    public string? GivenUp { get; init; }

    /// <summary>What the partition remembers of the command; null for nothing.</summary>
    public HandledId? Handled { get; set; }

    /// <summary>Of <see cref="Handled"/>.</summary>
    public IdRetention Retention { get; set; }

    /// <summary>When the command of <see cref="Handled"/> was sent.</summary>
    public DateTimeOffset HandledSentAt { get; set; }

    /// <summary>Sent after the commit. Null unless the command is a direct call.</summary>
    public (DirectCaller Caller, ByteString Reply)? DirectReply { get; set; }

    /// <summary>The waiting command that an order removes.</summary>
    public EntityCommand? Discarded { get; set; }

    /// <summary>Whether <see cref="Failed"/> stays the entity's first command.</summary>
    public bool KeepsPlace { get; set; }

    /// <summary>Set after a shared commit was refused, to find out whose commands are the cause.</summary>
    public bool CommitsAlone { get; set; }

    private int StateGrowth => (After.State?.Length ?? 0) - (turn.Before.State?.Length ?? 0);

    // Of its commands and new reminders.
    private int SentBytes => Commands.Sum(command => BytesPerKey + command.Body.Length)
        + turn.Reminders.Values.Sum(reminder => reminder is null ? 0 : BytesPerKey + BodyLengthOf(reminder));

    private static int BodyLengthOf(OutgoingMessage reminder) =>
        reminder.Value.Length - reminder.Value.Span.IndexOf((byte)'\n') - 1;
}
