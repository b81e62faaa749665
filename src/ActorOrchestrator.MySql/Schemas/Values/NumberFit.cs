using System.Globalization;
using System.Numerics;

namespace ActorOrchestrator.MySql.Schemas.Values;

/// <summary>Makes values numbers of a certain size. Null is what does not fit.</summary>
internal static class NumberFit
{
    public static string? Whole(string json, int bits, bool isUnsigned)
    {
        Int128 end = Int128.One << (isUnsigned ? bits : bits - 1);
        Int128 least = isUnsigned ? 0 : -end;
        if (long.TryParse(json, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out long usual)
            && (usual is not 0 || json is "0"))
        {
            return usual >= least && usual < end ? json : null;
        }

        return Read(json)?.Round(0).Digits is { } whole && whole >= least && whole < end
            ? whole.ToString(CultureInfo.InvariantCulture)
            : null;
    }

    /// <summary>BIT: a number, or its bytes, the highest first.</summary>
    public static string? Bits(string json, int bits)
    {
        if (!ValueFit.IsBytes(json))
        {
            return Whole(json, bits, isUnsigned: true);
        }

        return ValueFit.Bytes(json) is { } bytes
            && new BigInteger(bytes, isUnsigned: true, isBigEndian: true) is var number && number.GetBitLength() <= bits
                ? number.ToString(CultureInfo.InvariantCulture)
                : null;
    }

    /// <summary>DECIMAL has exactly its decimals.</summary>
    public static string? Exact(string json, ColumnType type)
    {
        if (IsExact(json, type))
        {
            return json;
        }

        return Read(json) is { } number && !(type.IsUnsigned && number.Digits.Sign < 0)
            && number.Round(type.Decimals) is var rounded
            && BigInteger.Abs(rounded.Digits) < BigInteger.Pow(10, (int)type.Length)
                ? $"{rounded}"
                : null;
    }

    /// <summary>Years are texts of four digits, as their defaults are. Two digits are of 1970 to 2069; 0 is no year,
    /// but '0' is 2000.</summary>
    public static string? Year(string json)
    {
        if (Read(json)?.Round(0).Digits is not { } digits || digits.Sign < 0 || digits > 2155)
        {
            return null;
        }

        int year = (int)digits switch
        {
            0 when json[0] is not '"' || json.Length > "'000'".Length => 0,
            < 70 and var two => 2000 + two,
            < 100 and var two => 1900 + two,
            var four => four,
        };
        return year is 0 or > 1900 ? JsonText.Of(year.ToString("D4", CultureInfo.InvariantCulture)) : null;
    }

    private static SqlNumber? Read(string json) =>
        ValueFit.Text(json) is { } text && SqlNumber.TryParse(text, out SqlNumber number) ? number : null;

    /// <summary>Whether a number has its decimals, and not too many digits before them. Almost all have.</summary>
    private static bool IsExact(string json, ColumnType type)
    {
        int point = json.IndexOf('.', StringComparison.Ordinal);
        int whole = point < 0 ? json.Length : point;
        return json[0] is >= '0' and <= '9' && whole <= type.Length - type.Decimals
            && type.Decimals == (point < 0 ? 0 : json.Length - point - 1) && !json.AsSpan().ContainsAny('e', 'E');
    }
}
