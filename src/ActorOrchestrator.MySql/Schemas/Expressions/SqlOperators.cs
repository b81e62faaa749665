using System.Numerics;
using ActorOrchestrator.MySql.Schemas.Values;

namespace ActorOrchestrator.MySql.Schemas.Expressions;

/// <summary>What operators do with values. NULL makes the result unknown; what makes no sense is a
/// <see cref="FormatException"/>, since a guess could leave out the wrong rows.</summary>
internal static class SqlOperators
{
    // As many more digits as MySQL has behind a division.
    private const int DivisionDecimals = 4;

    /// <summary>Null if one of them is NULL.</summary>
    /// <param name="needsOrder">If not, any result other than 0 only means that they differ.</param>
    public static int? Compare(SqlValue left, SqlValue right, bool needsOrder) => (left, right) switch
    {
        (SqlValue.Null, _) or (_, SqlValue.Null) => null,
        (SqlValue.Text one, SqlValue.Text other) =>
            TextCollation.Between(one.Collation, other.Collation).Compare(one.Value, other.Value, needsOrder),
        (SqlValue.Moment moment, _) => SqlNumber.Compare(moment.Order, MomentOf(moment, right)),
        (_, SqlValue.Moment moment) => SqlNumber.Compare(MomentOf(moment, left), moment.Order),
        _ => SqlNumber.Compare(NumberOf(left), NumberOf(right)),
    };

    /// <summary>Whether a value counts as true; null for NULL.</summary>
    public static bool? Truth(SqlValue value) => value is SqlValue.Null ? null : !NumberOf(value).Digits.IsZero;

    /// <summary>NULL AND FALSE is false: the unknown half does not matter.</summary>
    public static bool? And(bool? left, bool? right) =>
        left is false || right is false ? false : left is null || right is null ? null : true;

    public static bool? Not(bool? value) => !value;

    public static bool? Or(bool? left, bool? right) => !And(!left, !right);

    /// <summary>One of <c>+ - * / % DIV MOD</c>. Nothing can be divided by zero: that is NULL.</summary>
    public static SqlValue Calculate(string sign, SqlValue left, SqlValue right)
    {
        if (left is SqlValue.Null || right is SqlValue.Null)
        {
            return SqlValue.Nothing;
        }

        (SqlNumber one, SqlNumber other) = (NumberOf(left), NumberOf(right));
        int decimals = Math.Max(one.Decimals, other.Decimals);
        (BigInteger a, BigInteger b) = (one.Round(decimals).Digits, other.Round(decimals).Digits);
        return sign switch
        {
            "+" => new SqlValue.Number(new SqlNumber(a + b, decimals)),
            "-" => new SqlValue.Number(new SqlNumber(a - b, decimals)),
            "*" => new SqlValue.Number(new SqlNumber(one.Digits * other.Digits, one.Decimals + other.Decimals)),
            _ when b.IsZero => SqlValue.Nothing,
            "/" => new SqlValue.Number(Quotient(a, b, one.Decimals + DivisionDecimals)),
            "DIV" => new SqlValue.Number(new SqlNumber(a / b, 0)),
            _ => new SqlValue.Number(new SqlNumber(a % b, decimals)),
        };
    }

    /// <summary>Whether a text is like a pattern, in which <c>%</c> stands for any text and <c>_</c> for a character.
    /// </summary>
    public static bool? Like(SqlValue value, SqlValue pattern, char escape)
    {
        if (value is SqlValue.Null || pattern is SqlValue.Null)
        {
            return null;
        }

        // Characters that only the collation can tell apart are tried both as equal and as different.
        var collation =
            TextCollation.Between((value as SqlValue.Text)?.Collation, (pattern as SqlValue.Text)?.Collation);
        (string text, string like) = (TextOf(value), TextOf(pattern));
        if (Matches(text, like, escape, (one, other) => collation.AreAlike(one, other) is true))
        {
            return true;
        }

        bool mayMatch = Matches(text, like, escape, (one, other) => collation.AreAlike(one, other) is not false);
        return mayMatch ? throw collation.Undecided() : false;
    }

    private static bool Matches(string text, string like, char escape, Func<char, char, bool> areAlike)
    {
        (int at, int next, int anyAt, int anyNext) = (0, 0, -1, 0);
        while (at < text.Length)
        {
            bool isEscaped = next + 1 < like.Length && like[next] == escape;
            int letter = isEscaped ? next + 1 : next;
            if (letter < like.Length && !isEscaped && like[letter] is '%')
            {
                (anyNext, anyAt) = (++next, at);
            }
            else if (letter < like.Length && ((!isEscaped && like[letter] is '_') || areAlike(like[letter], text[at])))
            {
                // A character may be two halves.
                at += !isEscaped && like[letter] is '_' && char.IsSurrogatePair(text, at) ? 2 : 1;
                next = letter + 1;
            }
            else if (anyAt >= 0)
            {
                // The last % takes one letter more: what was before it fits in any case.
                (at, next) = (++anyAt, anyNext);
            }
            else
            {
                return false;
            }
        }

        return like.AsSpan(next).TrimStart('%').IsEmpty;
    }

    private static SqlNumber Quotient(BigInteger a, BigInteger b, int decimals)
    {
        BigInteger digits = a * BigInteger.Pow(10, decimals + 1) / b;
        return new SqlNumber(digits, decimals + 1).Round(decimals);
    }

    private static SqlNumber MomentOf(SqlValue.Moment moment, SqlValue other) => other switch
    {
        SqlValue.Moment same when same.Type.Equals(moment.Type) => same.Order,
        SqlValue.Text or SqlValue.Number
            when SqlValue.Moment.Read(moment.Type, JsonText.Of(TextOf(other))) is { } read => read.Order,
        _ => throw new FormatException("a date or time is compared with a value of another type"),
    };

    private static SqlNumber NumberOf(SqlValue value) => value switch
    {
        SqlValue.Number number => number.Value,
        SqlValue.Text text when SqlNumber.TryParse(text.Value, out SqlNumber number) => number,
        _ => throw new FormatException("a number is needed, but the value has another type"),
    };

    private static string TextOf(SqlValue value) => value switch
    {
        SqlValue.Text text => text.Value,
        SqlValue.Number number => $"{number.Value}",
        _ => throw new FormatException("a string is needed, but the value has another type"),
    };
}
