using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Schemas;
using ActorOrchestrator.DataMigration.Workers.Copying;
using ActorOrchestrator.DataMigration.Workers.Merging;
using ActorOrchestrator.DataMigration.Workers.Sync;

namespace ActorOrchestrator.DataMigration.Workers.Running;

/// <summary>Copies tables between two servers in rounds, and follows the log between them (decision 0034).</summary>
internal sealed class CopyRounds(
    RunnerSetting setting, SourceTracker tracker, IServerSource source, IServerTarget target, EventPump pump)
{
    private static readonly TimeSpan ReviewInterval = TimeSpan.FromMinutes(1);

    private readonly SubtaskConfig _config = setting.Config;
    private readonly MembershipOrders _orders = new(tracker.Core, target, () => tracker.Others);
    private readonly NarrowingReview _narrowings = new(target, setting.Time);
    private readonly UniqueKeyReview _keys = new(setting, tracker, target, pump);
    private ImmutableSortedDictionary<TableName, SyncTable>? _checked;
    private List<LoadUnit> _units = [];
    private bool _hasAdmitted;
    private long _roundTicket;
    private long? _reviewedAt;

    private SyncState State => tracker.State;

    private bool IsLate => CopyRules.IsLate(State);

    /// <summary>Takes on the tables that were added or asked for, once the subtask is in the log.</summary>
    /// <param name="hasNews">Whether <see cref="SyncState.Uncopied"/> has grown.</param>
    public async ValueTask AdmitAsync(CancellationToken stop, bool hasNews = false)
    {
        _hasAdmitted &= !hasNews;
        if ((_hasAdmitted && State.Awaited.IsEmpty) || State is not { Unit: SyncUnit.Sync or SyncUnit.CatchUp })
        {
            return;
        }

        _hasAdmitted = true;
        SyncStep step =
            await new TableAdmission(setting, tracker, source, target).AdmitAsync(stop).ConfigureAwait(false);
        if (!ReferenceEquals(step.State, State))
        {
            await pump.JumpAsync(step, stop).ConfigureAwait(false);
        }
    }

    /// <summary>Lets shards join or leave their merged tables, unless the orders are outdated.</summary>
    public async ValueTask CarryOutAsync(MembershipRecord orders, CancellationToken stop)
    {
        if (orders.Ticket != MergeRules.TicketOf(State) || !MergeRules.TakesOrders(State))
        {
            return;
        }

        // This is stored before a table is created: after a crash, nobody could tell who has made it.
        await pump.FlushAllAsync(stop).ConfigureAwait(false);
        SyncState owning = await _orders.OwnMissingAsync(State, orders, stop).ConfigureAwait(false);
        if (!ReferenceEquals(owning, State))
        {
            await pump.JumpAsync(new SyncStep(owning), stop).ConfigureAwait(false);
        }

        // The first snapshot has the rows of all tables, so it is good only if all join.
        SyncState before = State;
        bool isFirst = before.Unit is SyncUnit.Dump;
        if (isFirst && orders.Orders.Any(order => order.Action is not MembershipAction.Join))
        {
            before = CopyRules.Leave(before);
        }

        SyncStep step = await _orders.CarryOutAsync(before, orders, stop).ConfigureAwait(false);
        if (step.State.Unit is SyncUnit.Dump && step.State.Tables.Values.Any(table => table.IsOutside))
        {
            step = orders.HasMore
                ? step with { State = step.State with { IsAsking = true } }
                : step with { State = CopyRules.Leave(step.State) };
        }

        if (isFirst && step.State.Unit is not SyncUnit.Dump)
        {
            await source.DeleteCopyAsync(stop).ConfigureAwait(false);
        }

        await pump.JumpAsync(step, stop).ConfigureAwait(false);
    }

    /// <summary>Looks now and then for what no event announces: a new grant, or a change that others have made in the
    /// target.</summary>
    public async ValueTask ReviewAsync(CancellationToken stop)
    {
        if (!pump.IsAtEnd || State is not { Unit: SyncUnit.Sync, Wait: null, IsAsking: false })
        {
            return;
        }

        SyncState followed = await _narrowings.ReviewAsync(State, stop).ConfigureAwait(false);
        if (!ReferenceEquals(followed, State))
        {
            await pump.JumpAsync(new SyncStep(followed), stop).ConfigureAwait(false);
        }

        if (_config.HasMembership)
        {
            await _keys.ReviewAsync(stop).ConfigureAwait(false);
        }

        if (_reviewedAt is { } at && setting.Time.GetElapsedTime(at) < ReviewInterval)
        {
            return;
        }

        _reviewedAt = setting.Time.GetTimestamp();
        SyncState reviewed = await _orders.ForgetDeletedAsync(State, stop).ConfigureAwait(false);
        TableName[] granted = await FindGrantedAsync(stop).ConfigureAwait(false);
        if (granted is not [] || !ReferenceEquals(reviewed, State))
        {
            reviewed = reviewed with { Uncopied = reviewed.Uncopied.Union(granted) };
            await pump.JumpAsync(new SyncStep(reviewed), stop).ConfigureAwait(false);
            await AdmitAsync(stop, hasNews: granted is not []).ConfigureAwait(false);
        }
    }

    /// <summary>Forgets the rows of former shards that an operator has deleted from the target.</summary>
    public async ValueTask ForgetDeletedAsync(CancellationToken stop) => await pump.JumpAsync(
        new SyncStep(await _orders.ForgetDeletedAsync(State, stop).ConfigureAwait(false)), stop).ConfigureAwait(false);

    /// <summary>Creates the tables, and begins to load the first round.</summary>
    public ValueTask BeginAsync(CancellationToken stop) =>
        EnterAsync(new SyncStep(State) { Ddls = SubtaskStart.LateCreations(_config, tracker.Core, State) }, stop);

    /// <summary>One step between two rounds.</summary>
    /// <returns>The events that it has moved; null if it has to wait for others.</returns>
    public async ValueTask<int?> CatchUpAsync(CancellationToken stop)
    {
        if (!ReferenceEquals(_checked, State.Tables))
        {
            if (CopyRules.Spoiled(State, _config.Settings).ToArray() is [_, ..] spoiled)
            {
                await StartOverAsync(spoiled, stop).ConfigureAwait(false);
                return 0;
            }

            _checked = State.Tables;
            _units = LoadOrder.Of(CopyRules.Loadable(State));
        }

        if (!State.Awaited.IsEmpty)
        {
            int passed = await pump.MoveAsync(stop).ConfigureAwait(false);
            if (pump.IsAtEnd)
            {
                await AdmitAsync(stop).ConfigureAwait(false);
            }

            return passed;
        }

        if (_units is [] && source.Round is not null)
        {
            await source.DeleteCopyAsync(stop).ConfigureAwait(false);
        }

        if (_units is [] && MergeRules.AwaitsCopy(State))
        {
            int moved = await pump.MoveAsync(stop).ConfigureAwait(false);
            return moved is 0 && pump.IsAtEnd ? null : moved;
        }

        if (_units is [])
        {
            await FinishAsync(stop).ConfigureAwait(false);
            return 0;
        }

        if (source.Round is { } round && State.Cursor >= round.Position)
        {
            // A shard that has left or joined since then needs other rows than the snapshot has.
            if (State.Cursor == round.Position && CopyRules.IsLevel(State) && State.Ticket == _roundTicket)
            {
                await EnterAsync(Adopt(round), stop).ConfigureAwait(false);
            }
            else
            {
                await source.DeleteCopyAsync(stop).ConfigureAwait(false);
            }

            return 0;
        }

        int events = await pump.MoveAsync(stop).ConfigureAwait(false);
        if (source.Round is null && ReferenceEquals(_checked, State.Tables) && CopyRules.IsLevel(State)
            && State is { Wait: null, IsAsking: false } && !pump.HasLateTable)
        {
            try
            {
                _roundTicket = State.Ticket;
                await source.BeginRoundAsync(_units, pump.IsAtEnd, stop).ConfigureAwait(false);
            }
            catch (RunnerException problem) when (problem.Spoiled is { } table)
            {
                await pump.JumpAsync(new SyncStep(CopyRules.Spoil(State, table)), stop).ConfigureAwait(false);
            }
        }

        return events is 0 && pump.IsAtEnd && source.Round is null ? null : events;
    }

    /// <summary>The tables that existed at the cursor, and that the account could not see until now.</summary>
    private async ValueTask<TableName[]> FindGrantedAsync(CancellationToken stop)
    {
        bool IsUnknown(TableName name) =>
            !State.Tables.ContainsKey(KnownTables.Find(State.Tables, name)) && !State.Uncopied.Contains(name);

        if (_config.Mode is not TaskMode.All || !CopyRules.IsLevel(State)
            || !(await source.ListAsync(stop).ConfigureAwait(false)).Exists(IsUnknown))
        {
            return [];
        }

        return [.. (await source.GetTablesAsync(State.Cursor, stop).ConfigureAwait(false)).Keys.Where(IsUnknown)];
    }

    private async ValueTask EnterAsync(SyncStep step, CancellationToken stop)
    {
        CopyRound round = source.Round!;
        await pump.JumpAsync(step with { State = CopyRules.Enter(step.State, round) }, stop).ConfigureAwait(false);
        pump.Copy = new FullCopy(round.Id, State.LogAt!.Value) { IsOnWorker = !IsLate };
    }

    /// <summary>An empty table takes the snapshot's definition if the log has led to another one.</summary>
    private SyncStep Adopt(CopyRound round)
    {
        KeyValuePair<TableName, SyncTable>[] altered =
        [
            .. from shown in round.Tables
               let table = State.Tables[shown.Key]
               where _config.ShardMode is ShardMode.None && table.Pending is { IsBegun: false } pending
                   && (pending.IsOrdered || !shown.Value.Names.SequenceEqual(new TableDefinition(table.Schema).Names))
               select KeyValuePair.Create(shown.Key, table with { Schema = shown.Value.Schema }),
        ];
        SyncState state = State with { Tables = State.Tables.SetItems(altered) };
        return new SyncStep(state) { Ddls = [.. altered.Select(table => tracker.Core.CreationOf(state, table.Key))] };
    }

    /// <summary>One table's indexes at a time, so that a pause waits for no more.</summary>
    private ValueTask FinishAsync(CancellationToken stop)
    {
        SyncState done = State with
        {
            Unit = _config.Mode is TaskMode.Full ? SyncUnit.Finished : SyncUnit.Sync,
            CopiedRows = 0,
            CopyTotal = 0,
        };
        return pump.JumpAsync(
            State.Indexes.IsEmpty ? new(done) : DeferredIndexes.Build(new(State), State.Indexes.Keys.First()), stop);
    }

    /// <summary>Another source may join at any moment, so only the leader can have a shard's target emptied.</summary>
    private async ValueTask StartShardOverAsync(TableName name, string why, CancellationToken stop)
    {
        SyncTable table = State.Tables[name];
        SyncState next;
        if (table.IsBlank || await target.HasRowsAsync(table.Target, stop).ConfigureAwait(false) is false)
        {
            next = tracker.Core.Merges.NeedCopy(State, name);
        }
        else
        {
            bool isAllowed = await TargetOwner.MayEmptyAsync(target, State, name, stop).ConfigureAwait(false);
            var cause = new Remains(
                table.Target, isAllowed ? RemainsFate.Ordered : RemainsFate.Replaced,
                $"the copy of {name} has to start over: {why}");
            next = tracker.Core.Settle(tracker.Core.Merges.Leave(State, cause));
        }

        await pump.JumpAsync(new SyncStep(next), stop).ConfigureAwait(false);
    }

    /// <summary>Empties tables in the target, and has them copied from their first row.</summary>
    private async ValueTask StartOverAsync((TableName Table, string Why)[] spoiled, CancellationToken stop)
    {
        await pump.FlushAllAsync(stop).ConfigureAwait(false);
        await source.DeleteCopyAsync(stop).ConfigureAwait(false);
        if (_config.HasMembership)
        {
            await StartShardOverAsync(spoiled[0].Table, spoiled[0].Why, stop).ConfigureAwait(false);
            return;
        }

        (SyncState state, bool isLate) = (State, IsLate);
        List<DdlChange> ddls = [];
        ILookup<TableName, TableName> shards =
            state.Tables.Where(one => !one.Value.IsDropped).ToLookup(one => one.Value.Target, one => one.Key);
        foreach ((TableName name, string why) in spoiled.DistinctBy(one => State.Tables[one.Table].Target))
        {
            SyncTable table = state.Tables[name];
            bool isOrdered = table.Pending is { IsOrdered: true };
            switch (await target.HasRowsAsync(table.Target, stop).ConfigureAwait(false))
            {
                case null:
                    ddls.Add(tracker.Core.CreationOf(state, name));
                    break;
                case true when await TargetOwner.MayEmptyAsync(target, state, name, stop).ConfigureAwait(false):
                    string sql = new TruncateTable(table.Target).ToSql(table.Target);
                    var origin = new DdlOrigin([new WrittenDdl(sql)]) { IsUnlogged = true };
                    ddls.Add(new DdlChange(table.Target, sql, state.Cursor) { Origin = origin });
                    break;
                case true:
                    throw SubtaskStart.MustBeEmptied(_config, name, table.Target, why);
            }

            var pending = new PendingCopy { IsLate = isLate, IsOrdered = isOrdered };
            foreach (TableName shard in shards[table.Target])
            {
                state = CopyRules.Start(state, shard, pending, _config.Settings);
            }
        }

        await pump.JumpAsync(new SyncStep(state) { Ddls = [.. ddls] }, stop).ConfigureAwait(false);
    }
}
