using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Workers.Copying;
using ActorOrchestrator.DataMigration.Workers.Sync;

namespace ActorOrchestrator.DataMigration.Workers.Running;

/// <summary>Finds the state that a runner begins with, from the checkpoint and the full copy on this worker.</summary>
internal sealed class SubtaskStart(RunnerSetting setting, SyncCore core, ISource source, IServerTarget? target = null)
{
    private const string StartOver = "ao dm task stop <task>, then ao dm task start FILE --remove-meta.";

    private readonly SubtaskConfig _config = setting.Config;

    /// <summary>The complete copy that is to be loaded; null for none.</summary>
    public FullCopy? Copy { get; private set; }

    private bool IsDumpOnly => _config.Mode is TaskMode.Dump;

    /// <summary>A DDL upstream can force another copy with other tables, so they are created once one is complete.
    /// Shards create theirs at once: the others may alter the merged table in the meantime.</summary>
    private bool CreatesLate => !setting.IsEventLog && _config.ShardMode is ShardMode.None && !IsDumpOnly;

    /// <summary>The tables that a first round has to create: shards have done that already.</summary>
    public static ImmutableArray<DdlChange> LateCreations(SubtaskConfig config, SyncCore core, SyncState state) =>
        config.ShardMode is ShardMode.None ? core.CreationsOf(state) : [];

    public static RunnerException MustBeEmptied(
        SubtaskConfig config, TableName table, TableName target, string why, string otherwise = "") => new(
        "AO-WRK-4240",
        $"The copy of {table} has to start over: {why}. {otherwise}{target} in the target may have rows that no copy "
        + "brings back, so the task does not empty it by itself. If only this task writes to it, run ao task copy "
        + $"{ShellWord.Of(config.Task)} {ShellWord.Of($"{target}")}. Otherwise empty the task's tables and run "
        + StartOver)
        {
            // The alternative is the worker that has the files.
            IsWorkerSpecific = otherwise is not "",
        };

    /// <summary>What a step becomes once the copy is complete.</summary>
    public SyncStep Copied(SyncStep step, FullCopy copy)
    {
        SyncState state = step.State with
        {
            Unit = IsDumpOnly ? SyncUnit.Finished : SyncUnit.Load,
            Cursor = IsDumpOnly ? copy.Position : step.State.Cursor,
            CopyId = copy.Id is "" ? null : copy.Id,
            CopyNote = copy.Note is "" ? null : copy.Note,
            CopyEpoch = 0,
        };
        bool creates = CreatesLate && step.State.Unit is SyncUnit.Dump;
        return new SyncStep(state) { Ddls = creates ? [.. step.Ddls, .. core.CreationsOf(state)] : step.Ddls };
    }

    /// <exception cref="RunnerException">AO-WRK-4240, 4241, 4243, or what the source throws.</exception>
    public async ValueTask<SyncStep> FindAsync(SyncState? stored, CancellationToken stop)
    {
        SyncStep step = stored is null || stored.Life < _config.Life || (stored.IsDumpOnly && !IsDumpOnly)
            ? Owing(await BeginAsync(stop).ConfigureAwait(false), stored)
            : await NoteAddedAsync(stored, await ResumeAsync(stored, stop).ConfigureAwait(false), stop)
                .ConfigureAwait(false);
        bool isEarly = CreatesLate && step.State.Unit is SyncUnit.Dump;
        step = new SyncStep(step.State with { IsDumpOnly = IsDumpOnly })
        {
            Ddls = step.Ddls.RemoveAll(
                ddl => IsDumpOnly || (isEarly && ddl.Sql.StartsWith("CREATE TABLE", StringComparison.Ordinal))),
        };
        return Copy is null || step.State.LogAt is not null ? step : Copied(step, Copy);
    }

    /// <summary>A new life finds the tables of the former one, which may still lack their indexes.</summary>
    private static SyncStep Owing(SyncStep first, SyncState? stored)
    {
        SyncState state = first.State;
        HashSet<TableName> own = [.. state.Tables.Values.Where(table => table.IsOwn).Select(table => table.Target)];
        ImmutableSortedDictionary<TableName, string> owed = stored?.Indexes.RemoveRange(own) ?? state.Indexes.Clear();
        first = first with { State = state with { Indexes = state.Indexes.SetItems(owed) } };
        return state.LogAt is null ? owed.Keys.Aggregate(first, DeferredIndexes.Build) : first;
    }

