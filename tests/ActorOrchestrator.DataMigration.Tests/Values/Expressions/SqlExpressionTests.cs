using ActorOrchestrator.MySql.Schemas.Expressions;

namespace ActorOrchestrator.DataMigration.Tests.Values.Expressions;

/// <summary>
/// Goal: an expression means a row if WHERE would find it, whatever is NULL in it.
/// Method: one row, and tables of expressions with 1 for true, 0 for false and ? for unknown, as MySQL answers them.
/// </summary>
public sealed class SqlExpressionTests
{
    private static readonly TableSchema Schema = TableSchema.Parse("""
        CREATE TABLE t (n INT, d DECIMAL(9,2), s VARCHAR(20), o TEXT, on_day DATE, at DATETIME(3), t TIME, y YEAR,
            e ENUM('a','b'), b BLOB, nothing INT, `and` INT)
        """);

    private static readonly Dictionary<string, string> Row = new(StringComparer.Ordinal)
    {
        ["n"] = "7",
        ["d"] = "-0.50",
        ["s"] = "\"test_50%\"",
        ["o"] = "\"12\"",
        ["on_day"] = "\"2024-02-01\"",
        ["at"] = "\"2024-02-01 10:00:00.500\"",
        ["t"] = "\"-100:30:00\"",
        ["y"] = "\"2024\"",
        ["e"] = "\"a\"",
        ["b"] = "{\"$b64\":\"/w==\"}",
        ["nothing"] = "null",
        ["and"] = "1",
    };

    [Theory]
    [InlineData("n = 7", "1")]
    [InlineData("N <> 7 OR n != 7", "0")]
    [InlineData("n <=> 7", "1")]
    [InlineData("7.0 = n", "1")]
    [InlineData("n > 6 AND n >= 7 AND n < 8 AND n <= 7", "1")]
    [InlineData("d = -.5 && d < 0", "1")]
    [InlineData("o = 12", "1")]
    [InlineData("o > '2'", "0")]
    [InlineData("s = 'test_50%'", "1")]
    [InlineData("s = 'TEST_50%'", "0")]
    [InlineData("BINARY s = 'test_50%' AND BINARY n = 7", "1")]
    [InlineData("e = 'a'", "1")]
    [InlineData("y = 2024 AND y < '2025'", "1")]
    [InlineData("`and` = 1 AND `n` = 7", "1")]
    [InlineData("n", "1")]
    [InlineData("n - 7", "0")]
    public void Comparisons(string expression, string truth) => Expect(expression, truth);

    [Theory]
    [InlineData("n % 2 = 1", "1")]
    [InlineData("n MOD 4 = 3 AND n DIV 2 = 3", "1")]
    [InlineData("-n % 2 = -1", "1")]
    [InlineData("n / 2 = 3.5 AND 1 / 3 = 0.3333 AND 2 / 3 = 0.6667", "1")]
    [InlineData("n + 1 * 2 - 3 = 6 AND (n + 1) * 2 = 16 AND 2 - 1 - 1 = 0", "1")]
    [InlineData("n / 0 = 1", "?")]
    [InlineData("n % 0 IS NULL", "1")]
    [InlineData("0.1 + 0.2 = 0.3", "1")]
    [InlineData("9007199254740993 = 9007199254740992", "0")]
    public void Arithmetic(string expression, string truth) => Expect(expression, truth);

    [Theory]
    [InlineData("nothing = 1", "?")]
    [InlineData("nothing = NULL", "?")]
    [InlineData("nothing <=> NULL", "1")]
    [InlineData("n <=> NULL", "0")]
    [InlineData("nothing IS NULL AND n IS NOT NULL", "1")]
    [InlineData("(nothing = 1) IS TRUE", "0")]
    [InlineData("(nothing = 1) IS NOT FALSE", "1")]
    [InlineData("NOT nothing", "?")]
    [InlineData("nothing AND TRUE", "?")]
    [InlineData("nothing AND FALSE", "0")]
    [InlineData("nothing OR TRUE", "1")]
    [InlineData("nothing OR FALSE", "?")]
    [InlineData("nothing + 1 > 0", "?")]
    [InlineData("n IN (1, NULL)", "?")]
    [InlineData("n IN (7, NULL)", "1")]
    [InlineData("n NOT IN (1, NULL)", "?")]
    [InlineData("nothing IN (1)", "?")]
    [InlineData("n BETWEEN 8 AND nothing", "0")]
    [InlineData("n BETWEEN 1 AND nothing", "?")]
    [InlineData("nothing LIKE '%'", "?")]
    public void Three_values(string expression, string truth) => Expect(expression, truth);

