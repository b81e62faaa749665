using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.DataMigration.ShardDdl.Pessimism;

/// <summary>Who takes part in the locks of a task (P1): its sources, but for those that have registered their tables
/// and have none that goes to the lock's.</summary>
internal sealed class PessimistTask
{
    private readonly HashSet<string> _sources;
    private readonly ILookup<TableName, string> _registered;
    private readonly ImmutableArray<string> _unregistered;

    public PessimistTask(DmKeys keys, Snapshot snapshot, string name, TaskRecord record)
    {
        IsReady = record.State is TaskState.Ready;
        _sources = record.Sources.ToHashSet(StringComparer.Ordinal);
        var targets = snapshot.Entries(keys.ShardSources, name)
            .ToDictionary(entry => entry.Key.Source, entry => entry.Value.Value.Targets, StringComparer.Ordinal);
        Dictionary<string, MembershipRecord> orders = OpenOrders.Of(keys, snapshot, name);
        _registered = (from source in _sources
                       where targets.ContainsKey(source)
                       let joins = orders.GetValueOrDefault(source)?.Orders.Where(order => order.Table is not null)
                       from target in targets[source].Union(joins?.Select(order => order.Target) ?? [])
                       select (source, target)).ToLookup(pair => pair.target, pair => pair.source);
        _unregistered = [.. _sources.Where(source => !targets.ContainsKey(source))];
    }

    /// <summary>Whether all its subtasks are there: before, nobody can tell who is missing.</summary>
    public bool IsReady { get; }

    public bool Has(string source) => _sources.Contains(source);

    /// <summary>Who has to reach a DDL before it is executed, in ordinal order.</summary>
    public ImmutableArray<string> MembersOf(TableName target) =>
        [.. _registered[target].Concat(_unregistered).Order(StringComparer.Ordinal)];
}
