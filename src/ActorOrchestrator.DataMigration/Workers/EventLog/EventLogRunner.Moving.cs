using ActorOrchestrator.DataMigration.Schemas;
using ActorOrchestrator.DataMigration.Workers.Sync;

namespace ActorOrchestrator.DataMigration.Workers.EventLog;

/// <content>The way of events from files to the downstream.</content>
internal sealed partial class EventLogRunner
{
    private string DumpFolder => _dump is "" ? $"{Source}/dump" : _dump;

    private async ValueTask<StepOutcome> DumpAsync(SyncState state, CancellationToken stop)
    {
        _copy ??= new DumpCopy(_files, $"{Source}/dump", _dump);
        if (_copy.CopyPiece())
        {
            _copy = null;
            _state = state with { Unit = SyncUnit.Load };
            await WriteAsync(stop).ConfigureAwait(false);
        }

        return new StepOutcome.Advanced(0);
    }

    private async ValueTask<StepOutcome> MoveAsync(CancellationToken stop)
    {
        bool isSync = _state!.Unit is SyncUnit.Sync;
        if ((isSync ? LogFolder(_state.Cursor) : DumpFolder) is not { } folder)
        {
            return new StepOutcome.Idle(Limits.LogPause);
        }

        long began = _time.GetTimestamp();
        int events = 0;
        _reader = folder.Equals(_reader?.Folder, StringComparison.Ordinal)
            ? _reader
            : new LogReader(_files, folder, isSync ? null : $"{Source}/dump");
        _reader.Seek(_state.Cursor);
        for (; events < Limits.StepEvents && _time.GetElapsedTime(began) < Limits.StepTime; events++)
        {
            if (await TryMoveOneAsync(stop).ConfigureAwait(false))
            {
                continue;
            }

            await WriteAsync(stop).ConfigureAwait(false);
            return _state.Wait is not null ? new StepOutcome.Waiting()
                : events > 0 ? new StepOutcome.Advanced(events)
                : _state.Unit is SyncUnit.Load ? await EndLoadAsync(stop).ConfigureAwait(false)
                : new StepOutcome.Idle(Limits.LogPause);
        }

        if (_state.Events - _writtenEvents >= Limits.CheckpointEvents
            || _time.GetElapsedTime(_writtenAt) >= Limits.CheckpointInterval)
        {
            await WriteAsync(stop).ConfigureAwait(false);
        }

        return new StepOutcome.Advanced(events);
    }

    /// <summary>Where the events behind a place are: the same place is in the log and in its copy.</summary>
    /// <returns>Null if they have to be copied first.</returns>
    private string? LogFolder(LogPosition place)
    {
        string log = $"{Source}/log";
        if (_logCopy is "")
        {
            return log;
        }

        var copy = LogExtent.Of(_files, _logCopy);
        if (copy.End < place)
        {
            // Another worker, or the log itself, was read further than the copy reaches yet.
            return null;
        }

        // What was deleted from the copy may still be in the log: a new task begins there.
        return copy.BeginsBehind(place) && LogExtent.Of(_files, log).BeginsBefore(copy) ? log : _logCopy;
    }

    /// <returns>False at the end of the log, and when a DDL has to be decided.</returns>
    private async ValueTask<bool> TryMoveOneAsync(CancellationToken stop)
    {
        LogEvent? next;
        SyncStep step;
        try
        {
            next = _reader!.Next();
            if (next is null)
            {
                return false;
            }

            step = await ApplyAsync(next, stop).ConfigureAwait(false);
        }
        catch (RunnerException)
        {
            // What is before the event that cannot be read or applied is as good as ever.
            await WriteAsync(stop).ConfigureAwait(false);
            throw;
        }

        switch (next)
        {
            case LogEvent.TransactionBegin:
                _rows.Open(_state!);
                break;
            case LogEvent.TransactionEnd or LogEvent.Ddl:
                _rows.Close();
                break;
            default:
                break;
        }

        if (step.Row is { } row)
        {
            _rows.Add(row, next.End.Offset - next.Begin.Offset);
        }

        if (!step.Ddls.IsEmpty)
        {
            await WriteAsync(stop).ConfigureAwait(false);
        }

        await AdoptAsync(step, stop).ConfigureAwait(false);
        if (_rows.IsFull)
        {
            await WriteAsync(stop).ConfigureAwait(false);
        }

        return _state!.Wait is null;
    }

    /// <summary>Finds out what an event leads to. A table that was left out until now begins with it.</summary>
    private async ValueTask<SyncStep> ApplyAsync(LogEvent next, CancellationToken stop)
    {
        try
        {
            return _core.Next(_state!, next);
        }
        catch (RunnerException problem) when (problem.Unknown is not null)
        {
            // Those that are not known yet have not changed since: else they would be.
            _tables ??= new TableHistory(_files, _config).At(
                _state!.Unit is SyncUnit.Sync ? _state.Cursor : LogPosition.Start, stop);
            TableName table = problem.Unknown.Value;
            if (!_tables.TryGetValue(table, out TableSchema? schema))
            {
                throw;
            }

            _rows.Close();
            await WriteAsync(stop).ConfigureAwait(false);
            await AdoptAsync(_core.Include(_state!, table, schema), stop).ConfigureAwait(false);
            return await ApplyAsync(next, stop).ConfigureAwait(false);
        }
    }

    private async ValueTask<StepOutcome> EndLoadAsync(CancellationToken stop)
    {
        SyncUnit unit = _config.Mode is TaskMode.Full ? SyncUnit.Finished : SyncUnit.Sync;
        _state = _state! with { Unit = unit, Cursor = DumpCopy.PositionOf(_files, DumpFolder) };
        _reader = null;
        await WriteAsync(stop).ConfigureAwait(false);
        if (_dump is not "")
        {
            _files.Delete(_dump);
        }

        return new StepOutcome.Advanced(0);
    }

    /// <summary>Takes a next state. DDLs are written with it, as one (W9).</summary>
    private async ValueTask AdoptAsync(SyncStep step, CancellationToken stop)
    {
        if (!step.Ddls.IsEmpty)
        {
            await _writer.WriteAsync(step.State, [], step.Ddls, stop).ConfigureAwait(false);
            Written(step.State);
        }

        _state = step.State;
    }

    /// <summary>Writes what is read, up to the last transaction that has ended.</summary>
    private async ValueTask WriteAsync(CancellationToken stop)
    {
        (SyncState state, ImmutableArray<RowChange> rows) = _rows.Take(_state!);
        await _writer.WriteAsync(state, rows, [], stop).ConfigureAwait(false);
        Written(state);
    }

    private void Written(SyncState state) =>
        (_writtenAt, _writtenEvents, _neededFrom) = (_time.GetTimestamp(), state.Events, state.NeededFrom());
}