    private async ValueTask<SyncStep> BeginAsync(CancellationToken stop)
    {
        if (_config.Mode is not TaskMode.Incremental)
        {
            return await BeginCopyAsync(stop).ConfigureAwait(false);
        }

        await source.DeleteCopyAsync(stop).ConfigureAwait(false);
        LogPosition place = await source.FindStartAsync(stop).ConfigureAwait(false);
        return First(SyncUnit.Sync, place, await source.GetTablesAsync(place, stop).ConfigureAwait(false));
    }

    private async ValueTask<SyncStep> BeginCopyAsync(CancellationToken stop)
    {
        await source.DeleteCopyAsync(stop).ConfigureAwait(false);
        SyncStep step =
            First(SyncUnit.Dump, LogPosition.Start, await source.BeginCopyAsync(stop).ConfigureAwait(false));
        if (source is IServerSource { Round: { } round })
        {
            return step with { State = await InRoundsAsync(step.State, round, stop).ConfigureAwait(false) };
        }

        Copy = await source.FindCopyAsync(stop).ConfigureAwait(false);
        return step with { State = step.State with { CopyEpoch = setting.Epoch } };
    }

    /// <summary>This is stored before the tables are created: afterwards nobody could tell who has made them.</summary>
    private async ValueTask<SyncState> InRoundsAsync(SyncState state, CopyRound round, CancellationToken stop)
    {
        var tables = state.Tables.ToBuilder();
        foreach ((TableName name, SyncTable table) in state.Tables)
        {
            bool isOwn = await target!.HasRowsAsync(table.Target, stop).ConfigureAwait(false) is null;
            tables[name] = table with { Pending = round.Tables.ContainsKey(name) ? new() : null, IsOwn = isOwn };
        }

        // The DDL of another shard would miss the indexes.
        state = state with { Tables = tables.ToImmutable(), LogAt = round.Position };
        return CreatesLate ? DeferredIndexes.Defer(state, round.LargeTables) : state;
    }

    /// <summary>A round goes on if this worker has its files. Otherwise the next one begins where it has got to.
    /// </summary>
    private async ValueTask<SyncStep> ResumeRoundAsync(SyncState stored, CancellationToken stop)
    {
        bool isChanged = (setting.CopyOrder is { } order && order.Revision != stored.CopyOrder)
            || stored.Tables.Any(table => core.Route(table.Key) is { } to && to != table.Value.Target);
        if (stored.CopyId is { } id && !isChanged)
        {
            if (await source.FindCopyAsync(stop).ConfigureAwait(false) is { } found && id.Is(found.Id))
            {
                Copy = found with { Position = stored.LogAt!.Value };
                return core.GoOn(stored);
            }

            await CheckCanLeaveAsync(stored, stop).ConfigureAwait(false);
        }

        await source.DeleteCopyAsync(stop).ConfigureAwait(false);
        SyncStep left = core.GoOn(CopyRules.Leave(stored));
        return stored.Unit is SyncUnit.Dump
            ? left with { Ddls = left.Ddls.AddRange(LateCreations(_config, core, left.State)) }
            : left;
    }

    /// <summary>The checkpoint stays in a round that only another worker's files can complete.</summary>
    private async ValueTask CheckCanLeaveAsync(SyncState stored, CancellationToken stop)
    {
        foreach ((TableName name, string why) in CopyRules.Spoiled(stored, _config.Settings))
        {
            TableName to = stored.Tables[name].Target;
            bool canLeave =
                _config is { HasMembership: true, Settings: { AutoRecopy: true } or { FollowShards: true } };
            if (!canLeave && core.Moves(name) && await target!.HasRowsAsync(to, stop).ConfigureAwait(false) is true
                && !await TargetOwner.MayEmptyAsync(target, stored, name, stop).ConfigureAwait(false))
            {
                throw MustBeEmptied(
                    _config, name, to, why,
                    "The worker that began it has the files to complete it: start that one if you can. ");
            }
        }
    }

    private SyncStep First(SyncUnit unit, LogPosition place, IReadOnlyDictionary<TableName, TableDefinition> tables)
    {
        SyncStep step = core.WithDatabases(
            core.Begin(unit, place, tables.Select(table => KeyValuePair.Create(table.Key, table.Value.Schema))),
            source.Databases);
        return step with { State = step.State with { Selection = AddedTables.SelectionOf(_config) } };
    }

