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
    // Each row by its key, as it is to be sent; null if it is not.
    private Dictionary<ChangeRow, ChangeRow?>? _latest;

    public QualifiedName Table => table;

    /// <summary>Of its rows; null if it has none.</summary>
    public ChangeTable? Columns => rows.FirstOrDefault()?.Table;

    public int Rows => rows.Count;

    public long SizeBytes { get; } = rows.Sum(row => row.SizeBytes);

    /// <summary>Whether it has no table, and only ends its snapshot.</summary>
    public bool IsEnd => table.Table is null;

    public Cursor Advance(Cursor cursor) => advance(cursor);

    public bool IsReached(GtidSet read) => high is null || read.Contains(high);

    /// <summary>Whether a changed row stays, with its new values, since a rule may leave its change out.</summary>
    public bool KeepsChanged { get; init; }

    public void Changed(Change change)
    {
        _latest ??= rows.DistinctBy(row => row, RowKeys.Comparer)
            .ToDictionary(row => row, ChangeRow? (row) => row, RowKeys.Comparer);
        if (change.Row is { } row && _latest.ContainsKey(row))
        {
            _latest[row] = KeepsChanged ? change.After : null;
        }
    }

    public Piece Send(Cursor cursor, ChangeOrigin origin) => new(
        [
            .. rows.Select(row => _latest is null ? row : _latest[row]).OfType<ChangeRow>().Select((row, number) =>
                new Change(ChangeKind.Snapshot, row.Table, null, row, origin) { Number = number }),
        ],
        advance(cursor),
        origin.Time);
}
