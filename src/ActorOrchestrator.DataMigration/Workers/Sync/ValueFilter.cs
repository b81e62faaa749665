using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Workers.Downstream;
using ActorOrchestrator.MySql.Schemas.Expressions;

namespace ActorOrchestrator.DataMigration.Workers.Sync;

/// <summary>Says which rows of a log are left out by their values. One filter that leaves a row out is enough.
/// </summary>
/// <param name="filters">Those that hold for the source.</param>
/// <param name="matching">How their patterns match.</param>
internal sealed class ValueFilter(ImmutableArray<ExpressionFilter> filters, Matching matching)
{
    private readonly ImmutableArray<Rule> _rules = [.. filters.Select(filter => new Rule(filter, matching))];

    /// <summary>The question for changes of one kind, so that columns are found once for many rows.</summary>
    /// <param name="schema">Of the upstream table.</param>
    /// <param name="kind">What the changes have in common.</param>
    /// <param name="at">The first of them, for messages.</param>
    /// <returns>Null if all of them are moved.</returns>
    /// <exception cref="RunnerException">AO-WRK-4236: an expression needs a column that they do not have.</exception>
    public Func<RowChange, bool>? For(TableSchema schema, RowKind kind, LogPosition at)
    {
        Func<RowChange, bool>[] questions =
        [
            .. from rule in _rules
               where rule.Matches(kind.Origin.Table)
               select rule.For(schema, kind, at) into question
               where question is not null
               select question,
        ];
        return questions is [] ? null : change => Array.Exists(questions, leavesOut => leavesOut(change));
    }

    private static RunnerException Unusable(string expression, RowKind kind, LogPosition at, string problem) => new(
        "AO-WRK-4236",
        $"The filter \"{expression}\" cannot be evaluated for the row of {kind.Origin.Table} at {at}: {problem}. "
        + "Correct it in the task's file, and run ao task pause <task>, ao task update FILE and ao task resume "
        + "<task>.");

    private sealed class Rule(ExpressionFilter filter, Matching matching)
    {
        private readonly NamePattern _schema = new(filter.Schema, matching);
        private readonly NamePattern _table = new(filter.Table, matching);

        public bool Matches(TableName table) => _schema.Matches(table.Schema) && _table.Matches(table.Table);

        public Func<RowChange, bool>? For(TableSchema schema, RowKind kind, LogPosition at)
        {
            (string old, string now) = kind switch
            {
                { KeyNames.IsEmpty: true } => ("", filter.InsertValueExpr),
                { Names.IsEmpty: true } => (filter.DeleteValueExpr, ""),
                _ => (filter.UpdateOldValueExpr, filter.UpdateNewValueExpr),
            };
            Func<RowChange, bool>? before = old is "" ? null : new Question(old, schema, kind, at, isNew: false).Ask;
            Func<RowChange, bool>? after = now is "" ? null : new Question(now, schema, kind, at, isNew: true).Ask;
            return before is null || after is null ? before ?? after : change => before(change) && after(change);
        }
    }

    /// <summary>An expression, and where its columns are in changes of one kind.</summary>
    private sealed class Question
    {
        private readonly string _text;
        private readonly SqlExpression _expression;
        private readonly (ColumnType Type, bool IsOfKey, int At)[] _columns;
        private readonly TextCollation[] _collations;

        public Question(string text, TableSchema schema, RowKind kind, LogPosition at, bool isNew)
        {
            _text = text;
            _expression = SqlExpression.Parse(text);
            _columns = [.. _expression.Columns.Select(column =>
            {
                int place = isNew ? kind.Names.IndexOf(column.Name, StringComparer.Ordinal) : -1;
                int ofKey = kind.KeyNames.IndexOf(column.Name, StringComparer.Ordinal);
                string name = $"{Quoted.Write(column.Name)}, which it names at character {column.At}";
                return schema.Column(column.Name) is not { } found
                    ? throw Unusable(text, kind, at, $"the table has no column {name}")
                    : place < 0 && ofKey < 0
                        ? throw Unusable(text, kind, at, $"the event does not include {name}")
                        : (found.Type, place < 0, place < 0 ? ofKey : place);
            })];
            _collations = Array.ConvertAll(_columns, column => TextCollation.Of(column.Type));
        }

        public bool Ask(RowChange change)
        {
            var values = new SqlValue[_columns.Length + (_expression.UsesTime ? 1 : 0)];
            if (_expression.UsesTime)
            {
                values[^1] = change.Time > 0
                    ? SqlValue.At(change.Time)
                    : throw Unusable(_text, change.Kind, change.Position, "the event has no time for NOW()");
            }

            for (int i = 0; i < _columns.Length; i++)
            {
                (ColumnType type, bool isOfKey, int at) = _columns[i];
                values[i] = SqlValue.Of(type, (isOfKey ? change.Old : change.New).TextAt(at)).In(_collations[i]);
            }

            try
            {
                return _expression.IsTrue(values);
            }
            catch (FormatException wrong)
            {
                throw Unusable(_text, change.Kind, change.Position, wrong.Message);
            }
        }
    }
}
