namespace ActorOrchestrator.DataMigration.Tests.Workers.Running;

/// <summary>A source as a third party writes it, on the public seams alone. It outlives its runners.</summary>
internal sealed class ScriptedSource : ISource
{
    private static readonly TableName Table = new("db", "t");
    private static readonly ImmutableArray<string> Names = ["id"];

    private SourcePart _part;
    private long _read;

    public ISourceTracker Tracker { get; set; } = null!;

    public string? Definition { get; set; } = "CREATE TABLE t (id INT PRIMARY KEY)";

    public FullCopy? Copy { get; set; }

    public int Copies { get; private set; }

    public int CopyRows { get; set; }

    /// <summary>Events that the log has.</summary>
    public long Length { get; set; }

    /// <summary>The event of a number, from 1.</summary>
    public Func<long, LogEvent> Log { get; set; } = Insert;

    public bool IsOpen { get; set; }

    public static LogPosition At(long step) => new("binlog.000007", 4) { Transaction = 1, Step = step, Gtid = "0-1-5" };

    public static LogEvent.Row Insert(long id) =>
        new(At(id - 1), At(id), 0, Table) { Values = new RowFields(Names, [$"{id}"]), IsVerified = true };

    public SourceProgress GetProgress() => new() { RowsKnown = CopyRows };

    public ValueTask<LogPosition> FindStartAsync(CancellationToken cancellationToken) => new(At(0));

    public ValueTask<IReadOnlyDictionary<TableName, TableDefinition>> GetTablesAsync(
        LogPosition position, CancellationToken cancellationToken) => new(Definition is null
            ? []
            : new Dictionary<TableName, TableDefinition> { [Table] = TableDefinition.Parse(Definition) });

    public ValueTask<IReadOnlyDictionary<TableName, TableDefinition>> BeginCopyAsync(
        CancellationToken cancellationToken) => GetTablesAsync(At(0), cancellationToken);

    public ValueTask<bool> ContinueCopyAsync(CancellationToken cancellationToken)
    {
        Copy = new FullCopy($"copy {++Copies}", At(CopyRows)) { Note = "until 0-1-9" };
        return new(true);
    }

    public ValueTask<FullCopy?> FindCopyAsync(CancellationToken cancellationToken) => new(Copy);

    public ValueTask DeleteCopyAsync(CancellationToken cancellationToken)
    {
        Copy = null;
        return default;
    }

    public ValueTask SeekAsync(SourcePart part, LogPosition position, CancellationToken cancellationToken)
    {
        (_part, _read) = (part, position.Step);
        return default;
    }

    public ValueTask<LogEvent?> ReadAsync(CancellationToken cancellationToken)
    {
        LogEvent? next = _read < (_part is SourcePart.Copy ? CopyRows : Length) ? Log(++_read) : null;
        return new(next is LogEvent.Row row && Tracker.Find(row.Table, row.End) is null
            ? new LogEvent.Heartbeat(row.Begin, row.End, 0)
            : next);
    }

    public ValueTask DisposeAsync()
    {
        IsOpen = false;
        return default;
    }
}
