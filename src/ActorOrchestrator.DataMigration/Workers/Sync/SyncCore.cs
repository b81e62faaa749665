using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Workers.Changes;
using ActorOrchestrator.DataMigration.Workers.Copying;
using ActorOrchestrator.DataMigration.Workers.Downstream;
using ActorOrchestrator.DataMigration.Workers.Merging;

namespace ActorOrchestrator.DataMigration.Workers.Sync;

/// <summary>The algorithm of all runners: a state and an event give the next state and a change for the downstream.
/// </summary>
/// <remarks>
/// <para>
/// <b>Applied.</b> Each table knows up to where its events are downstream. An event before that is skipped, one of a
/// parked table ignored. So the cursor may go back whenever a table has to catch up (W7): each event still counts once,
/// and in order, and rounds of DDLs may overlap without special cases.
/// </para>
/// <para>
/// <b>Waiting.</b> A state with <see cref="SyncState.Wait"/> takes no events, only answers.
/// </para>
/// </remarks>
/// <param name="config">What is moved.</param>
/// <param name="replaced">Statements that an operator has replaced, by position.</param>
/// <param name="forced">Schemas that an operator has set.</param>
internal sealed partial class SyncCore(
    SubtaskConfig config, ImmutableSortedDictionary<string, string> replaced, ImmutableArray<ForcedSchema> forced)
{
    private readonly TableRouter _router = TableRouter.Of(config);
    private readonly LogFilter _filter = new(config.EventFilters, config.Matching);
    private readonly RowFitter _dumped = new(
        config, new ValueFilter([], config.Matching), givesWay: config.Settings.OnDuplicate is DuplicateRows.Ignore);

    private readonly RowFitter _logged = new(config, new ValueFilter(config.ExpressionFilters, config.Matching));

    private readonly RowFitter _unfiltered = new(config, new ValueFilter([], config.Matching));

    public ParkedTables Parks => field ??= new ParkedTables(Keys, Route);

    public MergeRules Merges => field ??= new MergeRules(config, Keys, Parks);

    /// <summary>Takes the next event.</summary>
    /// <exception cref="RunnerException">The event cannot be applied.</exception>
    public SyncStep Next(SyncState state, LogEvent next) => next switch
    {
        LogEvent.Row row => OnRow(state, row),
        LogEvent.Ddl ddl when !IsOvertaken(state, ddl) => Marked(state, ddl, OnDdl(state, Behind(state, next), ddl)),
        TableCopied copied => new SyncStep(CopyRules.Complete(state, copied.Table)),
        _ => new SyncStep(Behind(state, next)),
    };

    /// <summary>Whether all rows of a run fare alike. Otherwise they have to come one by one.</summary>
    /// <exception cref="RunnerException">They cannot be applied.</exception>
    public bool TakesRun(SyncState state, LogEvent.Row run)
    {
        if (!TryFind(state, run.Table, out SyncTable? table) || table is not { IsDropped: false, Park: null }
            || table is { IsBlank: true } or { IsOutside: true })
        {
            return false;
        }

        return state.Unit is SyncUnit.Load
            ? _dumped.TakesRun(table, tie: null, run)
            : run.Begin >= table.Applied && _filter.PassesRow(run.Table, KindOf(run))
                && _logged.TakesRun(table, TieOf(state, table.Target), run);
    }

    /// <summary>See <see cref="ISourceTracker.IsMoved"/>.</summary>
    public bool Moves(TableName table) => Route(table) is not null;

    /// <summary>See <see cref="ISourceTracker.Find"/>.</summary>
    public TableSchema? SchemaOfRow(SyncState state, TableName name, LogPosition end)
    {
        if (TryFind(state, name, out SyncTable? table) && !(table.IsDropped && Tracking.IsNext(table, end)))
        {
            return table.Park is null && end > table.Applied ? table.Schema : null;
        }

        return Moves(name) && !state.Awaited.Contains(name)
            && (_filter.PassesRow(name, EventKinds.Insert) || _filter.PassesRow(name, EventKinds.Update)
            || _filter.PassesRow(name, EventKinds.Delete)) ? throw Unknown(name, end) : null;
    }

    private static RunnerException Unknown(TableName table, LogPosition position) => new(
        "AO-WRK-4215",
        $"The schema of {table} is not known at {position}. "
        + (position.Transaction > 0
            ? "Pause the task, give its CREATE TABLE statement to ao dm schema set,"
            : "Put its CREATE TABLE statement into the folder schema/ of the source")
        + " and run ao dm task resume <task>, or exclude the table with a block-allow-list.")
    {
        Unknown = table,
    };

    private static SyncState Behind(SyncState state, LogEvent next, int rows = 0) => state with
    {
        Cursor = next.End,
        Events = state.Events + Math.Max(1, rows),
        Rows = state.Rows + rows,
        LastEventAt = next.Time > 0 ? next.Time : state.LastEventAt,
    };

    private static EventKinds KindOf(LogEvent.Row row) =>
        row.Key is null ? EventKinds.Insert : row.Values is null ? EventKinds.Delete : EventKinds.Update;

    private SyncStep OnRow(SyncState state, LogEvent.Row row)
    {
        // Filters are about what happens; what was there before is taken whole.
        bool isDumped = state.Unit is SyncUnit.Load;
        bool isFiltered = !isDumped && !row.IsOfCopy;
        if (isFiltered && !_filter.PassesRow(row.Table, KindOf(row)))
        {
            return new SyncStep(LeaveOut(Behind(state, row), row));
        }

        if (!TryFind(state, row.Table, out SyncTable? table) || (table.IsDropped && Tracking.IsNext(table, row.End)))
        {
            return Route(row.Table) is null ? new SyncStep(Behind(state, row)) : throw Unknown(row.Table, row.End);
        }

        if (!isDumped && !Tracking.IsNext(table, row.End))
        {
            return new SyncStep(Behind(state, row));
        }

        if (table.IsBlank)
        {
            return OnRow(Merges.Fill(state, KnownTables.FindOfRow(state.Tables, row.Table)), row);
        }

        if (table.IsOutside)
        {
            return new SyncStep(Behind(state, row));
        }

        if (isFiltered && _filter.CanForbid && _filter.Forbids(row.Table, KindOf(row), ""))
        {
            throw new RunnerException(
                "AO-DDL-5155",
                $"A filter with action: Error forbids the change of a row in {row.Table} at {row.End}. Change the "
                + "filter, and run ao task pause <task>, ao task update FILE and ao task resume <task>.");
        }

        RowChange? change = isDumped
            ? _dumped.Fit(table, tie: null, row)
            : (isFiltered ? _logged : _unfiltered).Fit(table, TieOf(state, table.Target), row);
        return change is not null
            ? new SyncStep(Behind(state, row, row.Run.Count), change)
            : new SyncStep(LeaveOut(Behind(state, row), row));
    }

    /// <summary>Remembers that later changes of the table may be about a row that is not downstream.</summary>
    private static SyncState LeaveOut(SyncState after, LogEvent.Row row) =>
        after.Tables.GetValueOrDefault(row.Table) is { IsComplete: true, Park: null } table && row.End > table.Applied
            ? after with { Tables = after.Tables.SetItem(row.Table, table with { IsComplete = false }) }
            : after;

    /// <returns>Null if the table is not moved.</returns>
    public TableName? Route(TableName table)
    {
        try
        {
            // The upstream may be a target itself, even this one: its checkpoints must not overwrite ours.
            bool isMeta = config.To.Kind is not ("files" or "memory")
                && table.Schema.Equals(config.MetaSchema, StringComparison.OrdinalIgnoreCase);
            return isMeta ? null : _router.Route(table);
        }
        catch (RouteException twice)
        {
            throw new RunnerException(RouteException.Code, twice.Reason, cause: twice);
        }
    }
}
