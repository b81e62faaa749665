using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.ShardDdl;

namespace ActorOrchestrator.DataMigration.Workers;

/// <summary>Compares a shard that waits at a DDL with the other members of its merged table.</summary>
internal static class ShardLeads
{
    /// <summary>Ends a wait for shards that may never come.</summary>
    /// <param name="counts">Whether to look at the tables of a source.</param>
    /// <returns>Null if it has to wait.</returns>
    public static DdlAnswer? TryEndWait(
        WorkerTick work, ShardId shard, RunnerStatus runner, ShardMode mode, Func<string, bool> counts)
    {
        DdlWait ddl = runner.Ddl!;
        ShardTableRecord[] others = [.. OthersOf(work, shard, ddl, counts)];
        if (others is [] || WaiterOf(runner) is not { } waiter)
        {
            return null;
        }

        if (VersionsOf(others).Any(other => other.HasPassed(waiter, ddl.Ddls, mode)))
        {
            return new DdlAnswer.Behind(ddl.Position);
        }

        IEnumerable<TrackedTable> waiting = runner.Tables
            .Where(table => mode is ShardMode.Pessimistic
                ? table.Value.Target == ddl.Target && !table.Value.IsOutside
                : table.Key == ddl.Table)
            .Select(table => table.Value);
        return waiting.All(table => table.IsBlank) && Array.Exists(others, other => !other.IsBlank)
            ? new DdlAnswer.StepOut(ddl.Position)
            : null;
    }

    /// <summary>The order to execute, with what the other sources know of the merged table.</summary>
    public static DdlAnswer.Execute Execute(
        WorkerTick work, ShardId shard, DdlWait ddl, ImmutableArray<string> ddls, long operation) =>
        new(ddl.Position, ddls, operation)
        {
            HasRemains = work.Snapshot.Entries(work.Keys.ShardSources, shard.Task)
                .Any(source => source.Value.Value.Remains.Any(left => left.Target == ddl.Target)),
        };

    /// <summary>Whether another shard is still at a definition that the waiting one has left.</summary>
    public static bool IsAnyBehind(WorkerTick work, ShardId shard, RunnerStatus runner) =>
        WaiterOf(runner) is { Trail.Text: not null } waiter
        && VersionsOf(OthersOf(work, shard, runner.Ddl!, counts: _ => true)).Any(other => other.IsBehind(waiter));

    /// <summary>The revision at which another member has last published its table.</summary>
    public static long LastChangeOfOthers(WorkerTick work, ShardId shard, DdlWait ddl) =>
        EntriesOfOthers(work, shard, ddl, counts: _ => true).Select(other => other.State.ModRevision)
            .DefaultIfEmpty().Max();

    private static ShardVersion? WaiterOf(RunnerStatus runner) =>
        ShardVersion.TryRead(runner.Ddl!.Before, runner.Tables.GetValueOrDefault(runner.Ddl.Table)?.Trail);

    private static IEnumerable<ShardVersion> VersionsOf(IEnumerable<ShardTableRecord> records) =>
        records.Select(record => (Schema: record.LockSchema ?? record.Schema, record.Trail)).Distinct()
            .Select(version => ShardVersion.TryRead(version.Schema, version.Trail)).OfType<ShardVersion>();

    private static IEnumerable<ShardTableRecord> OthersOf(
        WorkerTick work, ShardId shard, DdlWait ddl, Func<string, bool> counts) =>
        EntriesOfOthers(work, shard, ddl, counts).Select(other => other.Value);

    private static IEnumerable<Lookup<ShardTableRecord>.Found> EntriesOfOthers(
        WorkerTick work, ShardId shard, DdlWait ddl, Func<string, bool> counts) =>
        from entry in work.Snapshot.Entries(work.Keys.ShardTables, shard.Task)
        let record = entry.Value.Value
        where record.Target == ddl.Target && !record.IsOutside && counts(entry.Key.Source)
            && entry.Key != TableKeeping.IdOf(shard, ddl.Table)
        select entry.Value;
}
