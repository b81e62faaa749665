using ActorOrchestrator.DataMigration.Connectors;
using MySqlConnector;

namespace ActorOrchestrator.DataMigration.MySql.Target.Rows;

/// <summary>Asks the server what its tables look like, and remembers it for a while.</summary>
internal sealed class TableCache(TimeProvider time)
{
    private readonly Dictionary<TableName, TargetTable> _tables = [];
    private readonly Dictionary<RowKind, RowShape> _shapes = new(ReferenceEqualityComparer.Instance);
    private readonly List<ShapedRow> _rows = [];
    private long _since = time.GetTimestamp();

    /// <exception cref="RunnerException">AO-TGT-4713.</exception>
    public static async Task<TargetTable> DescribeAsync(TargetSession session, TableName name, CancellationToken stop)
    {
        ImmutableArray<TargetColumn> columns;
        try
        {
            List<string[]> all = await session.QueryAsync($"SHOW FULL COLUMNS FROM {name}", stop).ConfigureAwait(false);
            columns = [.. all.Select(Column)];
        }
        catch (MySqlException failure) when (ServerErrors.Classify(failure) is Trouble.NoTable)
        {
            throw RowErrors.NoTable(name, failure);
        }

        List<string[]> parts = await session.QueryAsync($"SHOW INDEX FROM {name}", stop).ConfigureAwait(false);
        IEnumerable<UniqueKey> keys = parts.Where(part => part[1] is "0")
            .GroupBy(part => part[2], StringComparer.Ordinal).Select(index => Key(index, columns, session.Server));
        return new TargetTable(name, columns, [.. keys.OrderBy(key => (!key.IsIdentity, key.Name is not "PRIMARY"))]);
    }

    public void Clear()
    {
        _tables.Clear();
        _shapes.Clear();
        _since = time.GetTimestamp();
    }

    /// <returns>Valid until the next call.</returns>
    public async Task<IReadOnlyList<ShapedRow>> ShapeAsync(
        TargetSession session, ImmutableArray<RowChange> rows, bool isSafe, CancellationToken stop)
    {
        if (_shapes.Count > TargetLimits.Shapes || time.GetElapsedTime(_since) > TargetLimits.TableAge)
        {
            Clear();
        }

        _rows.Clear();
        RowShape? shape = null;
        foreach (RowChange row in rows)
        {
            if ((shape is null || !ReferenceEquals(shape.Kind, row.Kind))
                && (!_shapes.TryGetValue(row.Kind, out shape) || shape.IsSafe != isSafe))
            {
                TargetTable table = _tables.GetValueOrDefault(row.Kind.Target)
                    ?? await LoadAsync(session, row.Kind.Target, stop).ConfigureAwait(false);
                _shapes[row.Kind] = shape = new RowShape(row.Kind, table, isSafe);
            }

            _rows.Add(new ShapedRow(shape, row));
        }

        return _rows;
    }

    private static TargetColumn Column(string[] shown)
    {
        (bool isNullable, string value, string[] extra) = (shown[3] is "YES", shown[5], shown[6].Split(' ', ','));
        bool isGenerated = extra.Contains("GENERATED", StringComparer.Ordinal);
        return new TargetColumn(shown[0], shown[1], shown[2])
        {
            IsNullable = isNullable,
            IsGenerated = isGenerated,
            IsRequired = !isNullable && !isGenerated && value is "",
        };
    }

    private static UniqueKey Key(
        IGrouping<string, string[]> index, ImmutableArray<TargetColumn> columns, ServerTraits server)
    {
        const int ColumnAt = 4, PrefixAt = 7, TypeAt = 10, VisibilityAt = 13;
        string[] first = index.First();
        IEnumerable<KeyPart> parts = index.Select(part => new KeyPart(
            columns.FirstOrDefault(column => column.Name.Equals(part[ColumnAt], StringComparison.OrdinalIgnoreCase)),
            (int)TargetSession.Number(part[PrefixAt])));

        // MariaDB says whether it is ignored, MySQL whether it is visible.
        return new UniqueKey(index.Key, [.. parts])
        {
            CanBeForced = first[TypeAt] is "BTREE"
                && (first.Length <= VisibilityAt || (first[VisibilityAt] is "YES") != server.IsMariaDb),
        };
    }

    private async Task<TargetTable> LoadAsync(TargetSession session, TableName name, CancellationToken stop)
    {
        TargetTable described = await DescribeAsync(session, name, stop).ConfigureAwait(false);
        (string schema, string table) = (Quoted.Text(name.Schema), Quoted.Text(name.Table));
        List<string[]> facts = await session.QueryAsync(
            "SELECT COUNT(*) FROM information_schema.TABLES t JOIN information_schema.ENGINES e ON e.ENGINE=t.ENGINE "
            + $"WHERE t.TABLE_SCHEMA={schema} AND t.TABLE_NAME={table} AND e.TRANSACTIONS='YES';"
            + "SELECT COUNT(*) FROM information_schema.TRIGGERS "
            + $"WHERE EVENT_OBJECT_SCHEMA={schema} AND EVENT_OBJECT_TABLE={table}",
            stop).ConfigureAwait(false);
        bool hasSideEffects = facts[1][0] is not "0" || session.WantsForeignKeyChecks;
        return facts[0][0] is "0"
            ? throw RowErrors.NoTransactions(name)
            : _tables[name] = described with { HasSideEffects = hasSideEffects };
    }
}
