using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Scheduling.Commands;

namespace ActorOrchestrator.DataMigration.Scheduling;

/// <summary>A key that belongs to nothing any more.</summary>
/// <param name="Key">The key.</param>
/// <param name="Reason">What is missing.</param>
/// <param name="Clean">Removes it, or what is wrong in it.</param>
internal sealed record Leftover(EtcdKey Key, string Reason, Edit Clean);

/// <summary>Finds keys that belong to nothing. They move nothing and stop nothing, but people stumble over them.
/// </summary>
internal static class Leftovers
{
    /// <summary>All of them, of the store alone.</summary>
    public static IEnumerable<Leftover> All(DmKeys keys, Snapshot snapshot)
    {
        HashSet<string> sources = Ids(snapshot, keys.Sources);
        HashSet<string> workers = Ids(snapshot, keys.Workers);
        HashSet<SubtaskId> subtasks = [.. snapshot.Lookups(keys.Subtasks).Select(subtask => subtask.Key)];
        bool IsGone(string task, string source) => !subtasks.Contains(new SubtaskId(source, task));
        return
        [
            .. Find(keys.Places, id => !sources.Contains(id), "source"),
            .. Find(keys.RelayStages, id => !sources.Contains(id), "source"),
            .. Find(keys.Plans, id => !workers.Contains(id), "worker"),
            .. Find(keys.Health, id => !workers.Contains(id), "worker"),
            .. Find(keys.RelayWorkers, id => !workers.Contains(id), "worker"),
            .. Find(keys.RelayCopies, id => !workers.Contains(id.Worker), "worker"),
            .. Find(keys.LastBounds, id => !workers.Contains(id), "worker"),
            .. snapshot.All(keys.RelayWorkers)
                .Where(relay => workers.Contains(relay.Key) && !sources.Contains(relay.Value.Source))
                .Select(relay => Delete(keys.RelayWorkers, relay.Key, "source")),
            .. snapshot.All(keys.LastBounds)
                .Where(last => workers.Contains(last.Key) && !last.Value.Sources.All(sources.Contains))
                .Select(last => new Leftover(
                    keys.LastBounds.At(last.Key).Key, Missing("source"), Forget(keys, last.Key, sources))),
            .. Find(keys.SubtaskStages, id => IsGone(id.Task, id.Source), "subtask"),
            .. Find(keys.Statements, id => IsGone(id.Task, id.Source), "subtask"),
            .. Find(keys.CopyOrders, id => IsGone(id.Task, id.Source), "subtask"),
            .. Find(keys.Failures, id => IsGone(id.Task, id.Source), "subtask"),
            .. Find(keys.Verifications, id => snapshot.Get(keys.Tasks, id) is Lookup<TaskRecord>.Absent, "task"),
            .. Find(keys.LoadTasks, id => IsGone(id.Task, id.Source), "subtask"),
            .. Find(keys.ShardSources, id => IsGone(id.Task, id.Source), "subtask"),
            .. Find(keys.Memberships, id => IsGone(id.Task, id.Source), "subtask"),
            .. Find(keys.PessimistInfos, id => IsGone(id.Task, id.Source), "subtask"),
            .. Find(keys.PessimistOperations, id => IsGone(id.Task, id.Source), "subtask"),
            .. Find(keys.ShardTables, id => IsGone(id.Task, id.Source), "subtask"),
            .. Find(keys.ForcedSchemas, id => IsGone(id.Task, id.Source), "subtask"),
            .. Find(keys.OptimistInfos, id => IsGone(id.Task, id.Source), "subtask"),
            .. Find(keys.OptimistOperations, id => IsGone(id.Task, id.Source), "subtask"),
            .. Find(keys.DroppedColumns, id => IsGone(id.Task, id.Source), "subtask"),
        ];

        IEnumerable<Leftover> Find<TId, T>(KeyFamily<TId, T> family, Func<TId, bool> isLeft, string missing)
            where TId : notnull, ISpanParsable<TId> =>
            snapshot.All(family).Where(entry => isLeft(entry.Key)).Select(entry => Delete(family, entry.Key, missing));
    }

    /// <summary>Removes all that belongs to a task on one source. Its stage goes first: it is what the worker acts on.
    /// </summary>
    public static IEnumerable<Edit> Of(DmKeys keys, Snapshot snapshot, string task, string source)
    {
        var subtask = new SubtaskId(source, task);
        var shard = new ShardId(task, source);
        return
        [
            .. One(keys.SubtaskStages, subtask), .. One(keys.Subtasks, subtask), .. One(keys.Statements, subtask),
            .. One(keys.CopyOrders, subtask), .. One(keys.Failures, subtask),
            .. One(keys.LoadTasks, shard), .. One(keys.ShardSources, shard), .. One(keys.Verifications, task),
            .. One(keys.PessimistInfos, shard), .. One(keys.PessimistOperations, shard),
            .. One(keys.Memberships, shard),
            .. Below(keys.ShardTables), .. Below(keys.ForcedSchemas), .. Below(keys.OptimistInfos),
            .. Below(keys.OptimistOperations),
            .. snapshot.Lookups(keys.DroppedColumns, task)
                .Where(column => column.Key.Source.Equals(source, StringComparison.Ordinal))
                .Select(column => Delete(keys.DroppedColumns, column.Key)),
        ];

        IEnumerable<Edit> One<TId, T>(KeyFamily<TId, T> family, TId id)
            where TId : notnull, ISpanParsable<TId> =>
            snapshot.Get(family, id) is Lookup<T>.Absent ? [] : [Delete(family, id)];

        IEnumerable<Edit> Below<T>(KeyFamily<ShardTableId, T> family) =>
            snapshot.Lookups(family, task, source).Select(table => Delete(family, table.Key));
    }

    /// <summary>Deletes a key. Some end with leases: that they are gone already cannot be proved, and need
    /// not.</summary>
    public static Edit Delete<TId, T>(KeyFamily<TId, T> family, TId id)
        where TId : notnull, ISpanParsable<TId> =>
        new(1, group => group.Mutate(family, id, old => old is Lookup<T>.Absent ? Patch.Ignore : Patch.Delete));

    private static Leftover Delete<TId, T>(KeyFamily<TId, T> family, TId id, string missing)
        where TId : notnull, ISpanParsable<TId> =>
        new(family.At(id).Key, Missing(missing), Delete(family, id));

    private static string Missing(string what) => $"Its {what} does not exist.";

    private static HashSet<string> Ids<T>(Snapshot snapshot, KeyFamily<string, T> family) =>
        new(snapshot.Lookups(family).Select(entry => entry.Key), StringComparer.Ordinal);

    private static Edit Forget(DmKeys keys, string worker, HashSet<string> sources) =>
        new(1, group => group.Mutate(keys.LastBounds, worker, old => old is Lookup<LastBoundRecord>.Found found
            ? Patch.Set(found.Value with { Sources = [.. found.Value.Sources.Where(sources.Contains)] })
            : Patch.Unchanged));
}
