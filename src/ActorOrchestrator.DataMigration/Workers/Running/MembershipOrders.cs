using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Schemas;
using ActorOrchestrator.DataMigration.ShardDdl;
using ActorOrchestrator.DataMigration.Workers.Merging;
using ActorOrchestrator.DataMigration.Workers.Sync;

namespace ActorOrchestrator.DataMigration.Workers.Running;

/// <summary>Works out the step that carries out the leader's orders about merged tables.</summary>
internal sealed class MembershipOrders(SyncCore core, IServerTarget target, Func<OtherSources> others)
{
    /// <exception cref="RunnerException">AO-WRK-4240: a table may not be emptied.</exception>
    public async ValueTask<SyncStep> CarryOutAsync(SyncState state, MembershipRecord record, CancellationToken stop)
    {
        List<DdlChange> ddls = [];
        foreach (MembershipOrder order in record.Orders)
        {
            switch (order.Action)
            {
                case MembershipAction.Leave:
                    state = core.Merges.Leave(state, order.Remains!);
                    break;
                case MembershipAction.Forget:
                    state = state with { Remains = state.Remains.Remove(order.Target) };
                    break;
                case MembershipAction.Empty when CanEmpty(state, order):
                    state = await EmptyAsync(state, order, ddls, stop).ConfigureAwait(false);
                    break;
                case MembershipAction.Join when CanJoin(state, order):
                    state = await JoinAsync(state, order, ddls, stop).ConfigureAwait(false);
                    break;
                default:
                    break; // An earlier order of this list has outdated it, and the leader decides again.
            }
        }

        state = state with { Ticket = state.Ticket + 1, IsAsking = false };
        return new SyncStep(core.Settle(state)) { Ddls = [.. ddls] };
    }

    /// <summary>Marks the joining tables whose targets the task is about to create.</summary>
    public async ValueTask<SyncState> OwnMissingAsync(SyncState state, MembershipRecord record, CancellationToken stop)
    {
        foreach (MembershipOrder order in record.Orders)
        {
            if (order.Table is { } name && IsOutside(state, order) && !state.Tables[name].IsOwn
                && await target.HasRowsAsync(order.Target, stop).ConfigureAwait(false) is null)
            {
                state = state with { Tables = state.Tables.SetItem(name, state.Tables[name] with { IsOwn = true }) };
            }
        }

        return state;
    }

    /// <summary>Ends the warnings about tables that an operator has dropped or emptied in the target.</summary>
    public async ValueTask<SyncState> ForgetDeletedAsync(SyncState state, CancellationToken stop)
    {
        foreach (Remains kept in MergeRules.PublishedRemains(state).Where(one => one.Fate is RemainsFate.Kept))
        {
            Remains? now = await target.HasRowsAsync(kept.Target, stop).ConfigureAwait(false) switch
            {
                null => null,
                false => kept with { IsEmpty = true },
                true => kept,
            };
            if (now != kept)
            {
                state = state with
                {
                    Remains = now is null ? state.Remains.Remove(kept.Target) : state.Remains.SetItem(kept.Target, now),
                    Ticket = state.Ticket + 1,
                };
            }
        }

        return state;
    }

    private static DdlChange Unlogged(DdlStatement statement, TableName table, SyncState state)
    {
        string sql = statement.ToSql(table);
        return new DdlChange(table, sql, state.Cursor) { Origin = new([new WrittenDdl(sql)]) { IsUnlogged = true } };
    }

    private static bool IsOutside(SyncState state, MembershipOrder order) =>
        state.Tables.GetValueOrDefault(order.Table!.Value) is { IsOutside: true, IsDropped: false } table
        && table.Target == order.Target;

    private static bool CanEmpty(SyncState state, MembershipOrder order) =>
        state.Remains.GetValueOrDefault(order.Target) is { Fate: not RemainsFate.Kept }
        && (order.Table is null || IsOutside(state, order));

    private static bool CanJoin(SyncState state, MembershipOrder order) => IsOutside(state, order)
        && state.Remains.GetValueOrDefault(order.Target) is null or { Fate: RemainsFate.Kept }
        && state.Wait?.Target != order.Target;

    /// <summary>A first member replaces an empty table that the task has made for other shards.</summary>
    private async ValueTask<SyncState> JoinAsync(
        SyncState state, MembershipOrder order, List<DdlChange> ddls, CancellationToken stop)
    {
        TableName name = order.Table!.Value;
        bool? hasRows = await target.HasRowsAsync(order.Target, stop).ConfigureAwait(false);
        if (hasRows is false && order.Remains is { IsOwn: true } left && !HasDefinitionOf(left, state, name)
            && !await target.IsSharedAsync(order.Target, order.Sources ?? [], stop).ConfigureAwait(false))
        {
            ddls.Add(Unlogged(new DropTable(order.Target), order.Target, state));
        }
        else if (hasRows is not null && order.LostKeys is { } lost)
        {
            IEnumerable<IndexSchema> keys = others().MembersOf(order.Target).SelectMany(member => member.Indexes)
                .Where(index => UniqueKeys.IsSecondary(index) && lost.Contains(index.Name, StringComparer.Ordinal));
            var loss = new KeyLoss([.. keys], state.Tables[name].Schema);
            ddls.AddRange(
                from key in lost
                let drop = Unlogged(new DropIndex(order.Target, key), order.Target, state)
                select drop with { Origin = drop.Origin! with { Loss = loss, Shards = core.ShardsOf(name) } });
        }

        return Join(state, name, order.Remains is { IsOwn: true }, ddls);
    }

    private bool HasDefinitionOf(Remains left, SyncState state, TableName name) =>
        ShardForms.DefinitionOf(core.Merges.ForLocks(name, state.Tables[name].Schema)).Is(left.Definition ?? "");

    private SyncState Join(SyncState state, TableName name, bool isOwn, List<DdlChange> ddls)
    {
        SyncTable table = state.Tables[name];
        SyncTable joined = table with { IsOutside = false, IsNew = false, IsOwn = table.IsOwn || isOwn };
        state = state with { Tables = state.Tables.SetItem(name, joined) };
        ddls.Add(core.CreationOf(state, name));

        // Its neighbours may wait for it at a DDL that it has passed.
        return core.Parks.Free(state, other => other.Target == table.Target && other.Park is { Ddls.IsEmpty: false });
    }

    /// <summary>A table is created anew only if the task has made it, and its definition no longer fits. Otherwise it
    /// keeps what an operator has added.</summary>
    private async ValueTask<SyncState> EmptyAsync(
        SyncState state, MembershipOrder order, List<DdlChange> ddls, CancellationToken stop)
    {
        Remains remains = state.Remains[order.Target];
        if (remains.Fate is not RemainsFate.Ordered
            && await target.IsSharedAsync(order.Target, order.Sources ?? [], stop).ConfigureAwait(false))
        {
            throw core.Merges.MustBeEmptied(remains, "another task, or a source that has left, has written to it");
        }

        bool exists = await target.HasRowsAsync(order.Target, stop).ConfigureAwait(false) is not null;
        bool isDropped = order.Table is not { } founder || (remains.IsOwn && !HasDefinitionOf(remains, state, founder));
        if (exists)
        {
            DdlStatement statement = isDropped ? new DropTable(order.Target) : new TruncateTable(order.Target);
            ddls.Add(Unlogged(statement, order.Target, state));
        }

        state = state with { Remains = state.Remains.Remove(order.Target) };
        return order.Table is { } name ? Join(state, name, remains.IsOwn, ddls) : state;
    }
}
