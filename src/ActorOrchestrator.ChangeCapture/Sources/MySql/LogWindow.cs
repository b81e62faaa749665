using ActorOrchestrator.ChangeCapture.Changes;
using ActorOrchestrator.ChangeCapture.Definitions;
using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.ChangeCapture.Keys;
using ActorOrchestrator.ChangeCapture.Planning;
using ActorOrchestrator.MySql.Events;
using ActorOrchestrator.MySql.Patterns;
using ActorOrchestrator.MySql.Positions;
using ActorOrchestrator.MySql.Rows;
using ActorOrchestrator.MySql.Schemas;
using ActorOrchestrator.MySql.Schemas.Ddl;

namespace ActorOrchestrator.ChangeCapture.Sources.MySql;

/// <summary>Turns the events of a log into pieces, and places the chunks of a snapshot between them. Pure.</summary>
internal sealed class LogWindow
{
    private readonly FeedSpec _spec;
    private readonly LogDialect _dialect;
    private readonly ColumnGuard _guard;
    private readonly SkippedRows _skipped;
    private readonly EmptyTables _empty;
    private readonly List<QualifiedName> _snapshots = [];
    private List<Change> _changes = [];
    private ImmutableArray<Finding> _notes = [];
    private ImmutableArray<string> _ddls = [];
    private ImmutableArray<LoggedDdl> _statements = [];
    private ChangeOrigin? _origin;
    private BinlogCheckpoint? _formerUntil;
    private TableStep.Created? _created;
    private bool _isSkipping;
    private bool _hasStatement;
    private TableDefinitions? _beforeStatement;
    private bool _isXa;
    private long _bytes;
    private long _number;

    public LogWindow(
        FeedSpec spec, Cursor cursor, BinlogCheckpoint start, LogDialect dialect, DefinitionTracker tracker)
    {
        (_spec, Cursor, Read, _dialect) = (spec, cursor, start, dialect);
        Tables = new LogTables(spec, cursor.Definitions, tracker);
        _skipped = new SkippedRows(spec, cursor, dialect.ServerId);
        _empty = new EmptyTables(spec.Filter, cursor.EmptyTables);
        _guard = new ColumnGuard(spec, cursor.Lineage)
        {
            ColumnsOf = table => _beforeStatement?[table]?.Columns.Select(column => column.Spelled) ?? [],
        };
        _formerUntil = _guard.Lineage?.FormerUntil is { } until ? LogPlaces.Parse(until, start) : null;
    }

    /// <summary>After the last whole transaction or chunk.</summary>
    public Cursor Cursor { get; private set; }

    /// <summary>The same place in the log.</summary>
    public BinlogCheckpoint Read { get; private set; }

    public WaitingChunks Chunks { get; } = new();

    public LogTables Tables { get; }

    public bool WantsChunk => _origin is null && !Cursor.Snapshots.IsEmpty && Chunks.WantsMore;

    /// <summary>The first chunk, once the log has come as far as it is; otherwise null.</summary>
    public Chunk? Due => _origin is null && Chunks.First is { } chunk && chunk.IsReached(Read) ? chunk : null;

    /// <summary>A feed that starts over has skipped deletes, so it truncates the tables whose consumers would miss
    /// them. That comes before all else, because a chunk leaves out the rows that the log has sent meanwhile.</summary>
    /// <param name="tables">Those of the feed that the server has.</param>
    public Piece Start(IEnumerable<QualifiedName> tables, DateTimeOffset now)
    {
        // The consumers of a connector get a truncate only for a TRUNCATE.
        bool truncates = Cursor.StartsOver && _spec is { SendsTruncates: true, Debezium: null };
        IEnumerable<QualifiedName> former = (Cursor.FormerTables ?? []).Select(TableRule.Parse)
            .Select(rule => new QualifiedName(rule.Schema.Text, rule.Table.Text));
        Cursor = Cursor with { StartsOver = false, FormerTables = null };
        if (!truncates)
        {
            return new Piece([], Cursor, null);
        }

        ChangeOrigin origin = OriginAt(Cursor.Ts, now, Read.Position);
        Change[] changes =
        [
            .. Gap.In(_spec, tables.Concat(former), GapKinds.Truncates).Select((gap, at) =>
                new Change(ChangeKind.Truncate, new(gap.Table.Schema, gap.Table.Table, [], []), null, null, origin)
                {
                    Number = at,
                }),
        ];

        // The rows of the snapshot have the ts of the cursor, and must count as newer.
        Cursor = Cursor with { Ts = Cursor.Ts + 1 };
        return new Piece(changes, Cursor, now) { Ended = origin };
    }

