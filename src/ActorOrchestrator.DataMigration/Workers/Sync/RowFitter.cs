using ActorOrchestrator.DataMigration.Workers.Downstream;

namespace ActorOrchestrator.DataMigration.Workers.Sync;

/// <summary>Makes changes of rows, and looks whether they fit the schema of their table. What many rows have in common
/// is worked out once.</summary>
/// <param name="source">Whose changes they are.</param>
/// <param name="filter">Leaves some of them out.</param>
internal sealed class RowFitter(string source, ValueFilter filter)
{
    private readonly Dictionary<(SyncTable, ImmutableArray<string>, ImmutableArray<string>), RowFit> _known =
        new(ByReference.Instance);

    /// <returns>Null for a row that is left out by its values.</returns>
    /// <exception cref="RunnerException">AO-WRK-4216 or 4236.</exception>
    public RowChange? Fit(SyncTable table, LogEvent.Row row)
    {
        ImmutableArray<string> keyNames = row.Key?.Names ?? [];
        ImmutableArray<string> names = row.Values?.Names ?? [];
        if (!_known.TryGetValue((table, keyNames, names), out RowFit? fit))
        {
            if (_known.Count >= Limits.RowShapes)
            {
                _known.Clear();
            }

            fit = new RowFit(new RowOrigin(source, row.Table), table, row, keyNames, names, filter);
            _known[(table, keyNames, names)] = fit;
        }

        return fit.Change(row);
    }

    private static RunnerException Misfit(LogEvent.Row row, string problem) => new(
        "AO-WRK-4216",
        $"The row of {row.Table} at {row.End} does not fit its schema: {problem}. "
        + (row.IsVerified || row.End.Transaction > 0
            ? "Pause the task, correct the schema with ao dm schema set"
            : "Fix the line")
        + ", and type ao dm task resume <task>.");

    /// <summary>How rows with certain columns fit a table.</summary>
    private sealed class RowFit
    {
        private readonly RowKind _kind;
        private readonly int[] _added;
        private readonly int[] _places;
        private readonly MissingValues _missing;
        private readonly int _width;
        private readonly ColumnSchema[] _keys;
        private readonly ColumnSchema[] _columns;
        private readonly Func<RowChange, bool>? _leavesOut;

        public RowFit(
            RowOrigin origin, SyncTable table, LogEvent.Row row, ImmutableArray<string> keyNames,
            ImmutableArray<string> names, ValueFilter filter)
        {
            TableSchema schema = table.Schema;
            bool mayBeAllDefaults = row is { IsVerified: true, Key: null };
            if ((row.Key is not null && keyNames.IsEmpty)
                || (row.Values is not null && names.IsEmpty && !mayBeAllDefaults))
            {
                throw Misfit(row, "key and row each need at least one column");
            }

            if (names.Concat(keyNames).FirstOrDefault(name => schema.Column(name) is null) is { } unknown)
            {
                throw Misfit(row, $"there is no column {Quoted.Write(unknown)}");
            }

            if (row.Key is not null && schema.Key is { } key
                && key.Columns.Any(part => !keyNames.Contains(part.Name, StringComparer.Ordinal)))
            {
                throw Misfit(row, $"its key is {key.ColumnList}");
            }

            // Downstream the column may have another default, so a new row brings its own.
            ImmutableArray<ColumnSchema> all = schema.Columns;
            _width = all.Length;
            _added = row.Key is not null ? []
                : [.. Enumerable.Range(0, _width).Where(at => !names.Contains(all[at].Name, StringComparer.Ordinal)
                    && !(row.IsVerified && all[at].Generated is not null))];
            _missing = new MissingValues(schema, _added);
            if (_added.Select(at => all[at]).FirstOrDefault(
                column => !(column.MayBeLeftOut || row.IsVerified) || column.IsAutoIncrement) is { } needed)
            {
                throw Misfit(row, $"{Quoted.Write(needed.Name)} is missing and has no default");
            }

            _keys = [.. keyNames.Select(name => schema.Column(name)!)];
            _columns = [.. names.Select(name => schema.Column(name)!)];
            _places = [.. _columns.Select(column => all.IndexOf(column))];
            _kind = new RowKind(table.Target, origin, keyNames, [.. names, .. _added.Select(at => all[at].Name)])
            {
                MustExist = table.IsComplete,
                IsVerified = row.IsVerified,
                Definition = new TableDefinition(schema),
            };
            _leavesOut = filter.For(schema, _kind, row.End);
        }

        public RowChange? Change(LogEvent.Row row)
        {
            ImmutableArray<string> values = Fitted(row, _columns, row.Values?.Values ?? []);
            if (_added.Length > 0)
            {
                values = [.. values, .. Missing(row, values)];
            }

            var change = new RowChange(
                _kind, Fitted(row, _keys, row.Key?.Values ?? []), values, row.End, row.Time);
            return _leavesOut?.Invoke(change) is true ? null : change;
        }

        private IEnumerable<string> Missing(LogEvent.Row row, ImmutableArray<string> values)
        {
            string[] whole = new string[_width];
            Array.Fill(whole, JsonText.Null);
            for (int i = 0; i < _places.Length; i++)
            {
                whole[_places[i]] = values[i];
            }

            return _missing.Fill(whole, row.Time) is { } problem
                ? throw Misfit(row, $"{problem} The row must provide the value")
                : _added.Select(at => whole[at]);
        }

        private static ImmutableArray<string> Fitted(
            LogEvent.Row row, ColumnSchema[] columns, ImmutableArray<string> values)
        {
            if (values.Length != columns.Length)
            {
                throw Misfit(row, $"it has {values.Length} values for {columns.Length} columns");
            }

            if (row.IsVerified)
            {
                return values;
            }

            ImmutableArray<string> fitted = values;
            for (int i = 0; i < columns.Length; i++)
            {
                ColumnSchema column = columns[i];
                if (values[i] is JsonText.Null && !column.IsNullable)
                {
                    throw Misfit(row, $"{Quoted.Write(column.Name)} is NULL but is declared NOT NULL");
                }

                string value = ValueFit.Fit(column.Type, values[i])
                    ?? throw Misfit(row, $"the value of {Quoted.Write(column.Name)} is not a valid {column.Type}");
                fitted = ReferenceEquals(value, values[i]) ? fitted : fitted.SetItem(i, value);
            }

            return fitted;
        }
    }

    /// <summary>Rows that look alike share their lists of names, and a table is the same object until it changes.
    /// </summary>
    private sealed class ByReference : IEqualityComparer<(SyncTable, ImmutableArray<string>, ImmutableArray<string>)>
    {
        public static ByReference Instance { get; } = new();

        public bool Equals(
            (SyncTable, ImmutableArray<string>, ImmutableArray<string>) x,
            (SyncTable, ImmutableArray<string>, ImmutableArray<string>) y) =>
            ReferenceEquals(x.Item1, y.Item1) && x.Item2 == y.Item2 && x.Item3 == y.Item3;

        public int GetHashCode((SyncTable, ImmutableArray<string>, ImmutableArray<string>) key) => HashCode.Combine(
            System.Runtime.CompilerServices.RuntimeHelpers.GetHashCode(key.Item1), key.Item2, key.Item3);
    }
}
