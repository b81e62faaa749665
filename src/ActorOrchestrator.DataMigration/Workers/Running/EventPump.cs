using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Workers.Copying;
using ActorOrchestrator.DataMigration.Workers.Sync;

namespace ActorOrchestrator.DataMigration.Workers.Running;

/// <summary>Moves events from a source to a target in batches. It must not be used after it has thrown.</summary>
internal sealed class EventPump(RunnerSetting setting, SourceTracker tracker, ISource source, CheckpointWriter writer)
{
    // A transaction of one row has a beginning and an end, too.
    private const int EventsPerRow = 3;

    private readonly RowBatch _rows = new(writer.Batching);
    private readonly TimeProvider _time = setting.Time;
    private readonly long _startedAt = setting.Time.GetTimestamp();
    private readonly SubtaskSettings _settings = setting.Config.Settings;
    private readonly DefinitionReview? _review =
        tracker.Core.Mirror is { } mirror && source is IServerSource server ? new(mirror, server) : null;

    private IReadOnlyDictionary<TableName, TableDefinition>? _tables;
    private LogEvent? _next;
    private (LogEvent.Row? Run, int Row) _split;
    private LogEvent.Row? _lastLoaded;
    private bool _isPositioned;

    /// <summary>Whether the last read has found no event.</summary>
    public bool IsAtEnd { get; private set; }

    /// <summary>The copy that is being loaded; null for none.</summary>
    public FullCopy? Copy { get; set; }

    public IEnumerable<string> Warnings => _review?.Warnings ?? [];

    /// <summary>Whether it has met a table whose earlier rows were never copied. It reads on when this is reset.
    /// </summary>
    public bool HasLateTable { get; set; }

    /// <summary>The position of a row that may fail, and must not hold back the transactions before it; null for none.
    /// </summary>
    public LogPosition? CommitsBefore { get; set; }

    /// <summary>The last statement that was read; null for none. It can be asked for after a failure.</summary>
    public LogEvent.Ddl? LastDdl { get; private set; }

    private SyncState State => tracker.State;

    private bool IsSafeModeRequested => _settings.SafeMode
        || (_settings.OnDuplicate is DuplicateRows.Replace && State.Unit is SyncUnit.Load)
        || (_settings.SafeModeDuration is { } duration && _time.GetElapsedTime(_startedAt) < duration);

    /// <summary>Moves events for one step.</summary>
    /// <returns>How many.</returns>
    public async ValueTask<int> MoveAsync(CancellationToken stop)
    {
        long began = _time.GetTimestamp();
        int events = 0;
        (ImmutableSortedDictionary<TableName, SyncTable> tables, long ticket) = (State.Tables, State.Ticket);
        for (; events < Limits.StepEvents && _time.GetElapsedTime(began) < Limits.StepTime; events++)
        {
            bool wasAtEnd = IsAtEnd;
            SyncStep? step = await NextStepAsync(stop).ConfigureAwait(false);
            if (IsAtEnd || HasLateTable)
            {
                break;
            }

            if (wasAtEnd && !setting.IsEventLog)
            {
                // The status must stop saying "no delay" before a commit that may block for hours.
                return 0;
            }

            if (step is { } taken)
            {
                events += taken.Row?.Run.More ?? 0;
                await TakeAsync(taken, stop).ConfigureAwait(false);
            }

            // Others act on a ticket, so it must not come again with another meaning.
            if (State.Wait is not null || State.Ticket != ticket)
            {
                await FlushAsync(stop).ConfigureAwait(false);
                return events;
            }

            if (State.Unit is SyncUnit.CatchUp && !ReferenceEquals(tables, State.Tables))
            {
                // The copy has to hear of it before the next row.
                break;
            }
        }

        if (IsAtEnd && _review?.IsDue(State) is true)
        {
            SyncStep reviewed = await _review.ReviewAsync(new(State), isAtEnd: true, stop).ConfigureAwait(false);
            await AdoptAsync(reviewed, stop).ConfigureAwait(false);
        }

        if (IsCheckpointDue())
        {
            await SendAsync(stop).ConfigureAwait(false);
        }

        // While the source writes only to other tables, no next batch would reveal a failed commit.
        if (IsAtEnd || writer.HasFailed)
        {
            await writer.SettleAsync().ConfigureAwait(false);
        }

        // A server can be restored from a backup while nothing is written. Only a commit finds that out.
        if (IsAtEnd && Flavors.IsServer(setting.Config.To.Kind)
            && _time.GetElapsedTime(writer.SentAt) >= Limits.QuietCheckpointInterval)
        {
            await writer.WriteAsync(new SyncStep(writer.Sent!), stop).ConfigureAwait(false);
        }

        return events;
    }

