using System.Globalization;
using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Workers.Merging;
using ActorOrchestrator.DataMigration.Workers.Sync;

namespace ActorOrchestrator.DataMigration.Workers.Running;

/// <summary>Deletes the rows of truncated and dropped shards by the columns of their routes. If those do not tell a
/// shard from all others, its merged table is copied again instead.</summary>
/// <remarks>The checkpoint stays before the statement until the rows are gone, so a crash repeats the deletion.
/// </remarks>
internal sealed class ShardDeletion(SubtaskConfig config, SourceTracker tracker, IServerTarget target)
{
    /// <param name="state">Behind the statement. All earlier rows are committed.</param>
    /// <exception cref="RunnerException">AO-WRK-4240: a table has to be emptied, and may not be.</exception>
    public async ValueTask<SyncState> ApplyAsync(SyncState state, string statement, CancellationToken stop)
    {
        List<Departure> identified = [];
        foreach (Departure departure in state.Departures)
        {
            if (await IsIdentifiedAsync(state, departure, stop).ConfigureAwait(false))
            {
                identified.Add(departure);
            }
            else
            {
                state = tracker.Core.Merges.Leave(
                    state, departure.Remains with { Fate = RemainsFate.Replaced }, statement);
            }
        }

        foreach ((TableName shard, Remains remains, bool isGone) in identified)
        {
            await target.DeleteRowsAsync(remains.Target, ShardColumns.Of(config, shard), stop).ConfigureAwait(false);
            state = isGone ? MergeRules.Note(state, remains with { IsEmpty = true }) : state;
        }

        return tracker.Core.Settle(state with { Departures = [] });
    }

    /// <summary>An operator may have created the column with any collation, or as a number.</summary>
    private static bool MayBeEqual(string one, string other) => CultureInfo.InvariantCulture.CompareInfo.Compare(
        one.Trim().TrimStart('0'), other.Trim().TrimStart('0'),
        CompareOptions.IgnoreCase | CompareOptions.IgnoreNonSpace) is 0;

    private async ValueTask<bool> IsIdentifiedAsync(SyncState state, Departure departure, CancellationToken stop)
    {
        TableName merged = departure.Remains.Target;
        OtherSources others = tracker.Others;
        KeyValuePair<TableName, SyncTable>[] own =
            [.. state.Tables.Where(one => !one.Value.IsDropped && one.Value.Target == merged)];
        (SubtaskConfig Config, TableName Table)[] foreign = [.. others.ShardsOf(merged)];
        IEnumerable<(SubtaskConfig Config, TableName Table)> rivals = own
            .Where(one => one.Key != departure.Shard && MergeRules.HasRowsInTarget(one.Value))
            .Select(one => (config, one.Key)).Concat(foreign);
        ImmutableArray<(string Name, string Value)> columns = ShardColumns.Of(config, departure.Shard);
        bool Differs((string Name, string Value) other) =>
            columns.Any(column => column.Name.Is(other.Name) && !MayBeEqual(column.Value, other.Value));

        bool isLast = own is [] && foreign is [];
        return !isLast && others.AreRegistered
            && rivals.All(rival => ShardColumns.Of(rival.Config, rival.Table).Any(Differs))
            && await target.HasRowsAsync(merged, stop).ConfigureAwait(false) is not null
            && !await target.IsSharedAsync(merged, others.Ids, stop).ConfigureAwait(false);
    }
}
