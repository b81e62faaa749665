using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.DataMigration.Workers;

/// <summary>The shards of a merged table that has executed the DDLs which they have published, and no later ones.
/// </summary>
/// <param name="Shards">With those that are outside.</param>
/// <param name="Revision">Grows whenever one of them changes, joins or leaves, even if the next change undoes that.
/// </param>
internal sealed record SettledShards(ImmutableArray<ShardTableRecord> Shards, long Revision)
{
    /// <summary>Leaves out the merged tables that are about to be altered or emptied.</summary>
    public static Dictionary<TableName, SettledShards> Of(DmKeys keys, Snapshot snapshot, string task)
    {
        var sources = snapshot.Entries(keys.ShardSources, task).ToArray();
        var tables = snapshot.Entries(keys.ShardTables, task).ToArray();

        // A source publishes its tables before its remains, so the rows of a shard that has gone may still be there.
        HashSet<(string Source, TableName Target)> halfPublished =
            [.. sources.SelectMany(one => one.Value.Value.Targets, (one, target) => (one.Key.Source, target))];
        halfPublished.SymmetricExceptWith(
            tables.Where(one => !one.Value.Value.IsOutside).Select(one => (one.Key.Source, one.Value.Value.Target)));
        HashSet<TableName> changing =
        [
            .. halfPublished.Select(one => one.Target),
            .. sources.SelectMany(one => one.Value.Value.Remains).Where(left => left.Fate is not RemainsFate.Kept)
                .Select(left => left.Target),
            .. snapshot.Entries(keys.PessimistInfos, task).Select(one => one.Value.Value.Target),
            .. snapshot.Entries(keys.PessimistOperations, task).Select(one => one.Value.Value.Target),

            // An optimistic lock lasts as long as its shards differ, which may be for ever.
            .. from info in snapshot.Entries(keys.OptimistInfos, task)
               let told = snapshot.Get(keys.OptimistOperations, info.Key) as Lookup<OptimistOperation>.Found
               where told is null || told.State.ModRevision <= info.Value.State.ModRevision || told.Value.IsUnderWay
               select info.Value.Value.Target,
        ];

        // A shard that has left has no key any more, but has changed that of its source.
        long ofSources = sources.Select(one => one.Value.State.ModRevision).DefaultIfEmpty().Max();
        return tables.Select(one => one.Value).Where(shard => !changing.Contains(shard.Value.Target))
            .GroupBy(shard => shard.Value.Target).ToDictionary(
                shards => shards.Key,
                shards => new SettledShards(
                    [.. shards.Select(shard => shard.Value)],
                    Math.Max(ofSources, shards.Max(shard => shard.State.ModRevision))));
    }
}
