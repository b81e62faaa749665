using ActorOrchestrator.Activations;
using ActorOrchestrator.Inboxes;
using Google.Protobuf;

namespace ActorOrchestrator.Entities;

/// <summary>One command for one entity, and what its handler has made of it.</summary>
/// <param name="before">Includes the turns that are not committed yet.</param>
internal sealed class Turn(string entity, StoredMessage entry, EntityRecord before)
{
    public string Entity => entity;

    public StoredMessage Entry => entry;

    public EntityRecord Before => before;

    /// <summary>Whether all earlier turns of the entity are committed.</summary>
    public bool FollowsCommit { get; init; }

    public ByteString? State { get; set; } = before.State;

    public ByteString Reply { get; set; } = ByteString.Empty;

    public List<Envelope> Commands { get; } = [];

    /// <summary>By name. Null cancels the reminder.</summary>
    public Dictionary<string, OutgoingMessage?> Reminders { get; } = new(StringComparer.Ordinal);
}
