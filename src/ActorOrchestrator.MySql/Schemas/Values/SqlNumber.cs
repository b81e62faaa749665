using System.Globalization;
using System.Numerics;

namespace ActorOrchestrator.MySql.Schemas.Values;

/// <summary>A number with all its digits, as in SQL's DECIMAL: none passes through a binary one.</summary>
/// <param name="Digits">The number without its point.</param>
/// <param name="Decimals">How many of the digits are behind the point; never below 0.</param>
internal readonly record struct SqlNumber(BigInteger Digits, int Decimals)
{
    /// <summary>As the length of a text: the widest DOUBLE has some 300 digits, and no other type has more.</summary>
    private const int MostCharacters = 400;

    private const NumberStyles Whole = NumberStyles.AllowLeadingSign;

    /// <summary>Reads <c>-12</c>, <c>1.50</c> and <c>2e3</c>, with blanks around them.</summary>
    /// <returns>False for anything else, and for what no type could hold.</returns>
    public static bool TryParse(ReadOnlySpan<char> text, out SqlNumber number)
    {
        number = default;
        text = text.Trim(' ');
        int exponentAt = text.IndexOfAny('e', 'E');
        int exponent = 0;
        if (text.Length > MostCharacters || (exponentAt >= 0
            && !int.TryParse(text[(exponentAt + 1)..], Whole, CultureInfo.InvariantCulture, out exponent)))
        {
            return false;
        }

        ReadOnlySpan<char> plain = exponentAt >= 0 ? text[..exponentAt] : text;
        int point = plain.IndexOf('.');
        int decimals = point < 0 ? 0 : plain.Length - point - 1;
        if (Math.Abs((long)exponent) > MostCharacters
            || !BigInteger.TryParse(
                point < 0 ? plain : $"{plain[..point]}{plain[(point + 1)..]}", Whole, CultureInfo.InvariantCulture,
                out BigInteger digits))
        {
            return false;
        }

        decimals -= exponent;
        number = decimals < 0 ? new SqlNumber(digits * Power(-decimals), 0) : new SqlNumber(digits, decimals);
        return true;
    }

    public static int Compare(SqlNumber left, SqlNumber right)
    {
        int decimals = Math.Max(left.Decimals, right.Decimals);
        return left.Round(decimals).Digits.CompareTo(right.Round(decimals).Digits);
    }

    /// <summary>With exactly so many decimals; a half goes away from zero, as SQL has it.</summary>
    public SqlNumber Round(int decimals)
    {
        if (decimals >= Decimals)
        {
            return new SqlNumber(Digits * Power(decimals - Decimals), decimals);
        }

        BigInteger unit = Power(Decimals - decimals);
        var whole = BigInteger.DivRem(Digits, unit, out BigInteger rest);
        bool isUp = BigInteger.Abs(rest) * 2 >= unit;
        return new SqlNumber(isUp ? whole + Digits.Sign : whole, decimals);
    }

    /// <summary>Without zeros at the end that say nothing.</summary>
    public SqlNumber Trim()
    {
        (BigInteger digits, int decimals) = (Digits, Decimals);
        while (decimals > 0 && (digits % 10).IsZero)
        {
            digits /= 10;
            decimals--;
        }

        return new SqlNumber(digits, decimals);
    }

    /// <summary>As JSON and SQL have it, with all decimals and without an exponent.</summary>
    public override string ToString()
    {
        string digits = BigInteger.Abs(Digits).ToString(CultureInfo.InvariantCulture).PadLeft(Decimals + 1, '0');
        string sign = Digits.Sign < 0 ? "-" : "";
        return Decimals is 0 ? $"{sign}{digits}" : $"{sign}{digits[..^Decimals]}.{digits[^Decimals..]}";
    }

    private static BigInteger Power(int exponent) => BigInteger.Pow(10, exponent);
}
