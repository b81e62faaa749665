using System.Text;
using System.Text.Json;
using ActorOrchestrator.ChangeCapture.Changes;
using ActorOrchestrator.ChangeCapture.Definitions;
using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.ChangeCapture.Keys;
using ActorOrchestrator.ChangeCapture.Planning;
using ActorOrchestrator.ChangeCapture.Sources;
using ActorOrchestrator.ChangeCapture.Sources.MySql;
using ActorOrchestrator.ChangeCapture.Tests.Support;
using ActorOrchestrator.MySql;
using ActorOrchestrator.MySql.Decoding;
using ActorOrchestrator.MySql.Events;
using ActorOrchestrator.MySql.Positions;
using ActorOrchestrator.MySql.Rows;
using ActorOrchestrator.MySql.Schemas.Ddl;

namespace ActorOrchestrator.ChangeCapture.Tests.Sources;

/// <summary>A feed of <c>shop.*</c> without a server: the test writes the transactions of its log. The status goes
/// through its stored form before each of them, as if the capture had restarted.</summary>
internal sealed class WrittenLog(string file = "")
{
    private ulong _number;

    public FeedSpec Spec { get; set; } = SpecOf(file);

    public FeedRecord Feed { get; set; } = new() { Id = "1", Spec = JsonElement.Parse("{}") };

    public StatusRecord Status { get; set; } =
        new() { Checkpoint = new() { Position = "mariadb=0-1-0" }, Tables = ["shop.*"] };

    /// <summary>They are stored beside the status.</summary>
    public TableDefinitions? Definitions { get; set; }

    public bool LowersNames { get; init; }

    /// <summary>Whether statements have a strict sql_mode.</summary>
    public bool IsStrict { get; init; } = true;

    /// <summary>Such as <c>Insert users 1,****</c>.</summary>
    public List<string> Sent { get; } = [];

    public string Snapshots => string.Join(' ', Status.Checkpoint.Snapshots.SelectMany(job => job.Tables));

    public static FeedSpec SpecOf(string file, string sink = "{ type: file, folder: out }") => FeedDefinition.Parse(
        "name: f\nsource: { type: mysql, hosts: localhost, user: u }\nhash-key: '${env:KEY}'\n"
        + $"{(file.Contains("tables:", StringComparison.Ordinal) ? "" : "tables: [shop.*]")}\nsink: {sink}\n{file}")
        .Resolve(_ => "key");

    public static QueryEvent Query(string sql) =>
        new("shop", sql) { ChangesRows = Statements.ChangesRows(new("shop", sql)) };

    /// <summary>The row has the id 1, and the same bytes in its other columns.</summary>
    public static RowsEvent Row(string table, string columns, byte[]? value = null, string charset = "utf8mb4")
    {
        string[] names = columns.Split(',', StringSplitOptions.RemoveEmptyEntries);
        value ??= Encoding.UTF8.GetBytes("secret");
        var text = new TableColumn
        {
            Type = BinlogType.VarChar,
            Length = 99,
            CharacterSet = CharacterSet.FromName(charset),
        };
        var id = new TableColumn { Type = BinlogType.TinyInt, Name = "id" };
        var map = new TableMap
        {
            Schema = "shop",
            Name = table,
            Columns = [id, .. names.Select(name => text with { Name = name })],
            PrimaryKey = [0],
        };
        byte[] data = [0, 1, .. names.SelectMany(_ => value.Prepend((byte)value.Length))];
        return new(map, RowsKind.Insert, new(default, new byte[] { 0xff }, data, false, false, 999), true);
    }

    public LogWindow Open()
    {
        Status = StartPlan.Apply(StoredJson.Read<StatusRecord>(StoredJson.Write(Status).Span).Value!, Feed, Spec);
        var dialect = new LogDialect(ServerFlavor.MariaDb, 1) { LowersNames = LowersNames };
        var start = BinlogCheckpoint.Parse(Status.Checkpoint.Position!);
        Cursor cursor = Status.Checkpoint with { Definitions = Definitions };
        return new(Spec, cursor, start, dialect, new(Spec.Filter, _ => true));
    }

    /// <summary>Each statement is a transaction.</summary>
    public WrittenLog Run(string statements)
    {
        foreach (string sql in statements.Split(';', StringSplitOptions.TrimEntries))
        {
            Commit(Query(sql) with { SqlMode = (ulong)(IsStrict ? TextModes.StrictTransTables : TextModes.None) });
        }

        return this;
    }

    public void Insert(string table, string columns) => Commit(Row(table, columns));

    public void Commit(params BinlogEvent[] events) => Commit(Open(), events);

    public void Commit(LogWindow window, params BinlogEvent[] events)
    {
        var gtid = new MariaDbGtid(0, 1, _number + 1);
        var end = new CommitEvent(new(null, window.Read.Gtids!.Add(gtid)), TransactionOutcome.Committed);
        var begin = new BeginEvent(gtid, window.Read) { Timestamp = DateTimeOffset.UnixEpoch.AddSeconds(_number) };
        foreach (BinlogEvent next in (BinlogEvent[])[begin, .. events, end])
        {
            Deliver(window.Take(next));
        }

        _number++;
    }

    public void Deliver(Piece? piece)
    {
        if (piece is not null)
        {
            Sent.AddRange(piece.Changes.Select(new ColumnRules(Spec).Apply).Select(one =>
                $"{one.Kind} {one.Table.Name} {(one.Row is null ? "" : Consumer.Text(one.Row))}".Trim()));
            Status = piece.Notes.Aggregate(Status, NoteList.Add) with { Checkpoint = piece.After! };
            Definitions = piece.After!.Definitions;
        }
    }
}