    [Theory]
    [InlineData("NOT n = 7", "0")]
    [InlineData("NOT n = 1 AND n = 7", "1")]
    [InlineData("! n = 0", "1")]
    [InlineData("1 OR 0 AND 0", "1")]
    [InlineData("n = 1 || n = 7", "1")]
    [InlineData("n BETWEEN 1 AND 7 AND n NOT BETWEEN 8 AND 9", "1")]
    [InlineData("n IN (1, 5 + 2) AND n NOT IN (1, 2)", "1")]
    [InlineData("n = 7 = 1", "1")]
    public void Precedence(string expression, string truth) => Expect(expression, truth);

    [Theory]
    [InlineData("s LIKE 'test%'", "1")]
    [InlineData("s LIKE 'test'", "0")]
    [InlineData("s LIKE '%50%'", "1")]
    [InlineData("s LIKE 'test\\_50\\%'", "1")]
    [InlineData("s LIKE 'tes\\_%'", "0")]
    [InlineData("s LIKE 'test|_50|%' ESCAPE '|'", "1")]
    [InlineData("s LIKE '____\\_50_'", "1")]
    [InlineData("s NOT LIKE '%x%'", "1")]
    [InlineData("n LIKE '7'", "1")]
    [InlineData("'a😀b' LIKE 'a_b'", "1")]
    [InlineData("'aaaaaaaaaaaaaaaaaaaaaaaaaaaaab' LIKE '%a%a%a%a%a%a%a%a%a%a%a%c'", "0")]
    public void Patterns(string expression, string truth) => Expect(expression, truth);

    [Theory]
    [InlineData("on_day = '2024-02-01' AND on_day < '2024-02-01 00:00:01'", "1")]
    [InlineData("at > on_day AND at >= '2024-02-01T10:00:00.5'", "1")]
    [InlineData("at BETWEEN '2024-02-01' AND '2024-02-02'", "1")]
    [InlineData("on_day >= 20240201", "1")]
    [InlineData("t < '-99:00:00' AND t > '-101:00:00'", "1")]
    public void Moments(string expression, string truth) => Expect(expression, truth);

    [Theory]
    [InlineData("s = 7")]
    [InlineData("s + 1 = 2")]
    [InlineData("s")]
    [InlineData("b = 'x'")]
    [InlineData("on_day = 'yesterday'")]
    [InlineData("on_day = t")]
    [InlineData("on_day + 1 = 2")]
    [InlineData("on_day LIKE '2024%'")]
    public void What_makes_no_sense_is_no_answer(string expression) =>
        Assert.Throws<FormatException>(() => Evaluate(expression));

    [Theory]
    [InlineData("")]
    [InlineData("n =")]
    [InlineData("n = 1 1")]
    [InlineData("(n = 1")]
    [InlineData("n IN ()")]
    [InlineData("n IS 1")]
    [InlineData("AND")]
    [InlineData("n BETWEEN 1")]
    [InlineData("t.n = 1")]
    [InlineData("n LIKE 'x' ESCAPE ''")]
    [InlineData("length(s) = 1")]
    [InlineData("CASE WHEN n THEN 1 END")]
    public void What_is_no_expression_is_refused(string expression) =>
        Assert.Throws<DdlException>(() => SqlExpression.Parse(expression));

    [Fact]
    public void Columns_are_named_once_with_their_place() => Assert.Equal(
        [new ExpressionColumn("s", 1), new ExpressionColumn("n", 12)],
        SqlExpression.Parse("S = 'n' OR N = 1 OR n = 2").Columns.AsEnumerable());

    /// <summary>What is unknown is neither true nor not true.</summary>
    private static void Expect(string expression, string truth) => Assert.Equal(
        truth, (Evaluate(expression), Evaluate($"NOT ({expression})")) switch
        {
            (true, false) => "1",
            (false, true) => "0",
            (false, false) => "?",
            _ => "both",
        });

    private static bool Evaluate(string text)
    {
        var expression = SqlExpression.Parse(text);
        return expression.IsTrue([.. expression.Columns.Select(
            column => SqlValue.Of(Schema.Column(column.Name)!.Type, Row[column.Name]))]);
    }
}
