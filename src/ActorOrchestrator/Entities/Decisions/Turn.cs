using ActorOrchestrator.Activations;
using ActorOrchestrator.Inboxes;
using Google.Protobuf;

namespace ActorOrchestrator.Entities;

/// <summary>One command for one entity, and what its handler has made of it.</summary>
/// <param name="before">Includes the turns that are not committed yet.</param>
internal sealed class Turn(string entity, EntityCommand command, EntityRecord before)
{
    public string Entity => entity;

    public EntityCommand Command => command;

    public StoredMessage Entry => command.Entry;

    public EntityRecord Before => before;

    /// <summary>Whether all earlier turns of the entity are committed.</summary>
    public bool FollowsCommit { get; init; }

    /// <summary>Whether the entity's own inbox is full. Its commands are then not refused for another full inbox, or
    /// two full entities that send to each other could never make room.</summary>
    public bool IsInboxFull { get; init; }

    /// <summary>Null unless it was given to the entity's actor.</summary>
    public DateTimeOffset? BeganAt { get; set; }

    public ByteString? State { get; set; } = before.State;

    public ByteString Reply { get; set; } = ByteString.Empty;

    public List<Envelope> Commands { get; } = [];

    /// <summary>By name. Null cancels the reminder.</summary>
    public Dictionary<string, OutgoingMessage?> Reminders { get; } = new(StringComparer.Ordinal);

    /// <summary>A turn can also fail before its handler, such as in an older version, or after it, at a limit.
    /// </summary>
    public bool HasHandlerThrown { get; set; }

    /// <summary>Whether its handler has returned, and its writes are decided.</summary>
    public bool IsPlanned { get; set; }

    /// <summary>Never completes if the turn fails or is lost.</summary>
    public TaskCompletionSource Committed { get; } = new();

    public bool HasDeleted { get; private set; }

    public void Delete()
    {
        HasDeleted = true;
        State = null;
        Reminders.Clear();
        foreach (string name in before.Reminders.Keys)
        {
            Reminders[name] = null;
        }
    }
}
