using System.Numerics;
using ActorOrchestrator.MySql.Schemas.Ddl;
using ActorOrchestrator.MySql.Schemas.Values;
using Node = System.Func<
    ActorOrchestrator.MySql.Schemas.Expressions.SqlValue[],
    ActorOrchestrator.MySql.Schemas.Expressions.SqlValue>;

namespace ActorOrchestrator.MySql.Schemas.Expressions;

/// <summary>Reads an expression with MySQL's precedence of operators: OR, AND, NOT, comparisons, sums, products, signs.
/// </summary>
/// <remarks>CASE, subqueries and functions but NOW() are refused: what is left out must depend only on the event.
/// <see cref="StoredExpression"/> has the exceptions.</remarks>
internal sealed class ExpressionParser(string text)
{
    /// <summary>Parentheses within each other.</summary>
    private const int MostDepth = 50;

    private readonly DdlReader _reader = new(text);
    private readonly List<ExpressionColumn> _columns = [];
    private int _depth;

    /// <summary>Whether the result is stored, and not only asked whether it is true.</summary>
    public bool IsStored { get; init; }

    /// <summary>Whether the result expects the time of the event, behind the values of the columns.</summary>
    public bool UsesTime { get; private set; }

    /// <summary>In the order in which the result expects their values.</summary>
    public ImmutableArray<ExpressionColumn> Columns => [.. _columns];

    /// <exception cref="DdlException">AO-DDL-5203 or 5204.</exception>
    public Node Read()
    {
        Node all = Any();
        return _reader.IsAtEnd ? all : throw _reader.Expected("an operator, or the end");
    }

    private static Node Truth(Func<SqlValue[], bool?> condition) => row => SqlValue.Of(condition(row));

    private Node Any()
    {
        Node left = All();
        while (_reader.TakeOneOf("OR", "||") is not null)
        {
            (Node one, Node other) = (left, All());
            left = Truth(row => SqlOperators.Or(SqlOperators.Truth(one(row)), SqlOperators.Truth(other(row))));
        }

        return left;
    }

    private Node All()
    {
        Node left = Not();
        while (_reader.TakeOneOf("AND", "&&") is not null)
        {
            (Node one, Node other) = (left, Not());
            left = Truth(row => SqlOperators.And(SqlOperators.Truth(one(row)), SqlOperators.Truth(other(row))));
        }

        return left;
    }

    private Node Not() => _reader.Take("NOT") ? Not(Deeper(Not)) : Comparison();

    private static Node Not(Node value) => Truth(row => SqlOperators.Not(SqlOperators.Truth(value(row))));

    private Node Comparison()
    {
        Node left = Sum();
        while (true)
        {
            bool isNot = _reader.Is("NOT") && (_reader.Is("IN", 1) || _reader.Is("LIKE", 1) || _reader.Is("BETWEEN", 1))
                && _reader.Take("NOT");
            string? sign = _reader.TakeOneOf(
                "=", "<=>", "<>", "!=", "<=", ">=", "<", ">", "IS", "IN", "BETWEEN", "LIKE");
            if (sign is null)
            {
                return left;
            }

            Node found = sign switch
            {
                "IS" => Is(left),
                "IN" => In(left),
                "BETWEEN" => Between(left),
                "LIKE" => Like(left),
                _ => Compare(sign, left, Sum()),
            };
            left = isNot ? Not(found) : found;
        }
    }

    private static Node Compare(string sign, Node left, Node right)
    {
        if (sign is "<=>")
        {
            // It is the one comparison that knows NULL: two of them are equal.
            return Truth(row => (left(row), right(row)) is var (one, other)
                && (one is SqlValue.Null || other is SqlValue.Null
                    ? one is SqlValue.Null && other is SqlValue.Null
                    : SqlOperators.Compare(one, other, needsOrder: false) is 0));
        }

        Func<int, bool> holds = sign switch
        {
            "=" => order => order is 0,
            "<" => order => order < 0,
            ">" => order => order > 0,
            "<=" => order => order <= 0,
            ">=" => order => order >= 0,
            _ => order => order is not 0,
        };
        bool needsOrder = sign is not ("=" or "<>" or "!=");
        return Truth(row => SqlOperators.Compare(left(row), right(row), needsOrder) is { } order ? holds(order) : null);
    }

    private Node Is(Node value)
    {
        bool isNot = _reader.Take("NOT");
        string what = _reader.TakeOneOf("NULL", "TRUE", "FALSE") ?? throw _reader.Expected("NULL, TRUE or FALSE");
        return Truth(row => isNot != what switch
        {
            "NULL" => value(row) is SqlValue.Null,
            "TRUE" => SqlOperators.Truth(value(row)) is true,
            _ => SqlOperators.Truth(value(row)) is false,
        });
    }

    private Node In(Node value)
    {
        ImmutableArray<Node> list = _reader.Enclosed(() => Deeper(Any));
        Node[] equals = [.. list.Select(one => Compare("=", value, one))];
        return Truth(row => equals.Aggregate(
            (bool?)false, (found, one) => SqlOperators.Or(found, SqlOperators.Truth(one(row)))));
    }

    private Node Between(Node value)
    {
        Node least = Compare(">=", value, Sum());
        _reader.Expect("AND");
        Node most = Compare("<=", value, Sum());
        return Truth(row => SqlOperators.And(SqlOperators.Truth(least(row)), SqlOperators.Truth(most(row))));
    }

