using ActorOrchestrator.DataMigration.Workers.Sync;

namespace ActorOrchestrator.DataMigration.Workers.EventLog;

/// <summary>Shows a state as a status. What has not changed keeps its objects, so it is cheap, and equal at once.
/// </summary>
internal sealed class RunnerStatusBoard
{
    private ImmutableSortedDictionary<TableName, SyncTable> _shown =
        ImmutableSortedDictionary<TableName, SyncTable>.Empty;
    private (LogPosition Begin, int Bytes) _unfinished;
    private volatile RunnerStatus _status = new();

    public RunnerStatus Status => _status;

    /// <param name="state">How far it is.</param>
    /// <param name="neededFrom">Where a new runner would begin, which knows only what is written.</param>
    /// <param name="reader">What it reads, if it does.</param>
    /// <param name="hasDump">Whether it has a copy of a dump.</param>
    public void Show(SyncState state, string? neededFrom, LogReader? reader, bool hasDump)
    {
        (long done, long known) = reader?.Progress() ?? (_status.BytesDone, _status.BytesKnown);
        RunnerStatus next = _status with
        {
            Unit = state.Unit is SyncUnit.Dump ? "dump" : state.Unit is SyncUnit.Load ? "load" : "sync",
            Position = $"{state.Cursor}",
            NeededFrom = neededFrom,
            Events = state.Events,
            Rows = state.Rows,
            BytesDone = done,
            BytesKnown = known,
            LastEventAt = state.LastEventAt,
            Hindrance = HindranceOf(reader),
            HasDump = hasDump,
            Ddl = state.Wait,
            Forced = state.Forced,
        };
        if (!ReferenceEquals(_shown, state.Tables))
        {
            next = next with
            {
                Tables = Tables(state),
                Parked = state.Tables.Where(table => table.Value.Park is not null)
                    .ToImmutableSortedDictionary(table => table.Key, table => table.Value.Park!.Reason),
            };
            _shown = state.Tables;
        }

        _status = next;
    }

    /// <summary>A line that was unfinished at the last look, too, is not just being written.</summary>
    private string HindranceOf(LogReader? reader)
    {
        (LogPosition Begin, int Bytes) now = reader is null ? default : (reader.Position, reader.Unfinished);
        bool isOld = now.Bytes > 0 && now == _unfinished;
        _unfinished = now;
        return isOld
            ? $"The last line of {now.Begin.File} has no line feed at its end. It will be read once it has one."
            : "";
    }

    private ImmutableSortedDictionary<TableName, TrackedTable> Tables(SyncState state)
    {
        var tables = _status.Tables.ToBuilder();
        tables.RemoveRange(
            _shown.Keys.Where(name => state.Tables.GetValueOrDefault(name) is null or { IsDropped: true }));
        foreach ((TableName name, SyncTable table) in state.Tables)
        {
            if (!table.IsDropped && !ReferenceEquals(_shown.GetValueOrDefault(name)?.Schema, table.Schema))
            {
                tables[name] = new TrackedTable(table.Target, table.Schema.ToSql(table.Target.Table));
            }
        }

        return tables.ToImmutable();
    }
}