    /// <summary>Commits what is read, up to the last transaction that has ended.</summary>
    public async ValueTask FlushAsync(CancellationToken stop)
    {
        await SendAsync(stop).ConfigureAwait(false);
        await writer.SettleAsync().ConfigureAwait(false);
    }

    /// <summary>Commits a state that no event has led to, and reads on from its cursor.</summary>
    public async ValueTask JumpAsync(SyncStep step, CancellationToken stop)
    {
        await FlushAsync(stop).ConfigureAwait(false);
        await AdoptAsync(step, stop).ConfigureAwait(false);
        await FlushAsync(stop).ConfigureAwait(false);
        (_next, _split, _isPositioned, IsAtEnd) = (null, default, false, false);
    }

    /// <summary>Commits all that is read, also a part of a transaction.</summary>
    public ValueTask FlushAllAsync(CancellationToken stop)
    {
        _rows.Close();
        return FlushAsync(stop);
    }

    private bool IsCheckpointDue()
    {
        // Where source and target are one server, each checkpoint is an event: it must not cause the next one.
        // A new file is news, because the former one may be purged at any moment.
        SyncState sent = writer.Sent!;
        bool hasNews = setting.IsEventLog || !_rows.IsEmpty || !ReferenceEquals(sent.Tables, State.Tables)
            || !sent.Cursor.File.Is(State.Cursor.File);
        TimeSpan age = _time.GetElapsedTime(writer.SentAt);
        return (hasNews ? IsAtEnd || age >= Limits.CheckpointInterval : age >= Limits.QuietCheckpointInterval)
            || State.Events - sent.Events >= Math.Max(Limits.CheckpointEvents, EventsPerRow * _rows.Size);
    }

    /// <summary>Whether all that has happened since the last commit is the end of the transaction that it was in. That
    /// is so between two DDLs, and the checkpoint of the second one records it too.</summary>
    private bool HasOnlyEndedTransaction()
    {
        SyncState sent = writer.Sent!;
        bool hasEnded = sent.Cursor.Step > 0 && State.Cursor.Step is 0 && State.Events == sent.Events + 1;
        return hasEnded && _rows.IsEmpty && ReferenceEquals(sent.Tables, State.Tables);
    }

    /// <summary>Reads an event unless one is held, and finds out what it leads to.</summary>
    /// <returns>Null if there is nothing to take now.</returns>
    private async ValueTask<SyncStep?> NextStepAsync(CancellationToken stop)
    {
        try
        {
            if (!_isPositioned)
            {
                SourcePart part = State.Unit is SyncUnit.Load ? SourcePart.Copy : SourcePart.Log;
                await source.SeekAsync(part, State.Cursor, stop).ConfigureAwait(false);
                _isPositioned = true;
            }

            IsAtEnd = false;
            _next ??= NextOfRun() ?? await source.ReadAsync(stop).ConfigureAwait(false);
            if (_next is LogEvent.Row { Run.More: > 0 } run
                && (run.Begin < State.SafeUntil || !tracker.Core.TakesRun(State, run)))
            {
                _split = (run, 0);
                _next = NextOfRun();
            }

            IsAtEnd = _next is null;
            LastDdl = _next as LogEvent.Ddl ?? LastDdl;
            _next = _next is LogEvent.Heartbeat { End: var end } && end == State.Cursor
                && $"{end}".Equals($"{State.Cursor}", StringComparison.Ordinal) ? null : _next;
            return _next is null ? null : tracker.Core.Next(State, _next);
        }
        catch (RunnerException problem)
        {
            // What is before the event that cannot be read or applied is as good as ever.
            await FlushAsync(stop).ConfigureAwait(false);
            if (problem.Spoiled is { } spoiled)
            {
                await JumpAsync(new SyncStep(CopyRules.Spoil(State, KnownTables.Find(State.Tables, spoiled))), stop)
                    .ConfigureAwait(false);
            }
            else if (problem.Unknown is not { } table || !await TryIncludeAsync(table, stop).ConfigureAwait(false))
            {
                throw;
            }

            return null;
        }
    }

