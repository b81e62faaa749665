using System.Text.Json.Serialization;
using ActorOrchestrator.Keys;

namespace ActorOrchestrator.Activations;

/// <summary>One message or reply.</summary>
/// <param name="To"><see cref="JobAddress.None"/> for a reply.</param>
/// <param name="Type">The name from <c>AddMessage</c>; empty for a failure, whose body is its text.</param>
/// <param name="Body">As the type's codec made it.</param>
/// <param name="Ask">Pairs a reply with its message; 0 if none is wanted.</param>
internal sealed record Envelope(JobAddress To, string Type, byte[] Body, long Ask)
{
    /// <summary>The sender's W3C <c>traceparent</c>.</summary>
    public string? Trace { get; init; }

    public string? TraceState { get; init; }

    /// <summary>The id of the receiver, if that is an entity.</summary>
    public string? Entity { get; init; }

    /// <summary>Whether it is stored even if the entity's inbox is full, because it makes room.</summary>
    [JsonIgnore]
    public bool IsExempt { get; init; }

    /// <inheritdoc cref="Inboxes.MessageHeader.WindowSeconds"/>
    [JsonIgnore]
    public TimeSpan? DuplicateWindow { get; init; }

    /// <summary>Whether its <see cref="Fingerprint"/> is to cover its body.</summary>
    [JsonIgnore]
    public bool IdCoversBody { get; init; }

    /// <summary>Tells a command to an entity from others with its id; 0 for none. It is part of the stamp, so the key
    /// of the id has it too.</summary>
    [JsonIgnore]
    public ushort Fingerprint { get; init; }

    /// <inheritdoc cref="Inboxes.MessageHeader.KeepsOrder"/>
    [JsonIgnore]
    public bool KeepsOrder { get; init; }

    /// <inheritdoc cref="Inboxes.MessageHeader.Deadline"/>
    [JsonIgnore]
    public DateTimeOffset? Deadline { get; init; }

    [JsonIgnore]
    public FailureNotice? OnFailure { get; init; }

    /// <summary>The key that the ticket of <see cref="OnFailure"/> names. It is put together with the command.
    /// </summary>
    [JsonIgnore]
    public string? TicketKey { get; init; }

    /// <inheritdoc cref="Inboxes.MessageHeader.NeedsReply"/>
    [JsonIgnore]
    public bool NeedsReply { get; init; }

    /// <inheritdoc cref="Inboxes.MessageHeader.Ticket"/>
    [JsonIgnore]
    public string? Ticket { get; init; }

    /// <summary>Whether it takes the place of a command that its commit removes, so that no limit may refuse it.
    /// </summary>
    [JsonIgnore]
    public bool NeedsNoRoom { get; init; }

    /// <summary>Whether its body is a state, which may be larger than a command.</summary>
    [JsonIgnore]
    public bool IsState { get; init; }

    /// <summary>Of a failure; see <see cref="MessageFailure"/>.</summary>
    public string? Outcome { get; init; }

    /// <summary>Of a failure; see <see cref="MessageFailure"/>.</summary>
    public string? ExceptionType { get; init; }
}
