using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Workers.Merging;
using ActorOrchestrator.DataMigration.Workers.Sync;

namespace ActorOrchestrator.DataMigration.Workers.Running;

/// <summary>Finds the differences between source and target that a subtask knows of, and that its file does not accept.
/// </summary>
/// <remarks>They are part of the checkpoint, so each runner stops for them, whichever release has stored them.
/// </remarks>
internal sealed class KnownGaps(SubtaskConfig config, MergeRules merges)
{
    private const int MaxTablesOfCommand = 20;

    private readonly TaskGaps _gaps = new(config);
    private ImmutableSortedDictionary<TableName, SyncTable>? _tables;
    private ImmutableSortedDictionary<TableName, SyncTable>? _acceptedTables;
    private KeyValuePair<TableName, SyncTable>[] _converted = [];

    /// <summary>The stop for the first gap; null if there is none.</summary>
    public RunnerException? Find(SyncState state, OtherSources others)
    {
        if (state is not { Unit: SyncUnit.Sync or SyncUnit.CatchUp, Wait: null, IsAsking: false })
        {
            return null;
        }

        Remains? kept = state.Remains.Values.FirstOrDefault(one => one is { Fate: RemainsFate.Kept, IsEmpty: false });
        if (kept is not null && !merges.MayKeepRows)
        {
            return merges.Undecided(kept);
        }

        // While other tables are copied, some of these may still be waiting for their turn.
        TableName[] uncopied = state.Unit is SyncUnit.Sync
            ? [.. state.Uncopied.Where(name => !_gaps.Accepts(name, TaskGaps.EarlierRows))]
            : [];
        if (uncopied is not [])
        {
            return _gaps.Stop(
                uncopied,
                TaskGaps.EarlierRows,
                $"The target lacks the earlier rows of {AddedTables.List(uncopied)}. "
                + AddedTables.Advice(config, uncopied[0]));
        }

        return ConvertedOf(state).Select(shard => OfValues(shard.Key, shard.Value, others))
            .FirstOrDefault(gap => gap is not null);
    }

    /// <summary>The stop for changes that the source's binlog may lack; null if there is none.</summary>
    public RunnerException? OfSource(SyncState state, SourceProgress source) =>
        OfLog(state, source.Unlogged) ?? OfCascades(state, source.UntrackedCascades)
        ?? OfDifferences(state, source.DifferingTargets);

    /// <summary>Why the subtask is not caught up, even at the end of its binlog; null if nothing is missing.</summary>
    /// <remarks>An optimistic merge narrows a column with its last shard, which closes this gap.</remarks>
    public string? Hindrance(SyncState state)
    {
        if (ConvertedOf(state).FirstOrDefault(one => one.Value.Narrowings is not null) is not (var name, { } shard))
        {
            return null;
        }

        return $"{name} has narrowed {Quoted.Write(shard.Narrowings!.Value[0].Column)}, so its values may differ in "
            + $"{shard.Target} until the other shards have done so. If none will, run "
            + $"{MergeRules.CopyCommand(config, shard.Target)}.";
    }

    private RunnerException? OfLog(SyncState state, string? unlogged)
    {
        if (unlogged is null || ReferenceEquals(_acceptedTables, state.Tables))
        {
            return null;
        }

        TableName[] schemas =
        [
            .. state.Tables.Where(one => !one.Value.IsDropped && !_gaps.Accepts(one.Key, TaskGaps.UnloggedChanges))
                .Select(one => one.Key with { Table = "" }).Distinct(),
        ];
        _acceptedTables = schemas is [] ? state.Tables : null;
        return schemas is [] ? null : _gaps.Stop(schemas, TaskGaps.UnloggedChanges, unlogged);
    }

    private RunnerException? OfCascades(SyncState state, ImmutableArray<TableName> untracked)
    {
        // The statement of a table that waits for other shards is yet to be executed.
        TableName[] tables =
            [.. untracked.Where(name => state.Tables.GetValueOrDefault(name) is { Park: null, IsDropped: false })];
        return tables is [] || state.Wait is not null ? null : _gaps.Stop(
            tables,
            TaskGaps.Cascades,
            $"A foreign key with CASCADE or SET NULL changes rows of {AddedTables.List(tables)}, but the binlog has "
            + "neither the key nor its changes. To get them, run "
            + $"{RecopyRequest.CommandFor(config, state, tables.Take(MaxTablesOfCommand))}.");
    }

    private RunnerException? OfDifferences(SyncState state, ImmutableArray<TableName> targets)
    {
        TableName[] tables = targets.IsEmpty ? [] :
        [
            .. from table in state.Tables
               where !table.Value.IsDropped && targets.Contains(table.Value.Target)
                   && !_gaps.Accepts(table.Key, TaskGaps.UnloggedChanges)
               select table.Key,
        ];
        return tables is [] ? null : _gaps.Stop(
            tables,
            TaskGaps.UnloggedChanges,
            $"The validator has found rows of {AddedTables.List(tables)} that differ in the target. To correct them, "
            + "run ao task verify <task> --repair, which also resumes the task.");
    }

    private KeyValuePair<TableName, SyncTable>[] ConvertedOf(SyncState state)
    {
        if (!ReferenceEquals(_tables, state.Tables))
        {
            _tables = state.Tables;
            _converted =
            [
                .. from table in state.Tables
                   where table.Value is { Narrowings: not null } or { Conversions: not null }
                   where !table.Value.IsDropped && !_gaps.Accepts(table.Key, TaskGaps.ConvertedValues)
                   select table,
            ];
        }

        return _converted;
    }

    private RunnerException? OfValues(TableName name, SyncTable shard, OtherSources others)
    {
        string? cause = null;
        if (shard.Narrowings?.FirstOrDefault(one => !one.HasReached(shard.Schema)) is { } undone)
        {
            cause = $"narrowed {Quoted.Write(undone.Column)}, and changed it again before the other shards followed";
        }
        else if (shard is { Narrowings: null, Park: null, Conversions: { } own } && MergeRules.HasRowsInTarget(shard)
            && ShardConversions.Differing(own, others.Conversions[shard.Target]).FirstOrDefault() is { } other)
        {
            cause = $"converted {Quoted.Write(other.Column)} ({other.Rules}), and the target has used the settings of "
                + "another shard";
        }

        return cause is null ? null : _gaps.Stop(
            [name],
            TaskGaps.ConvertedValues,
            $"{name} has {cause}. So its values may differ in {shard.Target}. For the source's values, run "
            + $"{MergeRules.CopyCommand(config, shard.Target)}.",
            differing: name);
    }
}
