using ActorOrchestrator.Inboxes;

namespace ActorOrchestrator.Entities.Bounds;

/// <summary>Estimates the inboxes of the entities to which one sender adds the most, so that their limit also holds
/// while their partition does not run. Pure.</summary>
/// <remarks>An inbox counts as empty until the sender has added an eighth of the limit.</remarks>
internal sealed class InboxShares
{
    private const int MaxEntities = 4_096;

    private readonly Dictionary<string, Allowance> _entities = new(StringComparer.Ordinal);

    /// <summary>The <c>InboxLimit</c> of the hosts.</summary>
    public int Limit { get; set; } = Limits.EntityInbox;

    public bool NeedsCount(string entity, int weight, TimeSpan now) => Of(entity).NeedsCount(weight, Limit, now);

    public void OnCounted(string entity, long weight, TimeSpan now) => Of(entity).OnCounted(weight, now);

    /// <summary>As for its partition, an inbox below the limit takes a command of any weight.</summary>
    public bool HasRoom(string entity) => Of(entity).HasRoom(1, Limit);

    public void Spend(string entity, int weight) => Of(entity).Spend(weight);

    private Allowance Of(string entity)
    {
        if (_entities.TryGetValue(entity, out Allowance? known))
        {
            return known;
        }

        if (_entities.Count >= MaxEntities)
        {
            string[] byWeight = [.. _entities.Keys.OrderBy(id => _entities[id].Estimate)];
            Array.ForEach(byWeight[..(MaxEntities / 2)], id => _entities.Remove(id));
        }

        var added = new Allowance { MaxAge = TimeSpan.MaxValue };
        added.OnCounted(weight: 0, now: TimeSpan.Zero);
        return _entities[entity] = added;
    }
}
