using ActorOrchestrator.MySql.Schemas.Expressions;

namespace ActorOrchestrator.DataMigration.Workers.Sync;

/// <summary>Works out what rows have in columns that they do not name: defaults first, since the expressions of
/// generated columns may use them.</summary>
internal sealed class MissingValues
{
    private readonly Step[] _steps;

    /// <param name="schema">Of the table.</param>
    /// <param name="missing">Places of the columns.</param>
    public MissingValues(TableSchema schema, IEnumerable<int> missing) =>
        _steps =
        [
            .. missing.OrderBy(at => schema.Columns[at].Generated is not null).ThenBy(at => at)
                .Select(at => new Step(schema, at)),
        ];

    /// <summary>Fills the gaps of a row.</summary>
    /// <param name="row">The values of all columns, in the order of the schema.</param>
    /// <param name="time">Of the event, Unix milliseconds: the CURRENT_TIMESTAMP of the row.</param>
    /// <returns>Why the first of the columns that cannot be worked out cannot; null if all can. Such a column keeps
    /// what it has.</returns>
    public string? Fill(string[] row, long time)
    {
        string? first = null;
        foreach (Step step in _steps)
        {
            string? problem = step.Fill(row, time);
            first ??= problem;
        }

        return first;
    }

    /// <summary>One column.</summary>
    private sealed class Step
    {
        private readonly ColumnSchema _column;
        private readonly int _at;
        private readonly string? _text;
        private readonly SqlExpression? _expression;
        private readonly (ColumnType Type, int At)[] _inputs = [];
        private readonly string _problem = "";

        public Step(TableSchema schema, int at)
        {
            (_column, _at) = (schema.Columns[at], at);
            _text = _column.Generated ?? (ColumnValue.IsComputed(_column.Default) ? _column.Default?.Text : null);
            if (_text is null)
            {
                return;
            }

            try
            {
                var expression = SqlExpression.ParseValue(_text);
                _inputs = [.. expression.Columns.Select(input => Find(schema, input.Name))];
                _expression = expression;
            }
            catch (DdlException wrong)
            {
                _problem = wrong.Reason;
            }
        }

        public string? Fill(string[] row, long time)
        {
            if (_column.IsAutoIncrement)
            {
                return $"{Quoted.Write(_column.Name)} has numbers that only the source can generate.";
            }

            if (_text is null)
            {
                row[_at] = ColumnValue.WithoutRow(_column, time);
                return time is 0 && _column.Default is { IsExpression: true, Text: DefaultValue.Now }
                    ? $"{Quoted.Write(_column.Name)} defaults to CURRENT_TIMESTAMP, but the event has no time (\"ts\")."
                    : null;
            }

            string problem = _problem;
            try
            {
                SqlValue? value = _expression?.Evaluate(
                    [.. _inputs.Select(input => SqlValue.Exact(input.Type, row[input.At]))]);
                if (value is not null && !(value is SqlValue.Null && !_column.IsNullable)
                    && ValueFit.Fit(_column.Type, value.Json) is { } fitted)
                {
                    row[_at] = fitted;
                    return null;
                }

                problem = value is null ? problem : "the result does not fit the column.";
            }
            catch (FormatException wrong)
            {
                problem = $"{wrong.Message}.";
            }

            return $"{Quoted.Write(_column.Name)} is ({_text}), which cannot be evaluated here: {problem}";
        }

        private static (ColumnType Type, int At) Find(TableSchema schema, string name) =>
            schema.Column(name) is { } found
                ? (found.Type, schema.Columns.IndexOf(found))
                : throw new DdlException("AO-DDL-5205", $"there is no column {Quoted.Write(name)}.");
    }
}
