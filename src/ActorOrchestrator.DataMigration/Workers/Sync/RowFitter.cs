using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Workers.Downstream;

namespace ActorOrchestrator.DataMigration.Workers.Sync;

/// <summary>Makes changes of rows, and looks whether they fit the schema of their table. What many rows have in common
/// is worked out once.</summary>
/// <param name="config">Whose changes they are.</param>
/// <param name="filter">Leaves some of them out.</param>
/// <param name="givesWay">See <see cref="RowKind.GivesWay"/>.</param>
internal sealed class RowFitter(SubtaskConfig config, ValueFilter filter, bool givesWay = false)
{
    private readonly Dictionary<(SyncTable, ImmutableArray<string>, ImmutableArray<string>), RowFit> _known =
        new(ByReference.Instance);

    /// <returns>Null for a row that is left out by its values.</returns>
    /// <exception cref="RunnerException">AO-WRK-4216 or 4236.</exception>
    public RowChange? Fit(SyncTable table, KeyTie? tie, LogEvent.Row row) => FitOf(table, tie, row).Change(row);

    /// <summary>Whether the rows of a run are passed on without a look at their values.</summary>
    /// <exception cref="RunnerException">AO-WRK-4216 or 4236.</exception>
    public bool TakesRun(SyncTable table, KeyTie? tie, LogEvent.Row row) => FitOf(table, tie, row).TakesRuns;

    private RowFit FitOf(SyncTable table, KeyTie? tie, LogEvent.Row row)
    {
        ImmutableArray<string> keyNames = row.Key?.Names ?? [];
        ImmutableArray<string> names = row.Values?.Names ?? [];
        if (!_known.TryGetValue((table, keyNames, names), out RowFit? fit)
            || !ReferenceEquals(fit.Tie, tie) || fit.ChecksKeys != row.ChecksKeys)
        {
            if (_known.Count >= Limits.RowShapes)
            {
                _known.Clear();
            }

            fit = new RowFit(config, table, tie, row, filter, givesWay);
            _known[(table, keyNames, names)] = fit;
        }

        return fit;
    }

    private static RunnerException Misfit(LogEvent.Row row, string problem) => new(
        "AO-WRK-4216",
        $"The row of {row.Table} at {row.End} does not fit its schema: {problem}. "
        + (row.IsVerified || row.End.Transaction > 0
            ? "Pause the task, correct the schema with ao dm schema set"
            : "Fix the line")
        + ", and run ao dm task resume <task>.");

    /// <summary>How rows with certain columns fit a table.</summary>
    private sealed class RowFit
    {
        private readonly RowKind _kind;
        private readonly RowKind? _cascading;
        private readonly (int Old, int New)[] _referenced;
        private readonly ImmutableArray<string> _shard;
        private readonly int[] _added;
        private readonly int[] _places;
        private readonly MissingValues _missing;
        private readonly int _width;
        private readonly ColumnSchema[] _keys;
        private readonly ColumnSchema[] _columns;
        private readonly Func<RowChange, bool>? _leavesOut;

        public RowFit(
            SubtaskConfig config, SyncTable table, KeyTie? tie, LogEvent.Row row, ValueFilter filter, bool givesWay)
        {
            ImmutableArray<string> keyNames = row.Key?.Names ?? [];
            ImmutableArray<string> names = row.Values?.Names ?? [];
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
            ImmutableArray<(string Name, string Value)> shard = ShardColumns.Of(config, row.Table);
            if (shard.FirstOrDefault(column => schema.Column(column.Name) is not null).Name is { } taken)
            {
                throw new RunnerException(
                    "AO-WRK-4216",
                    $"{row.Table} has the column {Quoted.Write(taken)} that its route is to add. Write another "
                    + "target-column in the task's file, and start the task again with --remove-meta.");
            }

            _shard = [.. shard.Select(column => JsonText.Of(column.Value))];
            IEnumerable<string> shardNames = shard.Select(column => column.Name);

            // MySQL logs the child rows of DELETE parent, child FROM … behind their parent, whose cascade has already
            // removed them from the target by then.
            bool mayBeCascaded = row is { Values: null, ChecksKeys: true } && tie is not null
                && schema.ForeignKeys.Any(key => key.OnDelete is "CASCADE");
            _kind = new RowKind(
                table.Target,
                new RowOrigin(config.Source, row.Table),
                row.Key is null ? [] : [.. keyNames, .. shardNames],
                row.Values is null ? [] : [.. names, .. _added.Select(at => all[at].Name), .. shardNames])
            {
                MustExist = table.IsComplete && !mayBeCascaded,
                IsVerified = row.IsVerified,
                Definition = new TableDefinition(schema),
                ChecksKeys = row.ChecksKeys,
                KeyGroup = tie?.Group,
                GivesWay = givesWay,
            };
            _leavesOut = filter.For(schema, _kind, row.End);

            Tie = tie;
            _referenced =
            [
                .. from name in tie?.CascadingColumns ?? []
                   where names.Contains(name, StringComparer.Ordinal)
                   select (keyNames.IndexOf(name, StringComparer.Ordinal), names.IndexOf(name, StringComparer.Ordinal)),
            ];
            bool mayCascade = row.Values is null ? tie is { CascadesDeletes: true } : _referenced is not [];
            _cascading = mayCascade && row is { ChecksKeys: true, Key: not null }
                ? _kind with { Cascades = true }
                : null;
        }

        public KeyTie? Tie { get; }

        public bool TakesRuns => _added is [] && _shard.IsEmpty && _leavesOut is null && _cascading is null;

        public bool? ChecksKeys => _kind.ChecksKeys;

        public RowChange? Change(LogEvent.Row row)
        {
            RowImage values = Fitted(row, _columns, row.Values?.Image ?? RowImage.Empty);
            if (_added.Length > 0)
            {
                values = values.With([.. Missing(row, values.Texts)]);
            }

            RowImage key = Fitted(row, _keys, row.Key?.Image ?? RowImage.Empty);
            if (!_shard.IsEmpty)
            {
                key = row.Key is null ? key : key.With(_shard);
                values = row.Values is null ? values : values.With(_shard);
            }

            bool cascades = _cascading is not null && (values.Length is 0 || MovesReferenced(key, values));
            var change = new RowChange(cascades ? _cascading! : _kind, row.End, row.Time)
            {
                Old = key,
                New = values,
                Run = row.Run,
            };
            return _leavesOut?.Invoke(change) is true ? null : change;
        }

        private bool MovesReferenced(RowImage key, RowImage values) =>
            _referenced.Any(column => column.Old < 0 || !key.TextAt(column.Old).Is(values.TextAt(column.New)));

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

        private static RowImage Fitted(LogEvent.Row row, ColumnSchema[] columns, RowImage image)
        {
            if (image.Length != columns.Length)
            {
                throw Misfit(row, $"it has {image.Length} values for {columns.Length} columns");
            }

            if (row.IsVerified)
            {
                return image;
            }

            ImmutableArray<string> values = image.Texts;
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

            return new RowImage(fitted);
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
