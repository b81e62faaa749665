using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Schemas;
using ActorOrchestrator.DataMigration.ShardDdl;
using ActorOrchestrator.DataMigration.Workers.Merging;
using ActorOrchestrator.DataMigration.Workers.Sync;

namespace ActorOrchestrator.DataMigration.Workers.Running;

/// <summary>Gives a merged table the unique keys that all its shards have, under any names.</summary>
/// <remarks>Usually the last shard adds a key to the target. But no statement is left that would add it if that shard
/// is dropped instead, or if the shards have added it before they joined an existing table. A shard that loses the key
/// removes it again; see <see cref="KeyLoss"/>. A table that an operator has created keeps its own keys.</remarks>
internal sealed class UniqueKeyReview(
    RunnerSetting setting, SourceTracker tracker, IServerTarget target, EventPump pump)
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    private readonly TaskGaps _gaps = new(setting.Config);
    private readonly LogFilter _filter = new(setting.Config.EventFilters, setting.Config.Matching);
    private Dictionary<TableName, (long Revision, int Shards)> _reviewed = [];
    private Dictionary<TableName, long> _lackedKeysAt = [];
    private OtherSources? _seen;
    private long _reviewedAt;

    /// <summary>Asks the target about the tables whose shards have changed since the last review.</summary>
    /// <exception cref="RunnerException">AO-WRK-4245: the target refuses a key.</exception>
    public async ValueTask ReviewAsync(CancellationToken stop)
    {
        bool hasNews = !ReferenceEquals(_seen, tracker.Others) || _lackedKeysAt.Count > 0;
        if (!hasNews || setting.Time.GetElapsedTime(_reviewedAt) < Interval || !tracker.Others.AreRegistered)
        {
            return;
        }

        _seen = tracker.Others;
        HashSet<TableName> own =
        [
            .. tracker.State.Tables.Values.Where(table => table.IsOwn).Select(table => table.Target),
            .. _seen.Markers.Values.SelectMany(other => other.Remains)
                .Concat(tracker.State.Remains.Values).Where(one => one.IsOwn).Select(one => one.Target),
        ];
        Dictionary<TableName, (long, int)> reviewed = [];
        Dictionary<TableName, long> lackedKeysAt = [];
        foreach (IGrouping<TableName, KeyValuePair<TableName, SyncTable>> shards in tracker.State.Tables
            .Where(one => !one.Value.IsDropped && own.Contains(one.Value.Target)).ToLookup(one => one.Value.Target))
        {
            (TableName name, SyncTable? shard) = shards.FirstOrDefault(
                one => !one.Value.IsOutside && !_gaps.Accepts(one.Key, TaskGaps.UniqueKeys));
            if (shard?.Schema.Indexes.Any(UniqueKeys.IsSecondary) is not true
                || !_seen.Settled.TryGetValue(shard.Target, out SettledShards? published))
            {
                continue;
            }

            reviewed[shard.Target] = (published.Revision, published.Shards.Length);
            if (_reviewed.GetValueOrDefault(shard.Target) == reviewed[shard.Target])
            {
                continue;
            }

            // This source may not have published its last changes yet.
            IEnumerable<TableSchema> local = shards.Select(one => one.Value.Schema);
            List<IndexSchema> missing = await FindMissingAsync(name, local, published, stop).ConfigureAwait(false);

            // The target can be ahead of this worker's watch, so a shard may just have dropped the key on purpose.
            // It is added only if the next review finds the same shards.
            if (missing.Count > 0 && _lackedKeysAt.GetValueOrDefault(shard.Target) != published.Revision)
            {
                lackedKeysAt[shard.Target] = published.Revision;
                reviewed.Remove(shard.Target);
                continue;
            }

            foreach (IndexSchema key in missing)
            {
                // A shard may have begun to drop this key while the target was building the previous one.
                if (tracker.Others.Settled.GetValueOrDefault(shard.Target)?.Revision != published.Revision)
                {
                    reviewed.Remove(shard.Target);
                    break;
                }

                await AddAsync(name, shard.Target, key, stop).ConfigureAwait(false);
            }
        }

        _lackedKeysAt = lackedKeysAt;
        (_reviewed, _reviewedAt) = (reviewed, setting.Time.GetTimestamp());
    }

    private async ValueTask<List<IndexSchema>> FindMissingAsync(
        TableName name, IEnumerable<TableSchema> local, SettledShards published, CancellationToken stop)
    {
        SyncTable shard = tracker.State.Tables[name];
        (TableSchema Schema, bool IsOutside)[] versions =
        [
            .. published.Shards.Select(one => (one.Schema, one.IsOutside)).Distinct()
                .Select(one => (TableSchema.Parse(one.Schema), one.IsOutside)),
        ];
        IndexSchema[] common =
        [
            .. shard.Schema.Indexes.Where(key => UniqueKeys.IsSecondary(key)
                && versions.Select(one => one.Schema).Concat(local).All(other => UniqueKeys.Has(other, key))),
        ];
        if (common is [] || await target.GetSchemaAsync(shard.Target, stop).ConfigureAwait(false) is not { } shown)
        {
            return [];
        }

        TableSchema merged = new ShardKeys(tracker.Core.ShardsOf(name)).Strip(shown);
        List<IndexSchema> missing = [];
        foreach (IndexSchema key in common)
        {
            // All sources choose the same name, so the key is added once. Another index may have a shard's name.
            string[] names =
            [
                .. versions.Where(one => !one.IsOutside).SelectMany(one => one.Schema.Indexes)
                    .Where(index => !index.IsPrimary && UniqueKeys.AreSame(index, key)).Select(index => index.Name)
                    .Order(StringComparer.Ordinal),
                $"_ao_unique_{ShardForms.Digest([key.ColumnList])}",
            ];

            // Servers rewrite prefixes and expressions, so a key with such a name is not compared exactly.
            bool isThere = UniqueKeys.Has(merged, key) || names.Any(one => merged.Index(one)?.Resembles(key) is true);
            if (!isThere && !missing.Exists(other => UniqueKeys.AreSame(other, key)))
            {
                missing.Add(key with { Name = names.FirstOrDefault(one => merged.Index(one) is null, names[^1]) });
            }
        }

        return missing;
    }

    private async ValueTask AddAsync(TableName shard, TableName merged, IndexSchema key, CancellationToken stop)
    {
        string sql = new AddIndex(merged, key).ToSql(merged);
        if (!_filter.Passes(shard, EventKinds.AlterTable, sql)
            || !_filter.PassesPart(shard, EventKinds.ModifyConstraint, sql))
        {
            return;
        }

        var origin = new DdlOrigin([new WrittenDdl(sql)]) { IsUnlogged = true, Shards = tracker.Core.ShardsOf(shard) };
        var change = new DdlChange(merged, sql, tracker.State.Cursor) { Origin = origin };
        try
        {
            await pump.JumpAsync(new SyncStep(tracker.State) { Ddls = [change] }, stop).ConfigureAwait(false);
        }
        catch (RunnerException refused) when (!refused.IsPassing)
        {
            throw _gaps.Stop(
                [shard],
                TaskGaps.UniqueKeys,
                $"{merged} lacks the unique key {Quoted.Write(key.Name)} of its shards. {refused.Reason} If it has "
                + $"rows of former shards, run {MergeRules.CopyCommand(setting.Config, merged)}.");
        }
    }
}
