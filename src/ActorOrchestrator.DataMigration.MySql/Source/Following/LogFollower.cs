using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.MySql.Source.Copying;
using ActorOrchestrator.MySql.Events;
using ActorOrchestrator.MySql.Positions;
using ActorOrchestrator.MySql.Rows;
using ActorOrchestrator.MySql.Servers;
using ActorOrchestrator.MySql.Settling;
using ActorOrchestrator.MySql.Sources;

namespace ActorOrchestrator.DataMigration.MySql.Source.Following;

/// <summary>Turns a binlog into the events of a subtask, from any position on.</summary>
internal sealed class LogFollower : IAsyncDisposable
{
    private readonly SourceScope _scope;
    private readonly SettledLog _log;
    private readonly ServerWatch _watch;
    private readonly LogCursor _cursor;
    private readonly RowDecoders _decoders;
    private readonly StatementGate _statements;
    private readonly LoadedRows _loaded;
    private readonly EchoGuard _echoes;
    private readonly Queue<LogEvent.Row> _kept = new();
    private (RowReader Reader, RowDecoder Decoder)? _rows;
    private RowSlab _slab = new();
    private LogPosition _given;
    private (long Transaction, BinlogPosition? Place) _end = (long.MaxValue, null);
    private long _time;
    private string? _xid;
    private bool _checksKeys;
    private bool _hasBegun;
    private bool _hasMoved;

    private LogFollower(SourceScope scope, ServerWatch watch, LogPosition start, Resumption.Continues from)
    {
        ServerProfile server = watch.Source.Server;
        _watch = watch;
        (_scope, _given, _loaded, Place) = (scope, start, new LoadedRows(scope), from.Start);
        _cursor = new LogCursor(scope, start, server.Id);
        _decoders = new RowDecoders(scope, server.IsMariaDb);
        _statements = new StatementGate(scope, server);
        _echoes = new EchoGuard(scope, watch.Source);
        _log = new SettledLog(new SubtaskLogScope(scope, server.Id), watch.Source, from);
    }

    // A frozen server looks like the end of the log, for up to 45 s while the dump is still finding its start.
    public string Hindrance => this switch
    {
        { _log.IsIdle: true } when _watch.Source.Silence >= SourceLimits.Silence =>
            $"{_scope.Server.Address} does not answer. Check the server and the network.",
        { _log.Hindrance: not "" and var prepared } => prepared,
        _ => _watch.Hindrance,
    };

    public ServerProfile Server => _watch.Source.Server;

    /// <summary>Up to where events were given or passed over.</summary>
    public LogPosition Position => _cursor.Position > _given ? _cursor.Position : _given;

    /// <summary>Where the transaction of that position begins. Without GTIDs as soon as its offset is known for sure.
    /// </summary>
    public BinlogCheckpoint Place { get; set; }

    public static async Task<LogFollower> OpenAsync(SourceScope scope, LogPosition start, CancellationToken stop)
    {
        scope.Gaps |= ResumeNote.Of(start, scope).Gaps;
        ServerWatch watch = await ServerWatch.OpenAsync(scope, stop).ConfigureAwait(false);
        try
        {
            Resumption.Continues from = await new LogEntry(scope, watch.Source).FindAsync(start, stop)
                .ConfigureAwait(false);
            var follower = new LogFollower(scope, watch, start, from);
            await follower._log.ConnectAsync(stop).ConfigureAwait(false);
            return follower;
        }
        catch
        {
            await watch.DisposeAsync().ConfigureAwait(false);
            throw;
        }
    }

    /// <summary>Lets the log seem to end before a transaction.</summary>
    /// <param name="transaction">Its number.</param>
    /// <param name="place">Where the one before it has to end; null if that was read already.</param>
    public void EndAt(long transaction, BinlogPosition? place) => _end = (transaction, place);

