using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Workers.Copying;
using ActorOrchestrator.DataMigration.Workers.Merging;
using ActorOrchestrator.DataMigration.Workers.Sync;

namespace ActorOrchestrator.DataMigration.Workers.Running;

/// <summary>Shows a state as a status. What has not changed keeps its objects, so it is cheap, and equal at once.
/// </summary>
internal sealed class RunnerStatusBoard(RunnerSetting setting, MergeRules merges, MovedRows moves)
{
    private readonly RateWindow _rows = new();
    private readonly RateWindow _bytes = new();
    private ImmutableSortedDictionary<TableName, SyncTable> _shown =
        ImmutableSortedDictionary<TableName, SyncTable>.Empty;
    private ImmutableArray<string> _copyWarning = [];
    private ImmutableSortedDictionary<TableName, Remains>? _remains;
    private ImmutableArray<string> _mergeWarnings = [];
    private SyncUnit _unit;
    private long _measuredAt;
    private long _currentAt;
    private volatile RunnerStatus _status = new();

    public RunnerStatus Status => _status;

    /// <summary>It has failed or is paused: nothing moves, and the delay grows.</summary>
    public void Halt()
    {
        ClearRates();
        _status = _status with
        {
            Collision = moves.Collision,
            LastEventAt = setting.IsEventLog ? _status.LastEventAt : _currentAt,
            Figures = _status.Figures with
            {
                RowsPerSecond = 0,
                MeasuredAt = 0,
                SecondsLeft = null,
                IsCaughtUp = setting.IsEventLog ? null : false,
            },
        };
    }

    public void Show(SyncState state, SourceProgress progress, EventPump pump, CheckpointWriter writer, long unmatched)
    {
        bool keepsBytes = progress.BytesKnown is 0 && state.Unit is SyncUnit.Finished or SyncUnit.CatchUp;
        (long done, long known) =
            keepsBytes ? (_status.BytesDone, _status.BytesKnown) : (progress.BytesDone, progress.BytesKnown);
        bool isParked = ReferenceEquals(_shown, state.Tables)
            ? !_status.Parked.IsEmpty
            : state.Tables.Values.Any(table => table.Park is not null);
        bool isCaughtUp = !setting.IsEventLog && state.Unit is SyncUnit.Sync && pump.IsAtEnd && !isParked
            && progress.Hindrance is "" && !state.IsAsking;

        // The target is as old as its oldest table, so time stands still while one waits for a DDL.
        _currentAt = isCaughtUp ? setting.Time.GetUtcNow().ToUnixTimeMilliseconds()
            : isParked && _currentAt > 0 ? _currentAt
            : Math.Max(_currentAt, state.LastEventAt);
        bool hasNewRemains = !ReferenceEquals(_remains, state.Remains);
        if (hasNewRemains || !ReferenceEquals(_shown, state.Tables))
        {
            _remains = state.Remains;
            bool isStarting = state is { IsAsking: true, Unit: SyncUnit.Dump };
            _mergeWarnings = isStarting ? [] : [.. MergeWarnings.Of(state, setting.Config)];
        }

        ImmutableArray<string> warnings =
        [
            .. _mergeWarnings,
            .. CopyWarning(state),
            .. pump.Warnings,
            .. writer.Warnings.Take(Limits.SourceWarnings),
            .. progress.Warnings.Take(Limits.SourceWarnings),
        ];
        RunnerStatus next = _status with
        {
            Unit = state.Unit is SyncUnit.Dump || state.IsDumpOnly ? "dump"
                : state.Unit is SyncUnit.Load or SyncUnit.CatchUp ? "load" : "sync",
            Position = $"{state.Cursor}",
            NeededFrom = writer.NeededFrom,
            Events = state.Events,
            Rows = state.Rows,
            BytesDone = done,
            BytesKnown = known,
            LastEventAt = isCaughtUp || setting.IsEventLog ? state.LastEventAt : _currentAt,
            Hindrance = progress.Hindrance,
            Warnings = warnings.SequenceEqual(_status.Warnings) ? _status.Warnings : warnings,
            Figures = Measure(state, progress) with
            {
                IsCaughtUp = setting.IsEventLog ? null : isCaughtUp,
                Unmatched = unmatched,
                BinlogRetentionSeconds = (long?)progress.BinlogRetention?.TotalSeconds,
            },

            // A copy that cannot be made twice ties the source to this worker before its first row is loaded.
            HasDump = state.Unit is SyncUnit.Dump
                ? !setting.IsEventLog
                : state.Unit is SyncUnit.Load && pump.Copy is { IsOnWorker: true },
            Ddl = state.Wait,
            Forced = state.Forced,
            CopyOrder = state.CopyOrder,
            YieldedAt = state.YieldedAt,
            Ticket = setting.Config.HasMembership ? MergeRules.TicketOf(state) : 0,
            TakesOrders = MergeRules.TakesOrders(state),
            IsAsking = state.IsAsking,
            Collision = moves.Collision,
            Answered = moves.Answered,
            Remains = hasNewRemains ? [.. MergeRules.PublishedRemains(state)] : _status.Remains,
        };
        if (!ReferenceEquals(_shown, state.Tables))
        {
            next = next with
            {
                Tables = Tables(state),
                Parked = state.Tables.Where(table => table.Value.Park is { IsHeld: false })
                    .ToImmutableSortedDictionary(table => table.Key, table => table.Value.Park!.Reason),
            };
            _shown = state.Tables;
        }

        _status = next;
    }

