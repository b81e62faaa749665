using System.Globalization;
using ActorOrchestrator.ChangeCapture.Changes;
using ActorOrchestrator.ChangeCapture.Definitions;
using ActorOrchestrator.MySql;
using ActorOrchestrator.MySql.Schemas;
using ActorOrchestrator.MySql.Tables;

namespace ActorOrchestrator.ChangeCapture.Sources.MySql;

/// <summary>A table as it is now, and the SELECT that reads it in the order of its key.</summary>
internal sealed class TableShape
{
    /// <summary>A field of SHOW FULL COLUMNS.</summary>
    private const int Extra = 6;

    private readonly ImmutableArray<ShapeColumn> _columns;

    /// <param name="name">The table.</param>
    /// <param name="columns">The answer to SHOW FULL COLUMNS.</param>
    /// <param name="indexes">The answer to SHOW KEYS.</param>
    /// <param name="isMariaDb">Who has answered.</param>
    public TableShape(QualifiedName name, List<string?[]> columns, List<string?[]> indexes, bool isMariaDb = false)
    {
        _columns = [.. columns.Select(row => new ShapeColumn(row[0] ?? "", row[1] ?? "", row[2], row[3] is "YES"))];

        // The first index is the primary key, or the unique one that the server uses in its place.
        IndexPart[] all = [.. indexes.Select(IndexPart.Of)];
        IndexPart[] first = [.. all.TakeWhile(part => part.Index.Equals(all[0].Index, StringComparison.Ordinal))];
        string[] names = [.. _columns.Select(column => column.Column.Name)];
        ImmutableArray<int> key = [.. first.Select(part => names.IndexOf(part.Column))];
        TableKey order = TableKey.None;
        if (first is not [] && !key.Contains(-1) && first.All(part => part.IsUnique && !part.IsNullable))
        {
            IEnumerable<ScanColumn> parts = first.Zip(
                key, (part, at) => _columns[at].AsKey with { IsDescending = part.Descends, IsPrefix = part.IsPrefix });
            order = TableKey.Of(first[0].Index, [.. parts], first[0].IsHash);
        }

        key = order.Columns.IsEmpty ? [] : key;
        Table = new ChangeTable(name.Schema, name.Table, [.. _columns.Select(column => column.Column)], key);
        Key = new SnapshotKey(order, [.. key.Select(at => _columns[at].Definition)]);
        HasChunks = order.HasRanges(isMariaDb);
        IsInInsertOrder = key is [var leading, ..] && !first[0].Descends
            && columns[leading].ElementAtOrDefault(Extra)?.Contains("auto_increment", StringComparison.Ordinal) is true;
    }

    public ChangeTable Table { get; private set; }

    /// <summary>The answer to SHOW CREATE TABLE, once it is <see cref="Describe"/>d.</summary>
    public (string Sql, TableSchema Definition)? Shown { get; private set; }

    public SnapshotKey Key { get; }

    /// <summary>Whether a query can continue behind a row; otherwise it takes a <see cref="KeylessScan"/>.</summary>
    public bool HasChunks { get; }

    public bool IsInInsertOrder { get; }

    private string From => $"FROM {Table.Id}{Key.Order.IndexHint}";

    /// <returns>Null if the table is gone.</returns>
    public static async Task<TableShape?> ReadAsync(SqlSession server, QualifiedName name, CancellationToken stop)
    {
        try
        {
            return new TableShape(
                name,
                await server.QueryAsync($"SHOW FULL COLUMNS FROM {name}", stop).ConfigureAwait(false),
                await server.QueryAsync($"SHOW KEYS FROM {name}", stop).ConfigureAwait(false),
                server.Server.IsMariaDb);
        }
        catch (BinlogException gone) when (SqlSession.IsNoSuchTable(gone))
        {
            return null;
        }
    }

