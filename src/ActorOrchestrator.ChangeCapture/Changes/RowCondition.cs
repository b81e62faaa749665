using System.Globalization;
using ActorOrchestrator.ChangeCapture.Messages;
using ActorOrchestrator.MySql.Schemas;
using ActorOrchestrator.MySql.Schemas.Expressions;
using ActorOrchestrator.MySql.Schemas.Values;

namespace ActorOrchestrator.ChangeCapture.Changes;

/// <summary>The <c>where</c> of a rule, for one shape of a table. Pure.</summary>
internal sealed class RowCondition
{
    private static readonly ColumnType Numbers = new("DECIMAL");
    private static readonly ColumnType Dates = new("DATETIME");
    private static readonly ColumnType Times = new("TIME");

    private readonly string _text;
    private readonly SqlExpression _expression;
    private readonly int[] _columns;
    private readonly TextCollation[] _collations;

    /// <param name="text">Is known to parse.</param>
    /// <param name="find">Gives the index of a column.</param>
    /// <param name="collationOf">Gives the collation of a column by its index.</param>
    public RowCondition(string text, Func<string, int> find, Converter<int, TextCollation> collationOf)
    {
        (_text, _expression) = (text, SqlExpression.Parse(text));
        _columns = [.. _expression.Columns.Select(column => find(column.Name))];
        _collations = Array.ConvertAll(_columns, collationOf);
    }

    /// <exception cref="FeedException">AO-CAP-8205: an operator can do nothing with a value.</exception>
    public bool Holds(ChangeRow row)
    {
        try
        {
            var values = new SqlValue[_columns.Length];
            for (int i = 0; i < values.Length; i++)
            {
                values[i] = ValueOf(row[_columns[i]], row.Table.Columns[_columns[i]].Kind).In(_collations[i]);
            }

            return _expression.IsTrue(values);
        }
        catch (FormatException wrong)
        {
            throw new FeedException(
                "AO-CAP-8205",
                $"where: {_text} cannot be evaluated for the row {ValueJson.KeyText(row, _ => true)} of {row.Table}: "
                + $"{wrong.Message.TrimEnd('.')}. Correct the rule.",
                cause: wrong);
        }
    }

    private static SqlValue ValueOf(object? value, ColumnKind kind) => value switch
    {
        null => SqlValue.Nothing,
        long number => new SqlValue.Number(new SqlNumber(number, 0)),
        string text when kind is not ColumnKind.Decimal => new SqlValue.Text(text),
        byte[] => new SqlValue.Opaque("\"bytes\""),
        DateOnly day => ValueOf(day.ToDateTime(default), kind),
        DateTimeOffset moment => ValueOf(moment.UtcDateTime, kind),
        DateTime moment => SqlValue.Of(
            Dates, string.Create(CultureInfo.InvariantCulture, $"\"{moment:yyyy-MM-dd HH:mm:ss.ffffff}\"")),
        TimeSpan time => SqlValue.Of(Times, string.Create(
            CultureInfo.InvariantCulture,
            $@"""{(time.Ticks < 0 ? "-" : "")}{(long)time.Duration().TotalHours:D2}:{time:mm\:ss\.ffffff}""")),
        _ => SqlValue.Of(Numbers, Convert.ToString(value, CultureInfo.InvariantCulture)!),
    };
}
