using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Workers.Changes;
using ActorOrchestrator.DataMigration.Workers.Copying;
using ActorOrchestrator.DataMigration.Workers.Sync;

namespace ActorOrchestrator.DataMigration.Workers.Merging;

/// <summary>RENAME TABLE for shards. The target is never renamed, because it has the rows of others. A shard whose rows
/// belong elsewhere now leaves its target as if it were dropped, and is copied to the new one. Pure.</summary>
/// <param name="route">The target of a table; null if it is not moved.</param>
internal sealed class ShardRenaming(
    SubtaskConfig config, MergeRules rules, ParkedTables parks, Func<TableName, TableName?> route)
{
    /// <exception cref="RunnerException">AO-WRK-4240: a table has to be emptied, and may not be.</exception>
    public SyncState Rename(SyncState state, LogPosition at, ImmutableArray<(TableName From, TableName To)> moves)
    {
        (TableName From, TableName To)[] leaving = [.. moves.Where(move => !KeepsRows(state, move))];
        foreach ((TableName from, TableName to) in leaving)
        {
            state = LeaveChildren(state, from, at);
            state = rules.Remove(state, from, $"renamed to {to}", isGone: true, at);
        }

        state = KeyTracking.Rename(state, moves);
        SyncState renamed = Renaming.RenameShards(state, at, moves);
        foreach ((TableName from, TableName to) in leaving)
        {
            if (route(to) is not { } target)
            {
                renamed = renamed with { Tables = renamed.Tables.Remove(to), Uncopied = renamed.Uncopied.Remove(to) };
                continue;
            }

            SyncTable old = state.Tables[from];
            var table = new SyncTable(target, old.Schema) { Applied = at, IsBlank = old.IsBlank, IsComplete = true };
            renamed = MergeRules.AnnounceNew(renamed, to, table);
            renamed = table.IsBlank ? renamed : rules.NeedCopy(renamed, to);
        }

        // The leader may have let an outsider join under its old name.
        return moves.IsEmpty ? renamed : renamed with { Ticket = renamed.Ticket + 1 };
    }

    private bool KeepsRows(SyncState state, (TableName From, TableName To) move) =>
        route(move.To) == state.Tables[move.From].Target
        && ShardColumns.Of(config, move.From).SequenceEqual(ShardColumns.Of(config, move.To));

    /// <summary>Their keys in the target would still refer to the parent's former target.</summary>
    private SyncState LeaveChildren(SyncState state, TableName parent, LogPosition at)
    {
        IEnumerable<TableName> children =
            from table in state.Tables
            where table.Key != parent && table.Value is { IsDropped: false, IsOutside: false }
                && LoadOrder.ParentsOf(table.Key, rules.Cascades(table.Key, table.Value.Schema)).Contains(parent)
            select table.Key;
        foreach (TableName child in children)
        {
            SyncTable table = state.Tables[child];
            var cause = new Remains(table.Target, RemainsFate.Replaced, $"its parent {parent} was renamed");
            if (MergeRules.HasRowsInTarget(table))
            {
                state = rules.Leave(state, cause, $"{at}");
            }
            else if (!table.IsOutside)
            {
                state = parks.Free(rules.StepOut(state, child), other => other.Target == table.Target);
            }
        }

        return state;
    }
}