    private ImmutableArray<string> CopyWarning(SyncState state)
    {
        if (!ReferenceEquals(_shown, state.Tables))
        {
            TableName[] late =
            [
                .. CopyRules.PendingOf(state).Where(one => one.Value is { Pending.IsLate: true, IsOutside: false })
                    .Select(one => one.Key),
            ];
            string warning = $"The target is incomplete until the copy of {AddedTables.List(late)} ends. Until then, "
                + "readers see an empty or partly filled table.";
            _copyWarning = late is [] ? [] : [warning];
        }

        bool isIndexing =
            state is { Unit: SyncUnit.CatchUp, Indexes.IsEmpty: false } && !CopyRules.PendingOf(state).Any();
        return isIndexing
            ? [$"All rows are copied. The target is building the indexes of {state.Indexes.Keys.First()}."]
            : _copyWarning;
    }

    private void ClearRates()
    {
        _rows.Clear();
        _bytes.Clear();
    }

    private Throughput Measure(SyncState state, SourceProgress progress)
    {
        SyncUnit unit = state.Unit is SyncUnit.CatchUp ? SyncUnit.Load : state.Unit;
        if (unit != _unit || state.Wait is not null)
        {
            _unit = unit;
            ClearRates();
        }

        TimeSpan now = setting.Time.GetElapsedTime(0);
        (long rows, long total) = state switch
        {
            { Unit: SyncUnit.Dump } => (progress.RowsDone, progress.RowsKnown),
            { Unit: SyncUnit.CatchUp } => (state.CopiedRows, state.CopyTotal),
            { LogAt: not null, CopiedRows: > 0 } => (state.CopiedRows + state.Cursor.Offset, state.CopyTotal),
            { LogAt: not null } => (state.Cursor.Offset, progress.RowsKnown),
            _ => (state.Rows, progress.RowsKnown),
        };
        _bytes.Add(now, progress.BytesDone);
        _measuredAt = _rows.Add(now, rows) ? setting.Time.GetUtcNow().ToUnixTimeMilliseconds() : _measuredAt;
        bool isCopy = unit is SyncUnit.Dump or SyncUnit.Load;
        (long left, double rate) = total > 0
            ? (total - rows, _rows.PerSecond)
            : (progress.BytesKnown - progress.BytesDone, _bytes.PerSecond);
        return new Throughput
        {
            RowsPerSecond = _rows.PerSecond,
            MeasuredAt = _rows.PerSecond > 0 ? _measuredAt : 0,
            CopyRows = isCopy ? rows : null,
            CopyTotal = isCopy && total > 0 ? Math.Max(rows, total) : null,
            SecondsLeft = isCopy && left >= 0 && rate > 0 ? (long)Math.Ceiling(left / rate) : null,
        };
    }

    private ImmutableSortedDictionary<TableName, TrackedTable> Tables(SyncState state)
    {
        var tables = _status.Tables.ToBuilder();
        foreach ((TableName name, SyncTable? shown, SyncTable? table) in TableChanges.Between(_shown, state.Tables))
        {
            if (table is null or { IsDropped: true })
            {
                tables.Remove(name);
            }
            else if (!IsShown(shown, table))
            {
                TableSchema forLocks =
                    setting.Config.ShardMode is ShardMode.None ? table.Schema : merges.ForLocks(name, table.Schema);
                tables[name] = new TrackedTable(table.Target, table.Schema.ToSql(table.Target.Table))
                {
                    LockSchema = forLocks.Equals(table.Schema) ? null : forLocks.ToSql(table.Target.Table),
                    Trail = table.Trail,
                    Conversions = table.Conversions,
                    IsOutside = table.IsOutside,
                    IsNew = table.IsNew,
                    IsBlank = table.IsBlank && setting.Config.HasMembership,
                };
            }
        }

        return tables.ToImmutable();
    }

    private static bool IsShown(SyncTable? shown, SyncTable table) =>
        shown is { IsDropped: false }
        && ReferenceEquals(shown.Schema, table.Schema)
        && (shown.Target, shown.Trail, shown.Conversions, shown.IsOutside, shown.IsBlank)
            == (table.Target, table.Trail, table.Conversions, table.IsOutside, table.IsBlank);
}
