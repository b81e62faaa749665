using ActorOrchestrator.ChangeCapture.Changes;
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
    /// <summary>A ts is milliseconds above a counter of this width, as in TiDB.</summary>
    public const int CounterBits = 18;

    /// <summary>A session that logs statements may write thousands in a second.</summary>
    private static readonly TimeSpan StatementNoteInterval = TimeSpan.FromMinutes(1);

    private readonly FeedSpec _spec;
    private readonly string _connector;
    private readonly long _server;
    private readonly TableCache<TableMap, Lazy<LogTable>?> _tables;
    private readonly ColumnGuard _guard;
    private readonly List<QualifiedName> _snapshots = [];
    private List<Change> _changes = [];
    private ImmutableArray<Finding> _notes = [];
    private ImmutableArray<string> _ddls = [];
    private ChangeOrigin? _origin;
    private GtidSet? _formerUntil;
    private TableStep.Created? _created;
    private DateTimeOffset? _statementNotedAt;
    private bool _isSkipping;
    private long _bytes;
    private long _number;

    public LogWindow(FeedSpec spec, Cursor cursor, BinlogCheckpoint start, string connector, long server)
    {
        (_spec, Cursor, Read, _connector, _server) = (spec, cursor, start, connector, server);
        var rules = new ColumnRules(spec);

        // A table that cannot be read fails at its rows, where the transaction is known and can be skipped.
        _tables = new(map => spec.Filter.Passes(new(map.Schema, map.Name)) ? new(() => new(map, rules)) : null);
        _guard = new ColumnGuard(spec, cursor.Lineage);
        _formerUntil = _guard.Lineage?.FormerUntil is { } until ? GtidSet.Parse(start.Gtids!.Flavor, until) : null;
    }

    /// <summary>After the last whole transaction or chunk.</summary>
    public Cursor Cursor { get; private set; }

    /// <summary>The same place in the log.</summary>
    public BinlogCheckpoint Read { get; private set; }

    public WaitingChunks Chunks { get; } = new();

    /// <summary>Whether the server has <c>lower_case_table_names = 1</c>.</summary>
    public bool LowersNames { get; init; }

    public bool WantsChunk => _origin is null && !Cursor.Snapshots.IsEmpty && Chunks.WantsMore;

    public bool Wants(TableMap table) => _tables[table] is not null;

    /// <returns>Null unless the log has come as far as the first chunk.</returns>
    public Piece? TakeChunk(DateTimeOffset now)
    {
        if (_origin is not null || Chunks.First is not { } chunk || !chunk.IsReached(Read.Gtids!))
        {
            return null;
        }

        if (chunk.Columns is { } table)
        {
            _guard.Admit(table);
        }

        Piece piece = chunk.Send(Cursor with { Lineage = _guard.Lineage }, OriginAt(Cursor.Ts, now, Read.Position));
        Cursor = piece.After!;
        Chunks.RemoveFirst();
        return piece;
    }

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
            case CommitEvent commit:
                return Commit(commit);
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
        new(ts, time) { Connector = _connector, File = at?.File ?? "", Offset = at?.Offset ?? 0 };

    private void Begin(BeginEvent begin)
    {
        long ts = Math.Max(Cursor.Ts + 1, begin.Timestamp.ToUnixTimeMilliseconds() << CounterBits);
        _origin = OriginAt(ts, begin.Timestamp, begin.Checkpoint.Position) with
        {
            ServerId = begin.ServerId,
            Gtid = begin.Gtid?.ToString(),
        };
        (_number, _created) = (0, null);
        _isSkipping = !Cursor.Skips.IsEmpty && Cursor.Skips.Contains(_origin.Gtid ?? "", StringComparer.Ordinal);
        if (_formerUntil is not null && Read.Gtids!.Contains(_formerUntil))
        {
            _guard.EndFormer();
            _formerUntil = null;
        }
    }

    private Piece Commit(CommitEvent commit)
    {
        Read = commit.Checkpoint;
        Cursor = Cursor with { Position = $"{Read}", Server = _server, Ts = _origin!.Ts, Lineage = _guard.Lineage };
        foreach (QualifiedName table in _snapshots)
        {
            Cursor = SnapshotPlan.Queue(Cursor, table);
        }

        if (_isSkipping)
        {
            Cursor = Cursor with { Skips = Cursor.Skips.Remove(_origin.Gtid!, StringComparer.Ordinal) };
            _notes = _notes.Add(SourceAdvice.Skipped(_spec.Name, _origin.Gtid!));
        }

        Piece piece = Cut(Cursor);
        _snapshots.Clear();
        _origin = null;
        return piece;
    }

    private Piece Cut(Cursor? after)
    {
        var piece = new Piece(_changes, after, _origin!.Time) { Notes = _notes, Ddls = _ddls };
        (_changes, _notes, _ddls, _bytes) = ([], [], [], 0);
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

        if (_isSkipping || _tables[rows.Table] is not { } wanted)
        {
            return;
        }

        try
        {
            LogTable table = wanted.Value;
            _guard.Admit(table.Table);
            for (RowReader reader = rows.Read(); reader.MoveNext();)
            {
                TakeRow(table.RowOf(reader.Before, rows.Position), table.RowOf(reader.After, rows.Position));
            }
        }
        catch (FeedException unreadable) when (unreadable.Code is not ColumnGuard.Code)
        {
            throw Skippable(unreadable.Code, unreadable.Reason, unreadable.InnerException);
        }
    }

    private void TakeRow(ChangeRow? before, ChangeRow? after)
    {
        if (RowKeys.Comparer.Equals(before, after))
        {
            Add(ChangeKind.Update, after!.Table, before, after);
            return;
        }

        // A row that gets another key leaves the old one, which may be in another partition.
        if (before is not null)
        {
            Add(ChangeKind.Delete, before.Table, before, null);
        }

        if (after is not null)
        {
            Add(ChangeKind.Insert, after.Table, null, after);
        }
    }

    /// <summary>Also in a transaction that is skipped, since names have changed all the same.</summary>
    private void TakeStatement(QueryEvent query)
    {
        var head = StatementHead.Read(query.Sql, query.Schema, (TextModes)(query.SqlMode ?? 0));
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
            if (_spec.SendsDdl)
            {
                Add(ChangeKind.Ddl, new ChangeTable(first.Schema, first.Table, [], []), null, null, query.Sql);
            }
        }

        var moved = new MovedRows(_spec, steps);
        foreach (QualifiedName table in moved.Truncates)
        {
            Add(ChangeKind.Truncate, new ChangeTable(table.Schema, table.Table, [], []), null, null);
        }

        _snapshots.AddRange(moved.Snapshots);
        _notes = _notes.AddRange(moved.Notes.Select(note => NoteList.Dated(note, _origin!.Time)));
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
            && !(_origin!.Time - _statementNotedAt < StatementNoteInterval))
        {
            _statementNotedAt = _origin.Time;
            var note = new Finding(
                "AO-CAP-8123",
                "A session logs statements instead of rows. What they change in the feed's tables through a trigger, "
                + $"a view or a function is not sent. {Advice} Then type `ao feed snapshot {_spec.Name} TABLE`.");
            _notes = _notes.Add(NoteList.Dated(note, _origin.Time, $", on {tables[0].Schema}.{tables[0].Table}"));
        }
    }

    private ImmutableArray<TableStep> StepsOf(QueryEvent query)
    {
        try
        {
            return StepReader.Read(query.Sql, query.Schema, (TextModes)(query.SqlMode ?? 0), LowersNames);
        }
        catch (DdlException unreadable)
        {
            string reason = $"The statement before {query.Position} cannot be read, and may have renamed a table or "
                + "a column, or moved rows. See it with SHOW BINLOG EVENTS.";
            if (!_isSkipping && !_spec.Columns.IsEmpty)
            {
                throw Skippable("AO-CAP-8108", $"{reason} Check the column rules.", unreadable);
            }

            _notes = _notes.Add(new Finding("AO-CAP-8108", reason));
            return [];
        }
    }

    private FeedException Skippable(string code, string reason, Exception? cause = null) =>
        new(code, reason + SourceAdvice.Skip(_spec.Name, _origin!), cause: cause);

    private void Add(ChangeKind kind, ChangeTable table, ChangeRow? before, ChangeRow? after, string? sql = null)
    {
        if (_isSkipping)
        {
            return;
        }

        var change = new Change(kind, table, before, after, _origin!) { Number = _number++, Sql = sql };
        Chunks.Changed(change);
        _changes.Add(change);
        _bytes += change.SizeBytes;
    }
}
