using ActorOrchestrator.ChangeCapture.Changes;
using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.ChangeCapture.Keys;
using ActorOrchestrator.MySql.Events;
using ActorOrchestrator.MySql.Positions;
using ActorOrchestrator.MySql.Rows;
using ActorOrchestrator.MySql.Schemas.Ddl;

namespace ActorOrchestrator.ChangeCapture.Sources.MySql;

/// <summary>Turns the events of a log into pieces, and places the chunks of a snapshot between them. Pure.</summary>
internal sealed class LogWindow
{
    /// <summary>A ts is milliseconds above a counter of this width, as in TiDB.</summary>
    public const int CounterBits = 18;

    private readonly FeedSpec _spec;
    private readonly string _connector;
    private readonly long _server;
    private readonly TableCache<TableMap, LogTable?> _tables;
    private List<Change> _changes = [];
    private ChangeOrigin? _origin;
    private long _bytes;
    private long _number;

    public LogWindow(FeedSpec spec, Cursor cursor, BinlogCheckpoint start, string connector, long server)
    {
        (_spec, Cursor, Read, _connector, _server) = (spec, cursor, start, connector, server);
        _tables = new(map => spec.Filter.Passes(new(map.Schema, map.Name)) ? new LogTable(map) : null);
    }

    /// <summary>After the last whole transaction or chunk.</summary>
    public Cursor Cursor { get; private set; }

    /// <summary>The same place in the log.</summary>
    public BinlogCheckpoint Read { get; private set; }

    /// <summary>The chunk that waits for the log.</summary>
    public Chunk? Chunk { get; set; }

    public bool WantsChunk => _origin is null && Chunk is null && !Cursor.Snapshots.IsEmpty;

    public bool Wants(TableMap table) => _tables[table] is not null;

    /// <returns>Null unless the log has come as far as the chunk.</returns>
    public Piece? TakeChunk(DateTimeOffset now)
    {
        if (_origin is not null || Chunk?.IsReached(Read.Gtids!) is not true)
        {
            return null;
        }

        Piece piece = Chunk.Send(Cursor, OriginAt(Cursor.Ts, now, Read.Position));
        (Cursor, Chunk) = (piece.After!, null);
        return piece;
    }

    /// <returns>Null while a piece is still gathering.</returns>
    public Piece? Take(BinlogEvent next)
    {
        switch (next)
        {
            case BeginEvent begin:
                long ts = Math.Max(Cursor.Ts + 1, begin.Timestamp.ToUnixTimeMilliseconds() << CounterBits);
                _origin = OriginAt(ts, begin.Timestamp, begin.Checkpoint.Position) with
                {
                    ServerId = begin.ServerId,
                    Gtid = begin.Gtid?.ToString(),
                };
                _number = 0;
                return null;
            case RowsEvent rows when _tables[rows.Table] is { } table:
                TakeRows(rows, table);
                return _bytes >= Limits.PieceBytes ? Cut(null) : null;
            case QueryEvent query:
                TakeStatement(query);
                return null;
            case CommitEvent commit:
                Read = commit.Checkpoint;
                Cursor = Cursor with { Position = $"{Read}", Server = _server, Ts = _origin!.Ts };
                Piece piece = Cut(Cursor);
                _origin = null;
                return piece;
            case IncidentEvent incident:
                throw Unknown($"The server has changed data that it could not log, at {incident.Position}.");
            default:
                return null;
        }
    }

    private static FeedException Unknown(string why) => new("AO-CAP-8108", $"{why} {SourceAdvice.StartOver}");

    private ChangeOrigin OriginAt(long ts, DateTimeOffset time, BinlogPosition? at) =>
        new(ts, time) { Connector = _connector, File = at?.File ?? "", Offset = at?.Offset ?? 0 };

    private Piece Cut(Cursor? after)
    {
        var piece = new Piece(_changes, after, _origin!.Time);
        (_changes, _bytes) = ([], 0);
        return piece;
    }

    private void TakeRows(RowsEvent rows, LogTable table)
    {
        for (RowReader reader = rows.Read(); reader.MoveNext();)
        {
            ChangeRow? before = table.RowOf(reader.Before, rows.Position);
            ChangeRow? after = table.RowOf(reader.After, rows.Position);
            if (RowKeys.Comparer.Equals(before, after))
            {
                Add(ChangeKind.Update, table.Table, before, after);
                continue;
            }

            // A row that gets another key leaves the old one, which may be in another partition.
            if (before is not null)
            {
                Add(ChangeKind.Delete, table.Table, before, null);
            }

            if (after is not null)
            {
                Add(ChangeKind.Insert, table.Table, null, after);
            }
        }
    }

    private void TakeStatement(QueryEvent query)
    {
        var head = StatementHead.Read(query.Sql, query.Schema, (TextModes)(query.SqlMode ?? 0));
        QualifiedName[] own = [.. head.Tables.Where(_spec.Filter.Passes)];
        if (query.ChangesRows && (own is not [] || head.Tables.IsEmpty))
        {
            throw Unknown(
                $"The change before {query.Position} was logged as SQL: set binlog_format = 'ROW' for all sessions.");
        }

        // The rows of a chunk may have the columns of before or after it, so they are read again.
        Chunk = head.MovesNothing || (own is [] && !head.Tables.IsEmpty) || Chunk?.Table.Table is null ? Chunk : null;
        if (_spec.SendsDdl && head.Kind is not null && own is [var first, ..])
        {
            Add(ChangeKind.Ddl, new ChangeTable(first.Schema, first.Table, [], []), null, null, query.Sql);
        }
    }

    private void Add(ChangeKind kind, ChangeTable table, ChangeRow? before, ChangeRow? after, string? sql = null)
    {
        var change = new Change(kind, table, before, after, _origin!) { Number = _number++, Sql = sql };
        if (Chunk?.Table == table.Id && change.Row is { } row)
        {
            Chunk.Changed(row);
        }

        _changes.Add(change);
        _bytes += change.SizeBytes;
    }
}