    /// <returns>Null unless one is <see cref="Due"/>.</returns>
    public Piece? TakeChunk(DateTimeOffset now)
    {
        if (Due is not { } chunk)
        {
            return null;
        }

        Piece piece = Send(chunk, now);
        Chunks.RemoveFirst();
        return piece;
    }

    /// <summary>Sends rows at this place of the log.</summary>
    public Piece Send(Chunk chunk, DateTimeOffset now)
    {
        if (chunk.Columns is { } table)
        {
            _guard.Admit(table);
            _empty.Remove(table.Id);
            Tables.NoteExisting(table.Id);
        }

        long ts = Timestamps.OfSnapshot(Cursor.Ts, _spec.HasWatermarks);
        Piece piece = chunk.Send(
            KeepDefinitions() with
            {
                Lineage = _guard.Lineage,
                EmptyTables = _empty.Stored,
                Ts = chunk.IsEnd ? ts : Cursor.Ts,
            },
            OriginAt(ts, now, Read.Position));
        Cursor = piece.After!;
        return piece;
    }

    /// <summary>Whether the feed wants to read these rows. Those of an XA transaction are never left to a snapshot:
    /// they are logged when it is prepared, and may be committed after the snapshot has read their table.</summary>
    public bool Sends(RowsEvent rows) => !_isSkipping && (_isXa || !_skipped.IsBeforeJoin(rows));

    /// <summary>Puts what the server has told <see cref="Tables"/> into the cursor, unless a statement has moved the
    /// definitions past it.</summary>
    public Cursor KeepDefinitions() =>
        Cursor = _origin is null || !_hasStatement ? Cursor with { Definitions = Tables.Definitions } : Cursor;

    /// <returns>Null while a piece is still gathering.</returns>
    public Piece? Take(BinlogEvent next)
    {
        switch (next)
        {
            case BeginEvent begin:
                Begin(begin);
                return null;
            case RowsEvent rows:
                TakeRows(rows);
                return _bytes >= Limits.PieceBytes ? Cut(null) : null;
            case QueryEvent query:
                TakeStatement(query);
                return null;
            case XaEvent:
                _isXa = true;
                return null;
            case CommitEvent commit:
                return Commit(commit);
            case HeartbeatEvent or RotateEvent when Read.Gtids is null && _origin is null:
                return Pass((next as RotateEvent)?.Checkpoint ?? ((HeartbeatEvent)next).Checkpoint);
            case IncidentEvent incident:
                throw new FeedException(
                    "AO-CAP-8108",
                    $"The server has changed data that it could not log, at {incident.Position}. "
                    + SourceAdvice.StartOver);
            default:
                return null;
        }
    }

    private ChangeOrigin OriginAt(long ts, DateTimeOffset time, BinlogPosition? at) =>
        new(ts, time)
        {
            Connector = _spec.Debezium?.Connector ?? _dialect.Connector,
            File = at?.File ?? "",
            Offset = at?.Offset ?? 0,
        };

    /// <summary>A position by file has to follow the log into its next file, or a purge would take it away.</summary>
    private Piece? Pass(BinlogCheckpoint place)
    {
        if (!(place.Position > Read.Position))
        {
            return null;
        }

        (Read, Cursor) = (place, Cursor with { Position = $"{place}", Server = _dialect.ServerId });
        return new Piece([], Cursor, null);
    }

    private void Begin(BeginEvent begin)
    {
        long ts = Timestamps.OfTransaction(Cursor.Ts, begin.Timestamp, _spec.HasWatermarks);
        DateTimeOffset time = (_spec.DescribesTables ? begin.CommittedAt : null) ?? begin.Timestamp;
        _origin = OriginAt(ts, time, begin.Checkpoint.Position) with
        {
            ServerId = begin.ServerId,
            Gtid = begin.Gtid?.ToString(),
            BeginOffset = begin.Position.Offset,
            IsByFile = Read.Gtids is null,
        };
        (_number, _created, _hasStatement, _isXa) = (0, null, false, false);
        _isSkipping = !Cursor.Skips.IsEmpty && Cursor.Skips.Contains(_origin.Id ?? "", StringComparer.Ordinal);
        if (_formerUntil is not null && LogPlaces.HasReached(Read, _formerUntil))
        {
            _guard.EndFormer();
            _formerUntil = null;
        }
    }

    private Piece Commit(CommitEvent commit)
    {
        Read = commit.Checkpoint;
        Cursor = Cursor with
        {
            Position = $"{Read}",
            Server = _dialect.ServerId,
            Ts = _origin!.Ts,
            Lineage = _guard.Lineage,
            Definitions = Tables.Definitions,
            EmptyTables = _empty.Stored,
        };
        foreach (QualifiedName table in _snapshots)
        {
            Cursor = SnapshotPlan.Queue(Cursor, table);
        }

        if (_isSkipping)
        {
            Cursor = Cursor with { Skips = Cursor.Skips.Remove(_origin.Id!, StringComparer.Ordinal) };
            _notes = _notes.Add(SourceAdvice.Skipped(_spec.Name, _origin.Id!));
        }

        Piece piece = Cut(Cursor);
        _snapshots.Clear();
        _origin = null;
        return piece;
    }

