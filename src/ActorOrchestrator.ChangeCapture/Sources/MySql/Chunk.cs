using ActorOrchestrator.ChangeCapture.Changes;
using ActorOrchestrator.ChangeCapture.Keys;
using ActorOrchestrator.MySql.Positions;

namespace ActorOrchestrator.ChangeCapture.Sources.MySql;

/// <summary>Rows that wait until the log has come as far as they are. Those that it changes until then are left to
/// it.</summary>
/// <param name="table">Whose rows they are.</param>
/// <param name="rows">Those of one range of keys.</param>
/// <param name="high">All transactions that they can contain; null for none.</param>
/// <param name="advance">Moves a cursor past them.</param>
internal sealed class Chunk(QualifiedName table, List<ChangeRow> rows, GtidSet? high, Func<Cursor, Cursor> advance)
{
    private HashSet<ChangeRow>? _unchanged;

    public QualifiedName Table => table;

    /// <summary>Of its rows; null if it has none.</summary>
    public ChangeTable? Columns => rows.FirstOrDefault()?.Table;

    public int Rows => rows.Count;

    public long SizeBytes { get; } = rows.Sum(row => row.SizeBytes);

    /// <summary>Whether it has no table, and only ends its snapshot.</summary>
    public bool IsEnd => table.Table is null;

    public Cursor Advance(Cursor cursor) => advance(cursor);

    public bool IsReached(GtidSet read) => high is null || read.Contains(high);

    public void Changed(ChangeRow row) => (_unchanged ??= new(rows, RowKeys.Comparer)).Remove(row);

    public Piece Send(Cursor cursor, ChangeOrigin origin) => new(
        [
            .. rows.Where(row => _unchanged?.Contains(row) ?? true).Select((row, number) =>
                new Change(ChangeKind.Snapshot, row.Table, null, row, origin) { Number = number }),
        ],
        advance(cursor),
        origin.Time);
}
