using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.DataMigration.ShardDdl.Optimism;

/// <summary>Which tables a task has, as far as its sources have registered them.</summary>
internal sealed class OptimistTask
{
    private readonly HashSet<string> _sources;
    private readonly HashSet<string> _registered;
    private readonly HashSet<ShardTableId> _tables;

    public OptimistTask(DmKeys keys, Snapshot snapshot, string name)
    {
        TaskRecord? record = (snapshot.Get(keys.Tasks, name) as Lookup<TaskRecord>.Found)?.Value;
        IsUnreadable = snapshot.IsUnreadable(keys.Tasks, name) || snapshot.HasUnreadable(keys.ShardTables, name)
            || snapshot.HasUnreadable(keys.OptimistInfos, name) || snapshot.HasUnreadable(keys.OptimistOperations, name)
            || snapshot.HasUnreadable(keys.DroppedColumns, name);
        IsSettled = !IsUnreadable && record is (null or { State: TaskState.Ready });
        _sources = record is null ? [with(StringComparer.Ordinal)] : record.Sources.ToHashSet(StringComparer.Ordinal);
        _registered = snapshot.Entries(keys.ShardSources, name).Select(entry => entry.Key.Source)
            .ToHashSet(StringComparer.Ordinal);
        HashSet<ShardTableId> joining = OpenOrders.Joining(name, OpenOrders.Of(keys, snapshot, name));
        Tables = snapshot.Entries(keys.ShardTables, name)
            .Where(table => !table.Value.Value.IsOutside || joining.Contains(table.Key))
            .ToLookup(table => table.Value.Value.Target, table => table.Key);
        _tables = [.. Tables.SelectMany(some => some)];
    }

    /// <summary>Whether one of its values cannot be read. Its locks wait: the table would seem to have left.</summary>
    public bool IsUnreadable { get; }

    /// <summary>Whether all its subtasks are written, or removed: before, nobody can tell who belongs to it.</summary>
    public bool IsSettled { get; }

    /// <summary>Sources that have not registered their tables: nobody can tell what they have.</summary>
    public ImmutableArray<string> Missing =>
        [.. _sources.Except(_registered, StringComparer.Ordinal).Order(StringComparer.Ordinal)];

    /// <summary>By their targets.</summary>
    public ILookup<TableName, ShardTableId> Tables { get; }

    /// <summary>Whether a table was dropped or is outside, or its source has left the task (O4). One that its
    /// source has not registered yet may still come.</summary>
    public bool IsGone(ShardTableId table) =>
        !_sources.Contains(table.Source) || (_registered.Contains(table.Source) && !_tables.Contains(table));
}