    private Piece Cut(Cursor? after)
    {
        var piece = new Piece(_changes, after, _origin!.Time)
        {
            Notes = _notes,
            Ddls = _ddls,
            Statements = _statements,
            Ended = after is null ? null : _origin,
            IsDdl = _hasStatement,
        };
        (_changes, _notes, _ddls, _statements, _bytes) = ([], [], [], [], 0);
        return piece;
    }

    private void TakeRows(RowsEvent rows)
    {
        // Only CREATE TABLE … SELECT has rows in the transaction that creates a table.
        if (_created is { } copy)
        {
            _guard.Follow(new TableStep.Selected(copy.Table, copy.Names));
            _created = null;
        }

        _empty.Remove(LogTables.NameOf(rows.Table));
        try
        {
            if (!Sends(rows) || SkipIfUndecodable(rows) || Tables.Of(rows.Table) is not { } table)
            {
                return;
            }

            _guard.Admit(table.Table);
            RowReader reader = rows.Read(table.Hints);
            for (int row = 0; reader.MoveNext(); row++)
            {
                TakeRow(
                    table.RowOf(reader.Before, rows.Position),
                    table.RowOf(reader.After, rows.Position),
                    _spec.Debezium is null
                        ? null
                        : new RowDetail { Offset = rows.Offset, Row = row, Thread = rows.Thread });
            }
        }
        catch (FeedException unreadable) when (unreadable.Code is not (ColumnGuard.Code or Gap.Code))
        {
            throw Skippable(unreadable.Code, unreadable.Reason, unreadable.InnerException);
        }
    }

    private bool SkipIfUndecodable(RowsEvent rows)
    {
        if (!Tables.IsUndecodable(rows.Table))
        {
            return false;
        }

        _skipped.RequireDispensable(Cursor, rows, Tables.IsChangedLater(LogTables.NameOf(rows.Table)), _origin!);
        return true;
    }

    private void TakeRow(ChangeRow? before, ChangeRow? after, RowDetail? detail)
    {
        if (before is null || after is null)
        {
            ChangeKind kind = before is null ? ChangeKind.Insert : ChangeKind.Delete;
            Add(kind, (before ?? after)!.Table, before, after, detail);
        }
        else if (detail is not null || RowKeys.Comparer.Equals(before, after))
        {
            // Debezium goes by the key of the message, which the rules know.
            Add(ChangeKind.Update, after.Table, before, after, detail);
        }
        else
        {
            // A row that gets another key leaves the old one, which may be in another partition.
            Add(ChangeKind.Delete, before.Table, before, null);
            Add(ChangeKind.Insert, after.Table, null, after);
        }
    }

    /// <summary>Also in a transaction that is skipped, since names have changed all the same.</summary>
    private void TakeStatement(QueryEvent query)
    {
        LoggedDdl logged = _dialect.Read(query, _origin!.Gtid);
        (WrittenDdl ddl, StatementHead head) = (logged.Written, logged.Head);
        _beforeStatement = Tables.Definitions;
        Tables.Follow(logged);
        _hasStatement = true;
        _statements = logged.ChangesDefinitions ? _statements.Add(logged) : _statements;
        QualifiedName[] own = [.. head.Tables.Where(_spec.Filter.Passes)];
        if (query.ChangesRows && !_isSkipping)
        {
            TakeRowsAsSql(query, isOutside: own is [] && !head.Tables.IsEmpty, head.Tables);
        }

        ImmutableArray<TableStep> steps = head.MovesNothing ? [] : StepsOf(query);
        foreach (TableStep step in steps)
        {
            _created = step as TableStep.Created;
            _guard.Follow(_created is not null && query.ChangesRows ? new TableStep.Selected(step.Table, null) : step);
        }

        foreach (TableStep.Renamed rename in steps.OfType<TableStep.Renamed>().Where(_ => !_isSkipping))
        {
            RowRules.Follow(_spec, rename.Table, rename.To);
        }

        // The rows of a chunk may have the columns of before or after it, so they are read again.
        bool isOutside = own is [] && !head.Tables.IsEmpty
            && !steps.OfType<TableStep.Renamed>().Any(rename => _spec.Filter.Passes(rename.To))
            && !steps.Any(step => _spec.Filter.Passes(step.Table));
        if (!head.MovesNothing && !isOutside)
        {
            Chunks.Drop();
        }

        if (head.Kind is not null && own is [var first, ..])
        {
            _ddls = _ddls.Add($"{head.Kind} of {first.Schema}.{first.Table}");
            if (_spec is { SendsDdl: true, DescribesTables: false })
            {
                Add(ChangeKind.Ddl, new ChangeTable(first.Schema, first.Table, [], []), null, null, sql: query.Sql);
            }
        }

        if (head.Kind is not null && _spec is { SendsDdl: true, DescribesTables: true })
        {
            AddSchemaChanges(ddl, steps, [.. head.Tables.Select(_dialect.Spell)]);
        }

        TakeMovedRows(logged, steps);
    }

