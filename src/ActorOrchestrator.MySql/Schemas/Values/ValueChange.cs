using System.Globalization;

namespace ActorOrchestrator.MySql.Schemas.Values;

/// <summary>What a value of one type is to another one, before it is fitted: MySQL converts a DOUBLE otherwise than a
/// text with the same digits.</summary>
internal static class ValueChange
{
    /// <returns>Null for what MySQL refuses, too, and for a TIME that becomes a date: that would be the day of the
    /// statement at the server.</returns>
    public static string? Between(ColumnType before, ColumnType after, string json) => before switch
    {
        { Name: not "ENUM", IsNumber: false } when after.Name is "ENUM" && IsBlank(json)
            && after.Elements.IndexOf("") < 0 => null,
        { Elements.IsEmpty: false } => after.IsNumber || after.Name is "YEAR"
            ? ListFit.NumberOf(before, JsonText.Read(json)).ToString(CultureInfo.InvariantCulture)
            : json,
        { Name: "FLOAT" or "DOUBLE" } => Filled(before, after, Real(before, after, json)),
        { IsZerofill: true } => Filled(before, after, json),
        { Name: "TIME" } when after.Name is "DATE" or "DATETIME" or "TIMESTAMP" => null,
        { IsTime: true } or { Name: "DATE" } when after.IsNumber => Digits(before, after, json),
        _ => json,
    };

    private static bool IsBlank(string json) => string.IsNullOrWhiteSpace(JsonText.Read(json));

    /// <summary>Binary numbers are rounded to the even one of two that are as near; a FLOAT shows six digits, and has
    /// more.</summary>
    private static string Real(ColumnType before, ColumnType after, string json)
    {
        if (RealFit.Read(json) is not { } number)
        {
            return json;
        }

        bool isFloat = before.Name is "FLOAT";
        double exact = isFloat ? (float)number : number;
        return after switch
        {
            { IsInteger: true } or { Name: "BIT" or "YEAR" } =>
                Math.Round(exact, MidpointRounding.ToEven).ToString("F0", CultureInfo.InvariantCulture),
            { IsNumber: true } => isFloat && after.Name is not "FLOAT" ? RealFit.Write(exact) : json,
            _ when isFloat && before.Decimals < 0 => RealFit.Write(double.Parse(
                exact.ToString("E5", CultureInfo.InvariantCulture), CultureInfo.InvariantCulture)),
            _ => json,
        };
    }

    /// <summary>With the zeros of ZEROFILL, if the value becomes a text.</summary>
    private static string Filled(ColumnType before, ColumnType after, string json)
    {
        int point = before.Name is "DECIMAL" && before.Decimals > 0 ? 1 : 0;
        return before.IsZerofill && (after.IsText || after.Name.EndsWith("BINARY", StringComparison.Ordinal)
            || after.Name.EndsWith("BLOB", StringComparison.Ordinal))
                ? JsonText.Of(json.PadLeft((int)before.Length + point, '0'))
                : json;
    }

    /// <summary>2024-01-02 is 20240102, and 10:11:12.5 is 101112.5, or 101113 without a fraction.</summary>
    private static string? Digits(ColumnType before, ColumnType after, string json)
    {
        bool isWhole = after.IsInteger || after.Name is "BIT";
        if (ValueFit.Fit(isWhole ? before with { Decimals = 0 } : before, json) is not { } fitted)
        {
            return null;
        }

        string text = JsonText.Read(fitted);
        string digits = string.Concat(text.Where(letter => letter is '.' || char.IsAsciiDigit(letter)));
        return SqlNumber.TryParse($"{(text[0] is '-' ? "-" : "")}{digits}", out SqlNumber number) ? $"{number}" : null;
    }
}
