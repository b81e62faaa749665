using ActorOrchestrator.Etcd.Leasing;
using ActorOrchestrator.Inboxes;

namespace ActorOrchestrator.Entities;

/// <summary>What a partition knows of an entity that is active or has commands.</summary>
internal sealed class Entity(string id)
{
    public string Id => id;

    public EntityPhase Phase { get; set => field = field.TransitionTo(value); }

    /// <summary>Those without a finished turn.</summary>
    public LinkedList<EntityCommand> Commands { get; } = [];

    /// <summary>The last command that has failed under this owner.</summary>
    public EntityCommand? Failed { get; set; }

    /// <summary>Until when its first command waits; null if it need not.</summary>
    public DateTimeOffset? RetryAt =>
        Commands.First?.Value is { } first ? Redelivery.RetryAt(first.Entry, hasFailedHere: first == Failed) : null;

    /// <summary>Those that overtake the commands. They wait only until its turns are committed.</summary>
    public Queue<EntityCommand> Orders { get; } = [];

    /// <summary>How many of its commands are calls for which another entity's handler waits.</summary>
    public int NestedCalls { get; set; }

    /// <summary>How many of its commands are deletions.</summary>
    public int Deletions { get; set; }

    /// <summary>How many of those are erasures.</summary>
    public int Erasures { get; set; }

    /// <summary>The commands whose deadlines have passed. Some may have been handled meanwhile.</summary>
    public Queue<EntityCommand>? Overdue { get; set; }

    /// <summary>The last command for whose turn the store had no room.</summary>
    public EntityCommand? Held { get; set; }

    public bool IsHeld => Held is not null && Held == Commands.First?.Value;

    public bool IsReadingBodies { get; set; }

    /// <summary>The memory that is counted for it while it is active.</summary>
    public int Bytes { get; set; }

    /// <summary>Since it was loaded.</summary>
    public long Turns { get; set; }

    /// <summary>By the wall clock, so that a test's calendar passivates it too.</summary>
    public DateTimeOffset LastTurnAt { get; set; }

    /// <summary>Of the commands that are not committed as handled.</summary>
    public int Weight { get; set; }

    /// <summary>After its last turn, which may not be committed.</summary>
    public EntityRecord Record { get; set; } = EntityRecord.None;

    /// <summary>Those whose turns have ended, and are not committed.</summary>
    public Queue<EntityCommand> Uncommitted { get; } = [];

    /// <summary>How many of its commands are direct calls.</summary>
    public int DirectCalls { get; set; }

    /// <summary>The result of any other turn is ignored.</summary>
    public Turn? Turn { get; set; }

    public (IEntityInstance Code, LossSignal Stopped)? Instance { get; set; }

    /// <summary>Its place among the entities that are idle, or among those that wait for room.</summary>
    public LinkedListNode<Entity> Node => field ??= new(this);

    public void LeaveQueue() => Node.List?.Remove(Node);

    public Turn TurnOf(EntityCommand command, int inboxLimit) =>
        new(id, command, Record) { FollowsCommit = Uncommitted.Count == 0, IsInboxFull = Weight >= inboxLimit };

    /// <summary>Changes its waiting commands as an order says.</summary>
    public TurnChanges Apply(EntityCommand order, TurnPlanner planner)
    {
        var turn = new Turn(id, order, Record);
        if (order.Entry.Header!.Type is EntityOrders.RetryNow)
        {
            if (Phase is not EntityPhase.Passive || Commands.First is not { } first)
            {
                return planner.Answer(turn, hasChanged: false);
            }

            first.Value.Entry = Redelivery.WithoutBackoff(first.Value.Entry) ?? first.Value.Entry;
            return planner.Answer(turn, hasChanged: true);
        }

        string[] lines = EntityOrders.ArgumentOf(order.Entry).Split('\n', 2);
        EntityCommand? command =
            Commands.FirstOrDefault(one => one.Entry.Key.Equals(lines[0], StringComparison.Ordinal));
        if (command is null)
        {
            return planner.Answer(turn, hasChanged: false);
        }

        Commands.Remove(command);
        return planner.Discard(turn, command, reason: lines[^1]);
    }
}
