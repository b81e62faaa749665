using System.Collections.Concurrent;
using ActorOrchestrator.Inboxes;

namespace ActorOrchestrator.Entities;

/// <summary>Counts the commands that the entities of a partition have not finished, and says who has room for more.
/// </summary>
internal sealed class WaitingWeights(int inboxLimit, int partitions, PartitionReporter reporter)
{
    // A call behind more would be stored before its turn, and the read of such an inbox is expensive.
    private const int MaxForDirectCalls = 256;

    // Direct calls are only in memory, so BacklogLimit does not count them. The partitions of a kind share this.
    private const int MaxDirectWeightOfKind = 32 * 1_024;
    private const int MinDirectWeight = 1_024;

    private readonly ConcurrentDictionary<string, bool> _crowded = new(StringComparer.Ordinal);
    private int _directWeight;

    /// <inheritdoc cref="Calls.ICallReceiver.IsCrowded"/>
    /// <remarks>Thread-safe.</remarks>
    public bool IsCrowded(string entity) => _crowded.ContainsKey(entity);

    /// <param name="entity">Null if it has no commands.</param>
    public bool HasRoomForDirectCalls(Entity? entity, int weight) =>
        _directWeight + weight <= Math.Max(MinDirectWeight, MaxDirectWeightOfKind / partitions)
        && entity?.RetryAt is null
        && (entity?.Weight ?? 0) + weight <= Math.Min(inboxLimit - 1, MaxForDirectCalls);

    /// <summary>A direct call has become a command of the inbox.</summary>
    public void OnStored(Entity entity, EntityCommand call)
    {
        CountIfDirect(entity, call, -1);
        call.Caller = null;
    }

    /// <param name="change">1 for a new command, and -1 for one that is done.</param>
    public void Count(Entity entity, EntityCommand command, int change)
    {
        CountIfDirect(entity, command, change);
        if (command.Entry.Header?.Callers?.Count > 0)
        {
            entity.NestedCalls += change;
        }

        if (EntityOrders.Deletes(command.Entry))
        {
            entity.Deletions += change;
            entity.Erasures += command.Entry.Header!.Type is EntityOrders.Erase ? change : 0;
        }

        int before = entity.Weight;
        entity.Weight += change * InboxKeys.WeightOf(command.Entry.Name);
        if (entity.Weight > MaxForDirectCalls)
        {
            _crowded[entity.Id] = true;
        }
        else if (before > MaxForDirectCalls)
        {
            _crowded.TryRemove(entity.Id, out _);
        }

        bool wasFull = before >= inboxLimit;
        bool isFull = entity.Weight >= inboxLimit;
        if (isFull != wasFull)
        {
            reporter.MarkFull(entity.Id, isFull);
        }
    }

    private void CountIfDirect(Entity entity, EntityCommand command, int change)
    {
        if (command.Caller is not null)
        {
            entity.DirectCalls += change;
            _directWeight += change * InboxKeys.WeightOf(command.Entry.Name);
        }
    }
}
