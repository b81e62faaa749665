using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Schemas;
using ActorOrchestrator.DataMigration.Workers.Merging;
using ActorOrchestrator.DataMigration.Workers.Sync;

namespace ActorOrchestrator.DataMigration.Workers.Running;

/// <summary>Gives a merged table the unique keys that all its shards have.</summary>
/// <remarks>In optimistic mode the last shard adds a key to the target. If that shard is dropped instead, the lock ends
/// and no statement is left that would add it. A table that an operator has created keeps its own keys.</remarks>
internal sealed class UniqueKeyReview(
    RunnerSetting setting, SourceTracker tracker, IServerTarget target, EventPump pump)
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    private readonly TaskGaps _gaps = new(setting.Config);
    private Dictionary<TableName, HashSet<string>> _reviewed = [];
    private OtherSources? _seen;
    private long _reviewedAt;

    /// <summary>Asks the target about the tables whose shards have other definitions than at the last review.</summary>
    /// <exception cref="RunnerException">AO-WRK-4245: the target refuses a key.</exception>
    public async ValueTask ReviewAsync(CancellationToken stop)
    {
        if (ReferenceEquals(_seen, tracker.Others) || setting.Time.GetElapsedTime(_reviewedAt) < Interval
            || !tracker.Others.AreRegistered)
        {
            return;
        }

        (_seen, _reviewedAt) = (tracker.Others, setting.Time.GetTimestamp());
        ILookup<TableName, ShardTableRecord> published = _seen.UnlockedShards();
        HashSet<TableName> own =
        [
            .. tracker.State.Tables.Values.Where(table => table.IsOwn).Select(table => table.Target),
            .. _seen.Markers.Values.SelectMany(other => other.Remains)
                .Concat(tracker.State.Remains.Values).Where(one => one.IsOwn).Select(one => one.Target),
        ];
        Dictionary<TableName, HashSet<string>> reviewed = [];
        foreach ((TableName name, SyncTable shard) in tracker.State.Tables)
        {
            IEnumerable<ShardTableRecord> all = published[shard.Target];
            if (shard.IsDropped || !own.Contains(shard.Target) || reviewed.ContainsKey(shard.Target)
                || !shard.Schema.Indexes.Any(IsSecondaryUnique) || !all.Any() || all.Any(one => one.IsOutside))
            {
                continue;
            }

            HashSet<string> schemas = reviewed[shard.Target] = [.. all.Select(one => one.Schema)];
            if (_reviewed.GetValueOrDefault(shard.Target)?.SetEquals(schemas) is not true
                && !_gaps.Accepts(name, TaskGaps.UniqueKeys))
            {
                await AddMissingAsync(name, shard, [.. schemas.Select(sql => TableSchema.Parse(sql))], stop)
                    .ConfigureAwait(false);
            }
        }

        _reviewed = reviewed;
    }

    private static bool IsSecondaryUnique(IndexSchema index) => index is { IsUnique: true, IsPrimary: false };

    private async ValueTask AddMissingAsync(TableName name, SyncTable shard, TableSchema[] all, CancellationToken stop)
    {
        TableSchema? merged = await target.GetSchemaAsync(shard.Target, stop).ConfigureAwait(false);
        IEnumerable<IndexSchema> missing = shard.Schema.Indexes.Where(index => IsSecondaryUnique(index)
            && merged is not null && merged.Index(index.Name) is null
            && Array.TrueForAll(all, other => other.Indexes.Contains(index)));
        foreach (IndexSchema key in missing)
        {
            string sql = new AddIndex(shard.Target, key).ToSql(shard.Target);
            var origin = new DdlOrigin([new WrittenDdl(sql)])
            {
                IsUnlogged = true,
                Shards = [.. ShardColumns.Of(setting.Config, name).Select(column => column.Name)],
            };
            var change = new DdlChange(shard.Target, sql, tracker.State.Cursor) { Origin = origin };
            try
            {
                await pump.JumpAsync(new SyncStep(tracker.State) { Ddls = [change] }, stop).ConfigureAwait(false);
            }
            catch (RunnerException refused) when (!refused.IsPassing)
            {
                throw _gaps.Stop(
                    [name],
                    TaskGaps.UniqueKeys,
                    $"{shard.Target} lacks the unique key {Quoted.Write(key.Name)} of its shards. {refused.Reason} If "
                    + $"it has rows of former shards, run {MergeRules.CopyCommand(setting.Config, shard.Target)}.");
            }
        }
    }
}
