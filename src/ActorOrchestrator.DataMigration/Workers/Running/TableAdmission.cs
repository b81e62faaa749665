using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Workers.Copying;
using ActorOrchestrator.DataMigration.Workers.Merging;
using ActorOrchestrator.DataMigration.Workers.Sync;

namespace ActorOrchestrator.DataMigration.Workers.Running;

/// <summary>One look at the tables that were added to a task or asked for again: which of them are copied.</summary>
internal sealed class TableAdmission(
    RunnerSetting setting, SourceTracker tracker, IServerSource source, IServerTarget target)
{
    private readonly SyncState _state = tracker.State;
    private IReadOnlyDictionary<TableName, TableDefinition>? _upstream;

    /// <returns>The same state if there is none.</returns>
    public async ValueTask<SyncStep> AdmitAsync(CancellationToken stop)
    {
        CopyOrder? order = setting.CopyOrder?.Revision == _state.CopyOrder ? null : setting.CopyOrder;
        bool GoesToOrdered(TableName name) => order!.Targets.Any(to => to == tracker.Core.Route(name));
        ImmutableArray<TableName> ordered =
            order is null ? [] : [.. order.Tables.Union(_state.Uncopied.Where(GoesToOrdered))];
        IEnumerable<TableName> wanted =
            ordered.Union(setting.Config.Mode is TaskMode.Incremental ? [] : _state.Uncopied).Where(tracker.Core.Moves);
        bool isFirst = _state.Awaited.IsEmpty;
        var step = new SyncStep(isFirst ? _state : _state with { Awaited = [] });
        foreach (TableName name in isFirst ? wanted : wanted.Where(_state.Awaited.Contains))
        {
            step = await AdmitAsync(step, KnownTables.FindOfRow(_state.Tables, name), ordered.Contains(name), stop)
                .ConfigureAwait(false);
        }

        // An order stands until the checkpoint has all its tables.
        if (order is null || step.State.Awaited.Overlaps(ordered))
        {
            return step;
        }

        SyncState state = step.State with { CopyOrder = order.Revision };
        IEnumerable<TableName> merged = ordered.Select(tracker.Core.Route).OfType<TableName>().Union(order.Targets);
        foreach (TableName to in setting.Config.HasMembership ? merged : [])
        {
            state = tracker.Core.Merges.Leave(state, new Remains(to, RemainsFate.Ordered, "an operator asked for it"));
        }

        return step with { State = tracker.Core.Settle(state) };
    }

    private async ValueTask<SyncStep> AdmitAsync(SyncStep step, TableName name, bool isOrdered, CancellationToken stop)
    {
        SyncState state = step.State;
        bool isTracked = _state.Tables.GetValueOrDefault(name) is { IsDropped: false };
        TableName to = tracker.Core.Route(name)!.Value;
        bool? hasRows = await target.HasRowsAsync(to, stop).ConfigureAwait(false);

        // Rows that are there may be a person's copy, unless they are those of other shards.
        bool isNewShard = hasRows is true && !isOrdered;
        if (isNewShard
            && (isTracked || !await TargetOwner.IsSharedAsync(target, _state, name, to, stop).ConfigureAwait(false)))
        {
            return step;
        }

        if (!isTracked)
        {
            _upstream ??= await source.GetTablesAsync(_state.Cursor, stop).ConfigureAwait(false);
            if (_upstream.GetValueOrDefault(name)?.Schema is not { } schema || (isNewShard && schema.Key is null))
            {
                state = source.Redefined.Contains(name)
                    ? state with { Unit = SyncUnit.CatchUp, Awaited = state.Awaited.Add(name) }
                    : state;
                return step with { State = state with { Uncopied = state.Uncopied.Add(name) } };
            }

            SyncStep included = tracker.Core.Include(state, name, schema);
            if (setting.Config.HasMembership)
            {
                state = MergeRules.Announce(included.State, name, included.State.Tables[name]);
                return step with { State = tracker.Core.Merges.NeedCopy(state, name) };
            }

            SyncTable table = included.State.Tables[name] with { IsOwn = hasRows is null };
            state = included.State with { Tables = included.State.Tables.SetItem(name, table) };
            step = step with { Ddls = step.Ddls.AddRange(included.Ddls) };
        }

        if (isOrdered && setting.Config.HasMembership)
        {
            return step;
        }

        // An ordered table is emptied only after the checkpoint says that it is incomplete.
        var pending = new PendingCopy { IsLate = CopyRules.IsLate(_state), IsOrdered = isOrdered, IsBegun = isOrdered };
        return step with { State = CopyRules.Start(state, name, pending, setting.Config.Settings) };
    }
}
