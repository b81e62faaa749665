using ActorOrchestrator.Keys;
using Google.Protobuf;

namespace ActorOrchestrator.Activations;

/// <summary>A durable message that is encoded, and not yet stored.</summary>
/// <param name="Stamp">Unique, and ordered within a process.</param>
/// <param name="Value">The value of its key.</param>
/// <param name="Weight">What it counts towards the limits of inboxes.</param>
internal sealed record OutgoingMessage(JobAddress To, string Stamp, ByteString Value, int Weight)
{
    /// <summary>By which a repetition is recognized; null if the sender gave none.</summary>
    public string? Id { get; init; }

    /// <summary>The name of the reminder; null for a command.</summary>
    public string? Reminder { get; init; }

    public DateTimeOffset DueAt { get; init; }

    /// <summary>The id of the receiver, if that is an entity.</summary>
    public string? Entity { get; init; }

    /// <inheritdoc cref="Envelope.IsExempt"/>
    public bool IsExempt { get; init; }

    /// <inheritdoc cref="Envelope.NeedsNoRoom"/>
    public bool NeedsNoRoom { get; init; }

    /// <inheritdoc cref="Envelope.TicketKey"/>
    public string? TicketKey { get; init; }

    /// <summary>Null unless it has an id, and its sender may be retried.</summary>
    public IdHold? Hold { get; init; }

    /// <summary>For how long the key of its id stays at least; null for the window of its receiver's kind.
    /// </summary>
    public TimeSpan? KeyWindow { get; init; }

    /// <summary>Whether the entity stores a reply, which is deleted with the key of the id.</summary>
    public bool IsCall { get; init; }

    /// <summary>The entry of an earlier call, from which it takes over the key of its id.</summary>
    public string? ReplacedEntry { get; init; }
}