    private Node Like(Node value)
    {
        Node pattern = Sum();
        string escape = _reader.Take("ESCAPE") ? _reader.Text() : "\\";
        char letter = escape is [var only] ? only : throw _reader.Expected("one character as ESCAPE before");
        return Truth(row => SqlOperators.Like(value(row), pattern(row), letter));
    }

    private Node Sum()
    {
        Node left = Product();
        while (_reader.TakeOneOf("+", "-") is { } sign)
        {
            left = Calculate(sign, left, Product());
        }

        return left;
    }

    private Node Product()
    {
        Node left = Signed();
        while ((IsStored ? StoredExpression.Factor(_reader) : _reader.TakeOneOf("*", "/", "%", "DIV", "MOD"))
            is { } sign)
        {
            left = Calculate(sign, left, Signed());
        }

        return left;
    }

    private static Node Calculate(string sign, Node left, Node right) =>
        row => SqlOperators.Calculate(sign, left(row), right(row));

    private Node Signed() => _reader.TakeOneOf("-", "+", "!", "BINARY") switch
    {
        "BINARY" => Binary(Deeper(Signed)),
        "-" => Calculate("-", _ => SqlValue.False, Deeper(Signed)),
        "!" => Not(Deeper(Signed)),
        "+" => Deeper(Signed),
        _ => Value(),
    };

    private static Node Binary(Node value) => row => value(row).In(TextCollation.Exact);

    private Node Value()
    {
        if (_reader.Take("("))
        {
            Node inner = Deeper(Any);
            _reader.Expect(")");
            return inner;
        }

        if (_reader.TakeOneOf("NULL", "TRUE", "FALSE") is { } word)
        {
            SqlValue constant = word is "NULL" ? SqlValue.Nothing : SqlValue.Of(word is "TRUE");
            return _ => constant;
        }

        if (IsStored && StoredExpression.EmptyDocument(_reader) is { } document)
        {
            return _ => document;
        }

        if (!IsStored && (_reader.Take("NOW", "(", ")") || _reader.Take("CURRENT_TIMESTAMP", "(", ")")
            || _reader.Take("CURRENT_TIMESTAMP")))
        {
            UsesTime = true;
            return row => row[^1];
        }

        if (Bits() is { } bits)
        {
            return _ => bits;
        }

        Token token = _reader.Next;
        switch (token.Kind)
        {
            case TokenKind.Text:
                var words = new SqlValue.Text(_reader.Text());
                return _ => words;
            case TokenKind.Number when SqlNumber.TryParse(token.Text, out SqlNumber read):
                _reader.Any();
                var number = new SqlValue.Number(read);
                return _ => number;
            case TokenKind.Word when _reader.Is("(", 1) || _reader.Is("CASE") || _reader.Is("INTERVAL"):
                throw _reader.NotSupported(token.Text);
            case TokenKind.Word when ExpressionText.IsOperator(token.Text):
                throw _reader.Expected("a column or a value");
            case TokenKind.Word or TokenKind.Name:
                _reader.Any();
                return _reader.Is(".")
                    ? throw _reader.Expected("an unqualified column name")
                    : Member(Column(token.Text.ToLowerInvariant(), token.At));
            default:
                throw _reader.Expected("a column or a value");
        }
    }

    /// <summary>Reads <c>b'101'</c> or <c>0b101</c> as a number, if one follows.</summary>
    private SqlValue.Number? Bits()
    {
        string? digits = _reader.Next switch
        {
            { Kind: TokenKind.Word, Text: ['0', 'b', _, ..] word } => word[2..],
            _ when _reader.Is("b") && _reader.Peek(1) is { Kind: TokenKind.Text, IsAttached: true } text => text.Text,
            _ => null,
        };
        if (digits is null || digits.AsSpan().ContainsAnyExcept('0', '1'))
        {
            return null;
        }

        _ = _reader.Take("b");
        _ = _reader.Any();
        return new SqlValue.Number(new SqlNumber(
            digits.Aggregate(BigInteger.Zero, (number, digit) => (number * 2) + (digit - '0')), 0));
    }

    /// <summary>Reads <c>-></c> or <c>->></c> behind a column, if one follows.</summary>
    private Node Member(Node document)
    {
        if (IsStored || _reader.TakeOneOf("->", "->>") is null)
        {
            return document;
        }

        JsonPath path = (_reader.Next.Kind is TokenKind.Text ? JsonPath.Parse(_reader.Next.Text) : null)
            ?? throw _reader.Expected("a path without wildcards, such as '$.items[0].id'");
        _ = _reader.Any();
        return row => path.Find(document(row));
    }

    private Node Column(string name, int at)
    {
        int index = _columns.FindIndex(column => column.Name.Is(name));
        if (index < 0)
        {
            index = _columns.Count;
            _columns.Add(new ExpressionColumn(name, at));
        }

        return row => row[index];
    }

    /// <summary>Who writes a thousand parentheses must not end the process.</summary>
    private T Deeper<T>(Func<T> read)
    {
        if (++_depth > MostDepth)
        {
            throw _reader.Expected($"at most {MostDepth} nested parentheses and signs");
        }

        T result = read();
        _depth--;
        return result;
    }
}