    /// <summary>Notes the tables that the rules of today move without their earlier rows.</summary>
    private async ValueTask<SyncStep> NoteAddedAsync(SyncState stored, SyncStep resumed, CancellationToken stop)
    {
        SyncState state = resumed.State;
        string selection = AddedTables.SelectionOf(_config);
        bool isCopying = state.Unit is SyncUnit.Dump or SyncUnit.Load;
        bool isUntouched = isCopying && state.Cursor == LogPosition.Start && stored.LogAt is null;

        // The copy of a server has the tables of its time; that of an event log has all.
        LogPosition? place = null;
        if (state.Unit is SyncUnit.Sync or SyncUnit.CatchUp || stored.LogAt is not null)
        {
            place = stored.LogAt ?? stored.Cursor;
        }
        else if (isCopying && _config.Mode is TaskMode.All)
        {
            place = Copy?.Position;
        }

        IEnumerable<TableName> upstream = [];
        if (setting.IsEventLog && (isUntouched || state.Selection is null))
        {
            // It misses nothing, or an upgrade would have the whole log read again.
            state = state with { Selection = selection };
        }
        else if (place is { } at && !selection.Is(state.Selection ?? ""))
        {
            upstream = (await source.GetTablesAsync(at, stop).ConfigureAwait(false)).Keys;
            upstream = upstream.Concat((source as IServerSource)?.Redefined ?? []);
            state = state with { Selection = selection };
        }

        // A route that changes before the first row is loaded leaves none behind.
        SyncState before = isUntouched ? state : stored;
        return resumed with { State = state with { Uncopied = AddedTables.Find(before, state, upstream, core.Moves) } };
    }

    private async ValueTask<SyncStep> ResumeAsync(SyncState stored, CancellationToken stop)
    {
        if (IsDumpOnly && !stored.IsDumpOnly)
        {
            throw new RunnerException(
                "AO-WRK-4243",
                $"Task {_config.Task} has migrated data, and task-mode: dump would overwrite its checkpoint. Give "
                + "the dump another task name.");
        }

        if (stored.LogAt is not null)
        {
            return await ResumeRoundAsync(stored, stop).ConfigureAwait(false);
        }

        if (stored.Unit is SyncUnit.Dump or SyncUnit.Load)
        {
            return await ResumeCopyAsync(stored, stop).ConfigureAwait(false);
        }

        if (!IsDumpOnly)
        {
            // A worker may have died between the last row of the load and this.
            await source.DeleteCopyAsync(stop).ConfigureAwait(false);
        }

        // A full task that is started again in a mode with the log follows it from the position of its copy.
        bool goesOn = stored.Unit is SyncUnit.Finished && _config.Mode is TaskMode.All or TaskMode.Incremental;
        return core.GoOn(goesOn ? stored with { Unit = SyncUnit.Sync } : stored);
    }

    private async ValueTask<SyncStep> ResumeCopyAsync(SyncState stored, CancellationToken stop)
    {
        // Under another epoch, a copy that lies here may be older than the tables of the checkpoint.
        bool mayBeHere = stored.Unit is SyncUnit.Load || stored.CopyEpoch == setting.Epoch;
        Copy = mayBeHere ? await source.FindCopyAsync(stop).ConfigureAwait(false) : null;
        if (stored.CopyId is { } id && !id.Equals(Copy?.Id, StringComparison.Ordinal))
        {
            throw new RunnerException(
                "AO-WRK-4240",
                $"The full copy of {_config.Source} is partly loaded, and its files are not in {setting.Folder} on "
                + "this worker. A new copy would leave rows in the target that were deleted since. Start the worker "
                + "that has the files: the load continues there. If they are lost, empty the task's tables in the "
                + $"target and run {StartOver}")
            {
                IsWorkerSpecific = true,
            };
        }

        SyncStep resumed = core.GoOn(stored);
        if (Copy is not null)
        {
            return resumed;
        }

        SyncStep fresh = await BeginCopyAsync(stop).ConfigureAwait(false);
        if (setting.IsEventLog || stored.Cursor > LogPosition.Start)
        {
            // All its copies are the same, so the load continues where it was.
            return resumed with { State = resumed.State with { Unit = SyncUnit.Dump, CopyEpoch = setting.Epoch } };
        }

        if (!CreatesLate && !IsDumpOnly)
        {
            CheckUnchanged(resumed.State, fresh.State);
        }

        return fresh with { State = fresh.State with { Life = stored.Life } };
    }

    /// <summary>The target has the tables of the interrupted copy, and no log will bring the DDLs since then.</summary>
    private void CheckUnchanged(SyncState before, SyncState now)
    {
        foreach ((TableName name, SyncTable table) in before.Tables)
        {
            if (now.Tables.TryGetValue(name, out SyncTable? other) && !other.Schema.Equals(table.Schema))
            {
                throw new RunnerException(
                    "AO-WRK-4241",
                    $"The full copy of {_config.Source} was interrupted, and {name} was altered since it began, so "
                    + $"{table.Target} in the target is out of date. Drop the task's tables there and run "
                    + StartOver);
            }
        }
    }
}