    private LogEvent.Row? NextOfRun()
    {
        (LogEvent.Row? run, int row) = _split;
        _split = row < run?.Run.More ? (run, row + 1) : default;
        return run?.At(row);
    }

    /// <summary>Begins to move a table that was left out until now.</summary>
    private async ValueTask<bool> TryIncludeAsync(TableName table, CancellationToken stop)
    {
        if (State.Tables.GetValueOrDefault(table) is { IsDropped: false })
        {
            return false;
        }

        // Those that are not tracked yet have not changed since the last look: else they would be.
        if (_tables?.ContainsKey(table) is not true)
        {
            _tables = await source.GetTablesAsync(Copy?.Position ?? State.Cursor, stop).ConfigureAwait(false);
        }

        if (!_tables.TryGetValue(table, out TableDefinition? definition))
        {
            return false;
        }

        // The first copy has missed it, such as for lack of a grant.
        HasLateTable =
            setting.Config.Mode is TaskMode.All && source is IServerSource && !State.Uncopied.Contains(table);
        SyncStep step = HasLateTable
            ? new SyncStep(State with { Uncopied = State.Uncopied.Add(table) })
            : tracker.Core.Include(State, table, definition.Schema);
        await JumpAsync(step, stop).ConfigureAwait(false);
        return true;
    }

    private async ValueTask TakeAsync(SyncStep step, CancellationToken stop)
    {
        if (!step.State.Departures.IsEmpty)
        {
            await FlushAllAsync(stop).ConfigureAwait(false);
            SyncState deleted = await new ShardDeletion(setting.Config, tracker, writer.Server!)
                .ApplyAsync(step.State, $"{_next!.End}", stop).ConfigureAwait(false);
            step = step with { State = deleted };
        }

        if (_next is LogEvent.Row next && next.End >= CommitsBefore)
        {
            CommitsBefore = null;
            await FlushAsync(stop).ConfigureAwait(false);
        }

        switch (_next)
        {
            case LogEvent.TransactionBegin:
                _rows.Open(State);
                break;
            case LogEvent.Ddl when State.Unit is SyncUnit.CatchUp:
                _rows.Close();
                step = DeferredIndexes.BeforeDdls(step);
                break;
            case LogEvent.TransactionEnd or LogEvent.Ddl:
                _rows.Close();
                break;
            case LogEvent.Row read when step.Row is { } row:
                bool needsSafeMode = read.NeedsSafeMode || read.End <= State.SafeUntil || IsSafeModeRequested;
                _rows.Add(row, needsSafeMode, (read.Values ?? read.Key)?.Image.Slab);
                _lastLoaded = State.LogAt is null ? null : read;
                break;
            default:
                break;
        }

        if (_next is LogEvent.Ddl)
        {
            _review?.OnStatement(step.State);
        }
        else if (_next is LogEvent.TransactionEnd or LogEvent.Heartbeat && _review?.IsDue(step.State) is true)
        {
            step = await _review.ReviewAsync(step, isAtEnd: false, stop).ConfigureAwait(false);
        }

        // A statement can free tables that were left behind, or have to be read again itself.
        _isPositioned &= _next is not LogEvent.Ddl ddl || step.State.Cursor >= ddl.End;
        _next = null;
        await AdoptAsync(step, stop).ConfigureAwait(false);
        if (_rows.IsFull)
        {
            await SendAsync(stop).ConfigureAwait(false);
        }
    }

    /// <summary>Takes a next state. DDLs are written with it, as one (W9), after all rows before them.</summary>
    private async ValueTask AdoptAsync(SyncStep step, CancellationToken stop)
    {
        if (!step.Ddls.IsEmpty)
        {
            step = CopyRules.AfterDdls(step);
            _rows.Close();
            if (!HasOnlyEndedTransaction())
            {
                await SendAsync(stop).ConfigureAwait(false);
            }

            await writer.WriteAsync(step, stop).ConfigureAwait(false);
        }

        tracker.State = step.State;
    }

    private async ValueTask SendAsync(CancellationToken stop)
    {
        if (Interlocked.Exchange(ref _lastLoaded, null) is { } last)
        {
            tracker.State = CopyRules.Reach(State, last);
        }

        (SyncState state, ImmutableArray<RowChange> rows, bool isSafeMode) = _rows.Take(State);
        await writer.SendAsync(state, rows, isSafeMode, stop).ConfigureAwait(false);
        _rows.Size = writer.BatchRows;
    }
}
