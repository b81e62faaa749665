using ActorOrchestrator.DataMigration.MySql.Target.Rows;
using ActorOrchestrator.MySql.Wire;

namespace ActorOrchestrator.DataMigration.MySql.Target;

/// <summary>Turns the statements of a lane into commands, in the form that costs its server least. It keeps its
/// buffers, so it serves one flight at a time.</summary>
internal sealed class FlightEncoder
{
    /// <summary>Rows that pay for preparing a statement.</summary>
    private const int MinBulkRows = 16;

    /// <summary>Rows that pay for the round trips of a LOAD DATA.</summary>
    private const int MinLoadRows = 500;

    /// <summary>For each statement a server sets memory aside for all the text behind it.</summary>
    private const int MaxPacketStatements = 500;

    private const string Plain = $"SET {ServerTraits.RowSettings}";

    private readonly Payload _text = new();
    private readonly Payload _rows = new();
    private int _packed;
    private int _answers;

    /// <summary>The fence, the changes, what else belongs to them, and last SHOW CREATE TABLE of each table.</summary>
    /// <param name="work">Of the lane.</param>
    /// <param name="sent">Gets the changes, each with the number of its answer.</param>
    public IEnumerable<Request> Encode(LaneWork work, List<(int Answer, RowStatement Statement)> sent) =>
        Changes(work, sent).Concat(Closing(work));

    private IEnumerable<Request> Changes(LaneWork work, List<(int Answer, RowStatement Statement)> sent)
    {
        ServerTraits server = work.Session.Server;
        var sql = new RowSql(_text, server.HasRowAlias);
        (_packed, _answers) = (0, 0);
        string settings = Plain;
        Array.ForEach(work.Fence, one => Next().Write(one));
        foreach (RowStatement statement in new RowStatements(server).Of(work.Groups))
        {
            if (statement.Cascades && server.WhyNoForeignKeys is { } reason)
            {
                throw RowErrors.NoCascade(statement.Row, reason);
            }

            if (SettingsOf(work, statement) is var wanted && !wanted.Is(settings))
            {
                Next().Write(settings = wanted);
            }

            RowShape shape = statement.Group.Shape;
            bool isList = !work.IsText && statement.IsList && !shape.Table.HasSideEffects && !shape.Written.IsEmpty;
            bool isBulk = isList && server.HasBulk && statement.Count >= MinBulkRows
                && BulkRows.TryWrite(_rows, shape, statement.Rows);
            string? load = isList && server.CanLoad && statement is { Form: RowForm.Insert, Count: >= MinLoadRows }
                ? LoadRows.TryWrite(_rows, shape, statement.Rows)
                : null;
            if (_packed > 0 && (isBulk || load is not null || !HasRoom(server, statement.Bytes)))
            {
                yield return Packet();
            }

            // LOAD DATA LOCAL passes over what an INSERT refuses.
            sent.Add(
                (_answers, load is null ? statement : statement.As(RowForm.Insert, RowCheck.Adds, statement.Count)));
            if (isBulk)
            {
                _answers++;
                _text.Clear().Write(FlightChannel.Prepare);
                sql.WriteTemplate(statement);
                yield return new Request(_text);
                yield return new Request(_rows);
                yield return new Request(BulkRows.WriteClose(_text));
            }
            else if (load is not null)
            {
                Next().Write(load);
                yield return Packet() with { File = _rows };
            }
            else
            {
                Write(sql, statement, server);
            }

            if (work.IsTraced)
            {
                Next().Write("SHOW WARNINGS");
            }
        }
    }

    private IEnumerable<Request> Closing(LaneWork work)
    {
        ServerTraits server = work.Session.Server;
        IEnumerable<MetaStatement> closing =
            work.Meta.Concat(work.Tables.Select(table => new MetaStatement($"SHOW CREATE TABLE {table.Sql}")));
        foreach ((string text, ReadOnlyMemory<byte> blob) in closing)
        {
            bool isBulk = server.HasBulk && !work.IsText && !blob.IsEmpty;
            if (_packed > 0 && (isBulk || !HasRoom(server, text.Length + blob.Length)))
            {
                yield return Packet();
            }

            if (isBulk)
            {
                _answers++;
                yield return new Request(_text.Clear().Write(FlightChannel.Prepare).Write(text).Write('?'));
                yield return new Request(BulkRows.WriteBlob(_rows, blob));
                yield return new Request(BulkRows.WriteClose(_text));
                continue;
            }

            Next().Write(text);
            if (!blob.IsEmpty)
            {
                SqlLiteral.Write(_text, Cell.Of(CellKind.Bytes, blob.ToArray()));
            }

            if (!server.Takes(_text.Length))
            {
                throw ServerErrors.TooLarge("A statement", _text.Length, server);
            }
        }

        if (_packed > 0)
        {
            yield return Packet();
        }

        // They would keep large values alive.
        _text.Clear();
        _rows.Clear();
    }

    /// <summary>Foreign keys act where they have to cascade, and on request wherever they did upstream. A copy has its
    /// tables in any order, and a repeated change may meet rows of a later time.</summary>
    private static string SettingsOf(LaneWork work, RowStatement statement)
    {
        bool checksKeys = statement.Cascades
            || (work.Session.WantsForeignKeyChecks
                && work.Batch is { IsLoad: false, IsDuringCopy: false, IsSafeMode: false }
                && statement.Row.Kind.ChecksKeys is not false);
        return (statement.ErrorValues > 0, checksKeys, statement.Group.Shape.IgnoresNotes) switch
        {
            (false, false, false) => Plain,
            var (isLenient, _, ignoresNotes) =>
                $"SET sql_mode={(isLenient ? ServerTraits.LenientMode : ServerTraits.StrictMode)},"
                + $"foreign_key_checks={(checksKeys ? '1' : '0')},sql_notes={(ignoresNotes ? '0' : '1')}",
        };
    }

    private void Write(RowSql sql, RowStatement statement, ServerTraits server)
    {
        // For the short statements that may follow in the same packet.
        const int SpareBytes = 200;
        Next();
        sql.Write(statement);
        if (!server.Takes(_text.Length + SpareBytes))
        {
            throw ServerErrors.TooLarge(RowErrors.Subject(statement.Row), _text.Length + SpareBytes, server);
        }
    }

    private bool HasRoom(ServerTraits server, long bytes) => _packed < MaxPacketStatements
        && _text.Length + bytes <= server.QueryBytes;

    /// <summary>Where the next statement of the packet goes.</summary>
    private Payload Next()
    {
        _answers++;
        return _packed++ is 0 ? _text.Clear().Write(FlightChannel.Query) : _text.Write(';');
    }

    private Request Packet()
    {
        _packed = 0;
        return new Request(_text);
    }
}