    /// <summary>Gives its table definitions. Where the tracked one agrees with the server, its words count, so that a
    /// column has the same type in a snapshot and in the log.</summary>
    public void Describe((string Sql, TableSchema Definition) shown, TableSchema? tracked)
    {
        ColumnSchema Choose(ColumnSchema column) =>
            tracked?.Column(column.Name) is { } known && known.IsNullable == column.IsNullable
            && (known.Type.Name.Equals(column.Type.Name, StringComparison.Ordinal)
                || (known.Type.Name, column.Type.Name) is ("JSON", "LONGTEXT"))
            && (known.Type.Length, known.Type.Decimals) == (column.Type.Length, column.Type.Decimals)
            && (known.Type.IsUnsigned, known.Type.Elements.Length)
                == (column.Type.IsUnsigned, column.Type.Elements.Length)
                ? known
                : column;

        Shown = shown;
        tracked = tracked is null ? null : Declarations.WithComments(tracked, shown.Definition);
        bool hasSameKeys = tracked is not null && tracked.Indexes.Where(index => index.IsUnique)
            .SequenceEqual(shown.Definition.Indexes.Where(index => index.IsUnique));
        Table = new ChangeTable(Table.Schema, Table.Name, Table.Columns, Table.Key)
        {
            Definitions =
                [.. Table.Columns.Select(column => Choose(shown.Definition.Column(column.Name.ToLowerInvariant())!))],
            DeclaredKey = Declarations.KeyOf(hasSameKeys ? tracked! : shown.Definition),
        };
    }

    public bool HasColumnsOf(TableShape other) => Table.Key.SequenceEqual(other.Table.Key) && _columns
        .Select(one => one.Definition)
        .SequenceEqual(other._columns.Select(one => one.Definition), StringComparer.Ordinal);

    /// <summary>Selects the columns, and then the <see cref="SnapshotKey.Values"/>.</summary>
    /// <param name="clauses">WHERE and ORDER BY, after a blank.</param>
    /// <param name="rows">The limit.</param>
    /// <param name="needs">What is needed of each column.</param>
    public string Select(string clauses, long rows, ImmutableArray<ColumnNeed> needs)
    {
        IEnumerable<string> columns = _columns.Select((column, at) => needs[at] switch
        {
            ColumnNeed.Nothing => "NULL",
            ColumnNeed.Presence => $"IF({column.Name} IS NULL, NULL, '')",
            _ => column.Expression,
        });
        string values = string.Join(", ", columns.Concat(Key.Values));
        return string.Create(CultureInfo.InvariantCulture, $"SELECT {values} {From}{clauses} LIMIT {rows}");
    }

    /// <summary>Selects the key that the index has so many rows after a place, without sorting.</summary>
    public string SelectBound(SnapshotKey key, ImmutableArray<string> after, int rows) => string.Create(
        CultureInfo.InvariantCulture,
        $"SELECT {string.Join(", ", key.Values)} {From}{key.Scan(after, []).Where()} LIMIT {rows - 1}, 1");

    /// <summary>Selects the numbers that a SET has in any row. DISTINCT can jump through an index only for the
    /// bare column.</summary>
    public string SelectNumbers(ScanColumn set, int count) => string.Create(
        CultureInfo.InvariantCulture,
        $"SELECT {set.Select} FROM (SELECT DISTINCT {set.Sql} FROM {Table.Id} LIMIT {count}) AS found");

    /// <param name="selected">A row of <see cref="Select"/>.</param>
    /// <param name="rules">They say how much of the key an error may show.</param>
    /// <exception cref="FeedException">AO-CAP-8107.</exception>
    public ChangeRow RowOf(ReadOnlyMemory<byte>?[] selected, ColumnRules rules)
    {
        var values = new Cell[_columns.Length];
        (int At, Exception Why)? unreadable = null;
        for (int at = 0; at < values.Length; at++)
        {
            try
            {
                ShapeColumn shape = _columns[at];
                values[at] = selected[at] is { } text
                    ? SqlValues.Parse(text, shape.Column.Kind, shape.CharacterSet, shape.IsNullable)
                    : default;
            }
            catch (Exception wrong) when (wrong is FormatException or OverflowException)
            {
                unreadable ??= (at, wrong);
            }
        }

        var row = new ChangeRow(values, Table);
        return unreadable is not var (column, why) ? row : throw new FeedException(
            "AO-CAP-8107",
            $"{Table}.{Table.Columns[column].Name} cannot be read in the snapshot, in the row {rules.KeyText(row)}. "
            + $"{(Table.Columns[column].Kind is ColumnKind.Text ? why.Message : "It is invalid for its type.")} "
            + "Correct the row, or drop the column in the file's column rules, and resume the feed.");
    }

    /// <summary>A row of SHOW KEYS. The column is empty for an expression.</summary>
    private sealed record IndexPart(
        string Index, string Column, bool IsUnique, bool Descends, bool IsPrefix, bool IsNullable, bool IsHash)
    {
        public static IndexPart Of(string?[] row) => new(
            Index: row[2]!, Column: row[4] ?? "", IsUnique: row[1] is "0", Descends: row[5] is "D",
            IsPrefix: row[7] is not null, IsNullable: row[9] is "YES", IsHash: row[10] is "HASH");
    }
}
