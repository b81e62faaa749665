using System.Buffers;
using System.Globalization;

namespace ActorOrchestrator.MySql.Schemas.Values;

/// <summary>Makes values FLOAT or DOUBLE: binary numbers, with as many digits as tell them apart.</summary>
internal static class RealFit
{
    /// <summary>As many digits are exact in each DOUBLE; longer numbers have an exponent.</summary>
    private const int MostPlainDigits = 15;

    /// <summary>As long is a number without exponent at most.</summary>
    private const int MostPlainCharacters = 24;

    private static readonly SearchValues<char> Signs = SearchValues.Create("0123456789.+-eE");

    /// <returns>Null for what does not fit.</returns>
    public static string? Fit(string json, ColumnType type)
    {
        if (Read(json) is not { } number || (type.IsUnsigned && number < 0))
        {
            return null;
        }

        if (type.Decimals >= 0)
        {
            number = Rounded(number, type.Decimals);
            return Math.Abs(number) < Math.Pow(10, type.Length - type.Decimals)
                ? Same(json, (number is 0 ? 0 : number).ToString($"F{type.Decimals}", CultureInfo.InvariantCulture))
                : null;
        }

        bool isFloat = type.Name is "FLOAT";
        return !double.IsFinite(isFloat ? (float)number : number) ? null
            : Same(json, isFloat ? Write((float)number) : Write(number));
    }

    /// <summary>A number as MySQL shows it: with an exponent if it is long.</summary>
    public static string Write(double number) => Write(number.ToString(CultureInfo.InvariantCulture));

    /// <summary>The same for the fewest digits that are this FLOAT.</summary>
    public static string Write(float number) => Write(number.ToString(CultureInfo.InvariantCulture));

    /// <summary>The number of a text or a JSON number; null for what is none, or has no end.</summary>
    public static double? Read(string json) =>
        ValueFit.Text(json) is { } text && !text.AsSpan().Trim(' ').ContainsAnyExcept(Signs)
        && double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out double number)
        && double.IsFinite(number)
            ? number
            : null;

    private static string Same(string json, string value) =>
        value.Equals(json, StringComparison.Ordinal) ? json : value;

    /// <summary>The part behind the point is rounded by itself, a half to the even digit, as MySQL does it.</summary>
    private static double Rounded(double number, int decimals)
    {
        (double whole, double unit) = (Math.Floor(number), Math.Pow(10, decimals));
        return whole + Math.Round((number - whole) * unit, MidpointRounding.ToEven) / unit;
    }

    /// <summary>.NET and MySQL have the same digits, but write an exponent at different sizes.</summary>
    private static string Write(string text)
    {
        int exponentAt = text.IndexOf('E', StringComparison.Ordinal);
        if (exponentAt < 0 && text.Length <= MostPlainDigits)
        {
            return text is "-0" ? "0" : text;
        }

        string sign = text[0] is '-' ? "-" : "";
        string number = text[sign.Length..(exponentAt < 0 ? text.Length : exponentAt)];
        string whole = number.Split('.')[0];
        int point = whole.Length
            + (exponentAt < 0 ? 0 : int.Parse(text.AsSpan(exponentAt + 1), CultureInfo.InvariantCulture));
        string digits = number.Replace(".", "", StringComparison.Ordinal);
        int zeros = digits.Length - digits.TrimStart('0').Length;
        (digits, point) = (digits.Trim('0'), point - zeros);
        bool isPlain = point > -MostPlainDigits && (point <= MostPlainDigits || digits.Length > point)
            && sign.Length + "0.".Length - point + digits.Length <= MostPlainCharacters;
        return sign + (isPlain, point) switch
        {
            (false, _) => string.Create(
                CultureInfo.InvariantCulture,
                $"{digits[0]}{(digits.Length > 1 ? "." : "")}{digits[1..]}e{point - 1}"),
            (_, <= 0) => $"0.{new string('0', -point)}{digits}",
            _ when digits.Length <= point => digits.PadRight(point, '0'),
            _ => $"{digits[..point]}.{digits[point..]}",
        };
    }
}
