using ActorOrchestrator.Etcd.Leasing;
using ActorOrchestrator.Inboxes;

namespace ActorOrchestrator.Entities;

/// <summary>What a partition knows of an entity that is active or has commands.</summary>
internal sealed class Entity(string id)
{
    public string Id => id;

    public EntityPhase Phase
    {
        get;
        set => field = IsAllowed(field, value)
            ? value
            : throw new InvalidOperationException($"An entity cannot go from {field} to {value}.");
    }

    /// <summary>Those without a finished turn.</summary>
    public LinkedList<StoredMessage> Commands { get; } = [];

    /// <summary>Of the commands that etcd still has.</summary>
    public int Weight { get; set; }

    /// <summary>After its last turn, which may not be committed.</summary>
    public EntityRecord Record { get; set; } = EntityRecord.None;

    public int UncommittedTurns { get; set; }

    /// <summary>The result of any other turn is ignored.</summary>
    public Turn? Turn { get; set; }

    public (IEntityInstance Code, LossSignal Stopped)? Instance { get; set; }

    /// <summary>Its place among the entities that can be passivated, with the time since when.</summary>
    public LinkedListNode<(Entity Entity, TimeSpan Since)>? IdleNode { get; set; }

    public void StopInstance()
    {
        Instance?.Stopped.Fire(isUrgent: false);
        Instance?.Code.Stop();
        Instance = null;
        Turn = null;
    }

    private static bool IsAllowed(EntityPhase from, EntityPhase to) => (from, to) switch
    {
        (EntityPhase.Passive, EntityPhase.AwaitingRoom) => true,
        (EntityPhase.AwaitingRoom, EntityPhase.Loading) => true,
        (EntityPhase.Loading, EntityPhase.Ready) => true,
        (EntityPhase.Ready, EntityPhase.Handling or EntityPhase.Passive) => true,
        (EntityPhase.Handling, EntityPhase.Ready or EntityPhase.AwaitingCommit) => true,
        (EntityPhase.AwaitingCommit, EntityPhase.Ready) => true,
        (EntityPhase.Failed, EntityPhase.Passive) => true,
        (not (EntityPhase.Passive or EntityPhase.AwaitingRoom), EntityPhase.Failed) => true,
        _ => false,
    };
}

internal enum EntityPhase
{
    /// <summary>It has no actor, and its first command waits for a retry.</summary>
    Passive,
    AwaitingRoom,
    Loading,
    Ready,
    Handling,

    /// <summary>Its next handler is asynchronous.</summary>
    AwaitingCommit,

    /// <summary>Its actor's fields may have traces of the failed turn. It is passivated once the failure is committed.
    /// </summary>
    Failed,
}
