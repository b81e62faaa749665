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

    /// <summary>The last command that has failed under this owner.</summary>
    public StoredMessage? Failed { get; set; }

    /// <summary>Until when its first command waits; null if it need not.</summary>
    public DateTimeOffset? RetryAt =>
        Commands.First?.Value is { } first ? Redelivery.RetryAt(first, hasFailedHere: first == Failed) : null;

    /// <summary>Those that overtake the commands. They wait only until its turns are committed.</summary>
    public Queue<StoredMessage> Orders { get; } = [];

    /// <summary>How many of its commands are calls for which another entity's handler waits.</summary>
    public int NestedCalls { get; set; }

    /// <summary>Since it was loaded.</summary>
    public long Turns { get; set; }

    /// <summary>By the wall clock, so that a test's calendar passivates it too.</summary>
    public DateTimeOffset LastTurnAt { get; set; }

    /// <summary>Of the commands that etcd still has.</summary>
    public int Weight { get; set; }

    /// <summary>After its last turn, which may not be committed.</summary>
    public EntityRecord Record { get; set; } = EntityRecord.None;

    public int UncommittedTurns { get; set; }

    /// <summary>The result of any other turn is ignored.</summary>
    public Turn? Turn { get; set; }

    public (IEntityInstance Code, LossSignal Stopped)? Instance { get; set; }

    /// <summary>Its place among the entities that are idle, or among those that wait for room.</summary>
    public LinkedListNode<Entity> Node => field ??= new(this);

    public void LeaveQueue() => Node.List?.Remove(Node);

    public Turn TurnOf(StoredMessage entry, int inboxLimit) =>
        new(id, entry, Record) { FollowsCommit = UncommittedTurns == 0, IsInboxFull = Weight >= inboxLimit };

    /// <summary>Changes its waiting commands as an order says.</summary>
    public TurnChanges Apply(StoredMessage order, TurnPlanner planner)
    {
        var turn = new Turn(id, order, Record);
        if (order.Header!.Type is EntityOrders.RetryNow)
        {
            if (Phase is not EntityPhase.Passive || Commands.First is not { } first)
            {
                return planner.Answer(turn, hasChanged: false);
            }

            first.Value = Redelivery.WithoutBackoff(first.Value) ?? first.Value;
            return planner.Answer(turn, hasChanged: true);
        }

        string[] lines = EntityOrders.ArgumentOf(order).Split('\n', 2);
        if (Commands.FirstOrDefault(one => one.Key.Equals(lines[0], StringComparison.Ordinal)) is not { } command)
        {
            return planner.Answer(turn, hasChanged: false);
        }

        Commands.Remove(command);
        return planner.Discard(turn, command, reason: lines[^1]);
    }

    private static bool IsAllowed(EntityPhase from, EntityPhase to) => (from, to) switch
    {
        (EntityPhase.Passive, EntityPhase.AwaitingRoom) => true,
        (EntityPhase.AwaitingRoom, EntityPhase.Loading) => true,
        (EntityPhase.Loading, EntityPhase.Ready) => true,
        (EntityPhase.Ready, EntityPhase.Handling or EntityPhase.Passive) => true,
        (EntityPhase.Handling, EntityPhase.Ready or EntityPhase.AwaitingCommit) => true,
        (EntityPhase.AwaitingCommit, EntityPhase.Ready) => true,
        (EntityPhase.Passivating, EntityPhase.Passive) => true,
        (not (EntityPhase.Passive or EntityPhase.AwaitingRoom), EntityPhase.Passivating) => true,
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

    /// <summary>Its next handler must not see uncommitted state.</summary>
    AwaitingCommit,

    /// <summary>Its actor is stopped, such as after a failure. It is passive once its turns are committed.</summary>
    Passivating,
}
