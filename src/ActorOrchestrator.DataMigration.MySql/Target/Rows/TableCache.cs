using ActorOrchestrator.DataMigration.Connectors;
using MySqlConnector;

namespace ActorOrchestrator.DataMigration.MySql.Target.Rows;

/// <summary>Asks the server what its tables look like, and remembers it while they stay the same.</summary>
internal sealed class TableCache(TimeProvider time)
{
    /// <summary>Of the statements that pin one table, at most.</summary>
    private const int PinCharacters = 400;

    private readonly Dictionary<TableName, TargetTable> _tables = [];
    private readonly Dictionary<TableName, string> _definitions = [];
    private readonly Dictionary<RowKind, RowShape> _shapes = new(ReferenceEqualityComparer.Instance);
    private readonly List<ShapedRow> _rows = [];
    private long _since = time.GetTimestamp();

    /// <summary>Maps changes to their tables, in the session's open transaction.</summary>
    /// <returns>Valid until the next call.</returns>
    public async Task<IReadOnlyList<ShapedRow>> ShapeAsync(
        TargetSession session, ImmutableArray<RowChange> rows, bool isSafe, CancellationToken stop)
    {
        if (_shapes.Count > TargetLimits.Shapes || time.GetElapsedTime(_since) > TargetLimits.TableAge)
        {
            _tables.Clear();
            _definitions.Clear();
            _shapes.Clear();
            _since = time.GetTimestamp();
        }

        IEnumerable<TableName> names = rows.Select(row => row.Kind)
            .Distinct<RowKind>(ReferenceEqualityComparer.Instance).Select(kind => kind.Target).Distinct();
        foreach (TableName[] some in names.Chunk(Math.Max(1, session.Server.StatementCharacters / PinCharacters)))
        {
            await PinAsync(session, some, stop).ConfigureAwait(false);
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

    private static async Task<TargetTable> DescribeAsync(TargetSession session, TableName name, CancellationToken stop)
    {
        List<string[]> shown = await session.QueryAsync($"SHOW FULL COLUMNS FROM {name}", stop).ConfigureAwait(false);
        ImmutableArray<TargetColumn> columns = [.. shown.Select(row => Column(row, session.Server))];
        List<string[]> parts = await session.QueryAsync($"SHOW INDEX FROM {name}", stop).ConfigureAwait(false);
        IEnumerable<UniqueKey> keys = parts.Where(part => part[1] is "0")
            .GroupBy(part => part[2], StringComparer.Ordinal).Select(index => Key(index, columns, session.Server));
        return new TargetTable(name, columns, [.. keys.OrderBy(key => (!key.IsIdentity, key.Name is not "PRIMARY"))]);
    }

    private static TargetColumn Column(string[] shown, ServerTraits server)
    {
        (bool isNullable, string value, string[] extra) = (shown[3] is "YES", shown[5], shown[6].Split(' ', ','));
        bool isGenerated = extra.Contains("GENERATED", StringComparer.Ordinal);
        return new TargetColumn(shown[0], shown[1], shown[2])
        {
            IsNullable = isNullable,
            IsGenerated = isGenerated,
            IsRequired = !isNullable && !isGenerated && value is "",
            KeepsDecimals = !server.IsTiDb,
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

    /// <summary>Keeps tables from being altered until the transaction ends, and forgets those that were altered by
    /// another shard or by hand. With a key that is no longer unique, an update would add a row.</summary>
    private async Task PinAsync(TargetSession session, TableName[] names, CancellationToken stop)
    {
        List<string[]> shown;
        try
        {
            shown = await session.QueryAsync(
                string.Concat(names.Select(one => $"SELECT 1 FROM {one} LIMIT 0;SHOW CREATE TABLE {one};")),
                stop).ConfigureAwait(false);
        }
        catch (MySqlException failure) when (ServerErrors.Classify(failure) is Trouble.NoTable)
        {
            throw RowErrors.NoTable(failure);
        }

        foreach ((int at, TableName name) in names.Index())
        {
            // The options at the end have the next AUTO_INCREMENT value.
            string definition = shown[at][1];
            int options = definition.LastIndexOf("\n)", StringComparison.Ordinal) + 1;
            int counter = definition.IndexOf(" AUTO_INCREMENT=", options, StringComparison.Ordinal);
            definition = counter < 0 ? definition : definition[..counter];
            if (!definition.Is(_definitions.GetValueOrDefault(name, "")) && _tables.Remove(name))
            {
                _shapes.Clear();
            }

            _definitions[name] = definition;
        }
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
