using ActorOrchestrator.Inboxes;

namespace ActorOrchestrator.Entities;

/// <summary>Takes commands out of their inboxes without a handler: at their deadlines, and before an erasure.</summary>
/// <remarks>It acts only while all turns of the entity are committed. Only then is it known whether a command repeats
/// an id that was applied, in which case its caller must get the first reply.</remarks>
internal sealed class Withdrawals(PartitionContext context, TurnPlanner planner)
{
    private readonly SortedSet<Deadline> _deadlines = new(Comparer<Deadline>.Create(
        static (left, right) => (left.At, left.Number).CompareTo((right.At, right.Number))));

    private readonly Dictionary<EntityCommand, Deadline> _byCommand = [];
    private long _count;

    public DateTimeOffset? NextDeadline => _deadlines.Min?.At;

    /// <summary>Whether the entity's next step is <see cref="Plan"/>.</summary>
    public static bool IsNeededFor(Entity entity) => entity.Overdue?.Count > 0 || NextToErase(entity) is not null;

    /// <summary>The command begins to wait.</summary>
    public void Watch(Entity entity, EntityCommand command)
    {
        if (command.Entry.Header?.Deadline is { } at && !_byCommand.ContainsKey(command))
        {
            var deadline = new Deadline(at, _count++, entity, command);
            _byCommand.Add(command, deadline);
            _deadlines.Add(deadline);
        }
    }

    public void Forget(EntityCommand command)
    {
        if (_byCommand.Count > 0 && _byCommand.Remove(command, out Deadline? deadline))
        {
            _deadlines.Remove(deadline);
        }
    }

    /// <returns>Whether its deadline has passed.</returns>
    public bool TryMarkOverdue(Entity entity, EntityCommand command)
    {
        if (command.Entry.Header?.Deadline is not { } at || at > context.Now)
        {
            return false;
        }

        MarkOverdue(entity, command);
        return true;
    }

    /// <returns>The entities of the commands whose deadlines have passed.</returns>
    public IReadOnlyCollection<Entity> MarkOverdue()
    {
        HashSet<Entity>? entities = null;
        while (_deadlines.Min is { } next && next.At <= context.Now)
        {
            MarkOverdue(next.Entity, next.Command);
            entities ??= [];
            entities.Add(next.Entity);
        }

        return entities ?? (IReadOnlyCollection<Entity>)[];
    }

    /// <summary>Removes as many commands from the entity as one commit takes.</summary>
    /// <param name="tryAnswerRepetition">Removes a command that repeats an id.</param>
    public List<TurnChanges> Plan(Entity entity, Func<Entity, EntityCommand, bool> tryAnswerRepetition)
    {
        List<TurnChanges> planned = [];
        while (planned.Count < ChangeEncoder.MaxMessages && IsNeededFor(entity))
        {
            EntityCommand? erased = NextToErase(entity);
            EntityCommand command = erased ?? entity.Overdue!.Dequeue();
            if ((erased is null && !MayExpire(entity, command)) || TryAnswer(command))
            {
                continue;
            }

            entity.Commands.Remove(command);
            var turn = new Turn(entity.Id, command, entity.Record);
            planned.Add(erased is null ? planner.Expire(turn) : planner.WithdrawForErasure(turn));
        }

        return planned;

        bool TryAnswer(EntityCommand command) =>
            command != entity.Turn?.Command && tryAnswerRepetition(entity, command);
    }

    private static EntityCommand? NextToErase(Entity entity) =>
        entity is { Erasures: > 0, Commands.First.Value: var first } && !EntityOrders.Deletes(first.Entry)
            ? first
            : null;

    // A handler that has begun may finish. And behind a command with the same id, that one's result decides.
    private static bool MayExpire(Entity entity, EntityCommand command) =>
        command != entity.Turn?.Command && entity.Commands.FirstOrDefault(command.Repeats) == command;

    private void MarkOverdue(Entity entity, EntityCommand command)
    {
        Forget(command);
        entity.Overdue ??= [];
        entity.Overdue.Enqueue(command);
    }

    private sealed record Deadline(DateTimeOffset At, long Number, Entity Entity, EntityCommand Command);
}
