using ActorOrchestrator.DataMigration.Workers.Merging;
using ActorOrchestrator.DataMigration.Workers.Sync;

namespace ActorOrchestrator.DataMigration.Workers.Running;

/// <summary>Asks the target whether it has followed the shards that narrowed a column. Any source may be the one that
/// executes the statement.</summary>
internal sealed class NarrowingReview(IServerTarget target, TimeProvider time)
{
    private static readonly TimeSpan LeastInterval = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan IntervalPerTable = TimeSpan.FromMilliseconds(100);

    private long _reviewedAt = time.GetTimestamp();
    private TimeSpan _interval = LeastInterval;

    /// <returns>The same state if no narrowing has ended, or if it is too early to ask again.</returns>
    public async ValueTask<SyncState> ReviewAsync(SyncState state, CancellationToken stop)
    {
        if (time.GetElapsedTime(_reviewedAt) < _interval)
        {
            return state;
        }

        int tables = MergeRules.NarrowedOf(state).Select(table => table.Value.Target).Distinct().Count();
        state = await AskAsync(state, target, stop).ConfigureAwait(false);
        _reviewedAt = time.GetTimestamp();
        _interval = LeastInterval + (IntervalPerTable * tables);
        return state;
    }

    /// <returns>The same state if no narrowing has ended.</returns>
    public static async ValueTask<SyncState> AskAsync(SyncState state, IServerTarget target, CancellationToken stop)
    {
        var shards = MergeRules.NarrowedOf(state).ToLookup(table => table.Value.Target);
        foreach (IGrouping<TableName, KeyValuePair<TableName, SyncTable>> group in shards)
        {
            TableSchema? merged = await target.GetSchemaAsync(group.Key, stop).ConfigureAwait(false);
            foreach ((TableName name, SyncTable table) in group)
            {
                ImmutableArray<Narrowing> known = table.Narrowings!.Value;
                ImmutableArray<Narrowing> left = known.RemoveAll(one => merged is not null && one.HasReached(merged));
                if (left.Length < known.Length)
                {
                    state = state with { Tables = state.Tables.SetItem(name, table.With(left)) };
                }
            }
        }

        return state;
    }
}