    public async ValueTask<LogEvent?> ReadAsync(CancellationToken stop)
    {
        for (int steps = 0; steps < SourceLimits.SkippedEventsMax; steps++)
        {
            if (_cursor.Position.Transaction >= _end.Transaction)
            {
                return _cursor.Boundary > _given ? Heartbeat() : null;
            }

            if (_kept.TryDequeue(out LogEvent.Row? kept))
            {
                _given = kept.End;
                return kept;
            }

            LogEvent? next = NextRow();
            if (next is LogEvent.Row run && _scope.PendingOf(run.Table) is { } pending)
            {
                (await _loaded.FilterAsync(run, pending, _rows!.Value.Decoder.Definition, stop).ConfigureAwait(false))
                    .ForEach(_kept.Enqueue);
                continue;
            }

            if (next is null && await _log.StepAsync(stop).ConfigureAwait(false) is { } logged)
            {
                _cursor.Prove(_log.Proof);
                next = await TranslateAsync(logged, stop).ConfigureAwait(false);
            }

            if (next is not null && next.End > _given)
            {
                (_given, _hasMoved) = (next.End, false);
                return next;
            }

            if (_log.IsIdle)
            {
                await _watch.PollAsync(stop).ConfigureAwait(false);
                _watch.CheckCascades(_cursor.Position with { Step = long.MaxValue });
                _hasMoved |= _cursor.NoteGaps();
                return _hasMoved || _log.ExpectsMore || _cursor.Position.Step > 0 ? Heartbeat() : null;
            }
        }

        return Heartbeat();
    }

    public async ValueTask DisposeAsync()
    {
        await _loaded.DisposeAsync().ConfigureAwait(false);
        await _watch.DisposeAsync().ConfigureAwait(false);
        await _log.DisposeAsync().ConfigureAwait(false);
    }

    private LogEvent.Heartbeat Heartbeat()
    {
        LogPosition before = _given;
        (_given, _hasMoved) = (_cursor.Boundary >= _given ? _cursor.Boundary : _given, false);
        return new LogEvent.Heartbeat(before, _given, _time);
    }

    private LogEvent.Row? NextRow()
    {
        while (_rows is ({ } reader, { } decoder) && reader.MoveNext())
        {
            (LogPosition begin, LogPosition end) = (_cursor.Position, _cursor.Advance());
            if (end > _given && ReadRun(reader, decoder, begin) is { } run)
            {
                return run;
            }
        }

        _rows = null;
        return null;
    }

    /// <summary>The reader's row, and those of its event that fit into the same slab.</summary>
    /// <returns>Null for updates that set no visible column.</returns>
    private LogEvent.Row? ReadRun(RowReader reader, RowDecoder decoder, LogPosition begin)
    {
        RowSlab slab = _slab = _slab.WithRoomFor(decoder.Width);
        (int start, long bytes, int more, LogPosition first) = (slab.Count, slab.Bytes, 0, _cursor.Position);
        RowFields? before = decoder.FieldsOf(reader.Before, slab, start);
        RowFields? after = decoder.FieldsOf(reader.After, slab, start + (before?.Image.Length ?? 0));
        decoder.Decode(reader, slab, first);
        for (; slab.TryReserve(decoder.Width) && reader.MoveNext(); more++)
        {
            decoder.Decode(reader, slab, first);
        }

        // A large value must not stay for as long as the log is idle.
        _slab = slab.WithRoomFor(0);
        LogPosition end = _cursor.Advance(more);
        return before is not null && after is { Names.IsEmpty: true }
            ? null
            : new LogEvent.Row(begin, end, _time, decoder.Table)
            {
                Key = before,
                Values = after,
                Run = new RowRun(more, slab.Bytes - bytes),
                IsVerified = true,
                ChecksKeys = _checksKeys,
                NeedsSafeMode = end.Transaction <= Queries.Number(_scope.Tracker.CopyNote),
            };
    }