    private void TakeMovedRows(LoggedDdl logged, ImmutableArray<TableStep> steps)
    {
        var effects = new RowEffects(_spec, logged, _beforeStatement, Tables.Definitions);
        var moved = new MovedRows(_spec, effects.Complete(steps), table => _empty.Has(table, _beforeStatement));
        if (!_isSkipping)
        {
            moved.RequireNoGap();
        }

        _empty.Follow(logged.Names, _beforeStatement, Tables.Definitions);
        moved.Filled.ForEach(_empty.Remove);

        foreach (QualifiedName table in moved.Truncates.Distinct())
        {
            // Debezium's truncate has the schema of the rows.
            ChangeTable emptied = _spec.Debezium is not null && Tables.Definitions?[table] is { } definition
                ? LoggedDefinition.TableOf(table, definition)
                : new ChangeTable(table.Schema, table.Table, [], []);
            Add(ChangeKind.Truncate, emptied, null, null);
        }

        _snapshots.AddRange(moved.Snapshots);
    }

    private void AddSchemaChanges(WrittenDdl ddl, ImmutableArray<TableStep> steps, QualifiedName[] tables)
    {
        foreach ((QualifiedName table, string sql, SchemaChange change) in
            SchemaChanges.Of(ddl, steps, tables, Tables.Definitions ?? TableDefinitions.Empty))
        {
            // Debezium has a message of its own for a truncate.
            if (_spec.Filter.Passes(table) && (change.Kind is not SchemaChangeKind.Truncate || _spec.Debezium is null))
            {
                Add(ChangeKind.Ddl, new ChangeTable(table.Schema, table.Table, [], []), null, null, change, sql);
            }
        }
    }

    /// <summary>A statement on another table can reach those of the feed through a trigger, a view or a function. The
    /// log does not show that, and the account need not be able to see them.</summary>
    private void TakeRowsAsSql(QueryEvent query, bool isOutside, ImmutableArray<QualifiedName> tables)
    {
        const string Advice = "Set binlog_format = 'ROW', and reconnect the applications.";
        if (!isOutside)
        {
            throw Skippable(
                "AO-CAP-8108",
                $"The change before {query.Position} was logged as SQL. {Advice} {SourceAdvice.StartOver}");
        }

        if (!NameRules.IsHousekeeping(tables[0].Schema, tables[0].Table)
            && Gap.In(_spec, tables, GapKinds.UnloggedChanges) is [_, ..] gaps)
        {
            throw Gap.Stop(
                _spec, gaps,
                $"A change of {Gap.Names(gaps)} was logged as SQL. The consumer would miss what it has done to the "
                + $"feed's tables through a trigger, a view or a function. {Advice}"
                + SourceAdvice.Skip(_spec.Name, _origin!));
        }
    }

    private ImmutableArray<TableStep> StepsOf(QueryEvent query)
    {
        try
        {
            return StepReader.Read(query.Sql, query.Schema, (TextModes)(query.SqlMode ?? 0), _dialect.LowersNames);
        }
        catch (DdlException unreadable) when (!_isSkipping)
        {
            throw Skippable(
                "AO-CAP-8108",
                $"The statement before {query.Position} cannot be read, and may have renamed a table or a column, or "
                + "moved rows. See it with SHOW BINLOG EVENTS, and check the column rules.",
                unreadable);
        }
        catch (DdlException)
        {
            // The user has asked to skip it.
            return [];
        }
    }

    private FeedException Skippable(string code, string reason, Exception? cause = null) =>
        new(code, reason + SourceAdvice.Skip(_spec.Name, _origin!), cause: cause);

    private void Add(
        ChangeKind kind, ChangeTable table, ChangeRow? before, ChangeRow? after, ChangeDetail? detail = null,
        string? sql = null)
    {
        if (_isSkipping)
        {
            return;
        }

        var change =
            new Change(kind, table, before, after, _origin!) { Number = _number++, Sql = sql, Detail = detail };
        Chunks.Changed(change);
        _changes.Add(change);
        _bytes += change.SizeBytes;
    }
}
