using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.DataMigration.Workers;

/// <summary>Hands schemas that an operator has set to the runner, and forgets them when it has taken them.</summary>
internal static class ForcedKeeping
{
    public static IEnumerable<ForcedSchema> Of(WorkerTick work, ShardId shard) =>
        from entry in work.Snapshot.Entries(work.Keys.ForcedSchemas, shard.Task, shard.Source)
        select new ForcedSchema(
            new TableName(entry.Key.Schema, entry.Key.Table), entry.Value.Value.Schema, entry.Value.State.ModRevision);

    /// <summary>Deletes what was taken, and tells the lock in the same transaction if that is wanted: so it is told
    /// once, whoever dies.</summary>
    /// <returns>Whether nothing is left to tell. Before that no DDL is spoken of: it comes after the schema.</returns>
    public static bool Settle(WorkerTick work, ShardId shard, RunnerStatus runner)
    {
        bool isSettled = true;
        foreach ((ShardTableId id, Lookup<ForcedSchemaRecord>.Found forced) in
            work.Snapshot.Entries(work.Keys.ForcedSchemas, shard.Task, shard.Source))
        {
            // An operation that was carried out is acknowledged first: else its lock would never hear of that.
            if (!runner.Forced.Contains(forced.State.ModRevision)
                || (forced.Value.Sync && runner.Ddl is { Operation: > 0 }))
            {
                continue;
            }

            var name = new TableName(id.Schema, id.Table);
            TrackedTable? table = runner.Tables.GetValueOrDefault(name);
            PatchGroup group = work.Working(shard, $"forced/{name}").Mutate(
                work.Keys.ForcedSchemas, id, now => now is Lookup<ForcedSchemaRecord>.Found found
                    && found.State.ModRevision == forced.State.ModRevision
                        ? Patch.Delete
                        : Patch.Abort("AO-SCH-4041", $"The schema of {name} was changed concurrently."));
            work.Write(forced.Value.Sync && table is not null ? Tell(work, group, id, table) : group);
            isSettled = false;
        }

        return isSettled;
    }

    private static PatchGroup Tell(WorkerTick work, PatchGroup group, ShardTableId id, TrackedTable table)
    {
        string schema = table.LockSchema ?? table.Schema;
        var info = new OptimistInfo(table.Target, "", schema, IgnoreConflict: true)
        {
            Ddls = [schema],
            After = [schema],
        };
        return group
            .Mutate(work.Keys.ShardTables, id, _ => Patch.Set(table.ToRecord()))
            .Mutate(work.Keys.OptimistInfos, id, _ => Patch.Set(info));
    }
}