    private async ValueTask<LogEvent?> TranslateAsync(BinlogEvent logged, CancellationToken stop)
    {
        switch (logged)
        {
            case BeginEvent begin:
                _cursor.Begin(begin);
                _echoes.OnBegin();
                (_xid, _hasBegun) = (null, false);
                _time = begin.Timestamp.ToUnixTimeMilliseconds();
                return null;
            case RowsEvent rows:
                return await OnRowsAsync(rows, stop).ConfigureAwait(false);
            case QueryEvent query:
                await _watch.CheckAsync(query, stop).ConfigureAwait(false);
                _cursor.Enter(null);
                (LogPosition before, LogPosition end) = (_cursor.Position, _cursor.Advance());
                return end > _given
                    ? await _statements.PassAsync(query, before, end, stop).ConfigureAwait(false)
                    : null;
            case XaEvent xa:
                OnXa(xa);
                return null;
            case IncidentEvent incident:
                _statements.StopUnlessSkipped(
                    _cursor.Position with { File = incident.Position.File, Offset = incident.Position.Offset },
                    $"The server reports that changes are missing from its log ({incident.Message}).");
                return null;
            case CommitEvent commit:
                await _watch.PollAsync(stop).ConfigureAwait(false);
                return OnCommit(commit);
            case RotateEvent rotate:
                _cursor.Pass(rotate.Checkpoint);
                Place =
                    Place.Gtids is null && _cursor.Position.Step is 0 ? new(rotate.Checkpoint.Position, null) : Place;
                _hasMoved = true;
                return null;
            default:
                return null;
        }
    }

    private async ValueTask<LogEvent?> OnRowsAsync(RowsEvent rows, CancellationToken stop)
    {
        await _watch.BeforeRowsAsync(stop).ConfigureAwait(false);
        var table = new TableName(rows.Table.Schema, rows.Table.Name);
        _cursor.Enter(table);
        _echoes.OnRows(table, rows);
        if (rows.MayHideCascades && _cursor.RunEnd > _given)
        {
            _watch.RequireRepeatableCascades(_cursor.Position);
        }

        if (_cursor.RunEnd <= _given || _scope.IsInternal(table.Schema) || _scope.PendingOf(table) is { IsBegun: false }
            || await _decoders.FindAsync(table, rows.Table, _cursor, stop).ConfigureAwait(false) is not { } decoder)
        {
            return null;
        }

        _checksKeys = rows.ForeignKeyChecks && !rows.LogsCascades;
        (_rows, _time) = ((rows.Read(decoder.Hints), decoder), rows.Timestamp.ToUnixTimeMilliseconds());
        return Interlocked.Exchange(ref _hasBegun, true)
            ? null
            : new LogEvent.TransactionBegin(_cursor.Boundary, _cursor.Position with { Step = 1 }, _time);
    }

    private void OnXa(XaEvent xa)
    {
        _xid = xa.Step is XaStep.Start ? xa.Xid : _xid;
        if (_xid is null && !_cursor.Decide(xa.Xid) && xa.Step is XaStep.Commit)
        {
            _statements.StopUnlessSkipped(
                _cursor.Position,
                $"The XA transaction {xa.Xid} was prepared before the task's first position, so its rows are unknown.");
        }
    }

    private LogEvent.TransactionEnd? OnCommit(CommitEvent commit)
    {
        if (commit.Outcome is TransactionOutcome.Prepared && _xid is not null)
        {
            _cursor.Prepare(_xid);
        }

        LogPosition before = _cursor.Position;
        _cursor.Commit(commit);
        Place = new BinlogCheckpoint(commit.Checkpoint.Position, null);
        if (_cursor.Position.Transaction == _end.Transaction && Place.Position != _end.Place)
        {
            throw CopyJob.Restart("two reads of the binlog had different transactions");
        }

        _hasMoved = true;
        _time = commit.Timestamp.ToUnixTimeMilliseconds();
        return _given.Step > 0
            ? new LogEvent.TransactionEnd(before > _given ? before : _given, _cursor.Position, _time)
            : null;
    }
}
