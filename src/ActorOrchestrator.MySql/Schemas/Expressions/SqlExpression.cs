namespace ActorOrchestrator.MySql.Schemas.Expressions;

/// <summary>A condition on the columns of a row, such as <c>status = 'test' AND id % 2 = 0</c>, or a value that is
/// worked out from them.</summary>
internal sealed class SqlExpression
{
    /// <summary>Of an expression in a file that chooses rows: each row pays for them.</summary>
    public const int MostCharacters = 4_096;

    private readonly Func<SqlValue[], SqlValue> _evaluate;

    private SqlExpression(ExpressionParser parser)
    {
        _evaluate = parser.Read();
        (Columns, UsesTime) = (parser.Columns, parser.UsesTime);
    }

    /// <summary>What it needs to know, each once.</summary>
    public ImmutableArray<ExpressionColumn> Columns { get; }

    /// <summary>Whether it needs the time of the event too, as one more value.</summary>
    public bool UsesTime { get; }

    /// <exception cref="DdlException">AO-DDL-5203 or 5204: it is none; the message says at which character.</exception>
    public static SqlExpression Parse(string text) => new(new ExpressionParser(text));

    /// <summary>The same for an expression whose result is stored: a default, or that of a generated column.</summary>
    public static SqlExpression ParseValue(string text) => new(new ExpressionParser(text) { IsStored = true });

    /// <summary>Whether a row is one that is meant. An unknown answer means that it is not, as in WHERE.</summary>
    /// <param name="values">Of <see cref="Columns"/>.</param>
    /// <exception cref="FormatException">An operator cannot do anything with a value.</exception>
    public bool IsTrue(SqlValue[] values) => SqlOperators.Truth(_evaluate(values)) is true;

    /// <summary>What it comes to.</summary>
    /// <param name="values">Of <see cref="Columns"/>.</param>
    /// <exception cref="FormatException">An operator cannot do anything with a value.</exception>
    public SqlValue Evaluate(SqlValue[] values) => _evaluate(values);
}

/// <summary>A column that an expression names.</summary>
/// <param name="Name">In lower case.</param>
/// <param name="At">The number of the first character where it is named first; the first of all is 1.</param>
internal readonly record struct ExpressionColumn(string Name, int At);
