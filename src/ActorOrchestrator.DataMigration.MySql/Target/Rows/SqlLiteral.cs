using System.Globalization;
using System.Text;

namespace ActorOrchestrator.DataMigration.MySql.Target.Rows;

/// <summary>Writes values, which travel as JSON text, as SQL for a utf8mb4 session with backslash escapes.</summary>
/// <remarks>Even in strict mode a server rounds numbers and fractions of seconds without a warning, so those are
/// checked here.</remarks>
internal static class SqlLiteral
{
    /// <summary>Longer values go as Base64, which takes two thirds of the room of hexadecimal digits.</summary>
    private const int HexBytesMost = 4096;

    /// <returns>False if the column cannot hold the value exactly.</returns>
    public static bool TryAppend(StringBuilder sql, TargetColumn column, string json)
    {
        if (json is JsonText.Null)
        {
            sql.Append("NULL");
            return true;
        }

        ReadOnlySpan<char> bare = json is ['"', .., '"'] ? json.AsSpan(1, json.Length - 2) : json;
        return column.Form switch
        {
            { Family: ColumnFamily.Integer or ColumnFamily.Bit or ColumnFamily.Year } => TryNumber(sql, bare, 0),
            { Family: ColumnFamily.Decimal } => TryNumber(sql, bare, column.Form.Size),
            { IsReal: true } => TryReal(sql, column.Form, bare),
            { IsTemporal: true } => Decimals(bare) <= Math.Max(0, column.Form.Size) && TryText(sql, json, bare),
            { IsText: true } when EncodedText.Read(json) is { } encoded =>
                Append(sql, encoded.ToSql(column.Collation)),
            { IsText: true } => TryText(sql, json, bare),
            { Family: ColumnFamily.Json } => Append(sql, JsonLiteral.Of(json, column.KeepsDecimals)),
            { Family: ColumnFamily.Address } when !ValueFit.IsBytes(json) => TryText(sql, json, bare),
            { Family: ColumnFamily.Bytes } when !ValueFit.IsBytes(json) => TryText(sql.Append("_binary"), json, bare),
            _ => TryBytes(sql, column.Form, json),
        };
    }

    private static bool Append(StringBuilder sql, string? literal)
    {
        sql.Append(literal);
        return literal is not null;
    }

    private static int Decimals(ReadOnlySpan<char> number) =>
        number.IndexOf('.') is >= 0 and var point ? number[(point + 1)..].TrimEnd('0').Length : 0;

    private static bool IsDigits(ReadOnlySpan<char> text) => !text.IsEmpty && !text.ContainsAnyExceptInRange('0', '9');

    private static bool TryNumber(StringBuilder sql, ReadOnlySpan<char> number, int decimals)
    {
        ReadOnlySpan<char> digits = number is ['-', .. var rest] ? rest : number;
        bool fits = IsDigits(digits) || (digits.IndexOf('.') is >= 0 and var point && IsDigits(digits[..point])
            && IsDigits(digits[(point + 1)..]) && Decimals(digits) <= decimals);
        sql.Append(fits ? number : []);
        return fits;
    }

    private static bool TryReal(StringBuilder sql, ColumnForm column, ReadOnlySpan<char> text)
    {
        CultureInfo culture = CultureInfo.InvariantCulture;
        if (!double.TryParse(text, NumberStyles.Float, culture, out double number) || !double.IsFinite(number)
            || (column.Size >= 0 && (Decimals(text) > column.Size || text.ContainsAny('e', 'E'))))
        {
            return false;
        }

        if (column.Size >= 0)
        {
            return TryNumber(sql, text, column.Size);
        }

        if (column.Family is ColumnFamily.Float)
        {
            // Servers compare a FLOAT as the DOUBLE that it widens to: 1.1 finds no row.
            float single = float.Parse(text, NumberStyles.Float, culture);
            if (single != number && double.Parse(single.ToString(culture), culture) != number)
            {
                return false;
            }

            number = single;
        }

        string digits = number.ToString(culture);
        sql.Append(digits).Append(digits.Contains('E', StringComparison.Ordinal) ? "" : "E0");
        return true;
    }

    private static bool TryText(StringBuilder sql, string json, ReadOnlySpan<char> bare)
    {
        if (!bare.ContainsAny('\\', '\'', '"'))
        {
            sql.Append('\'').Append(bare).Append('\'');
            return true;
        }

        return Append(sql, ValueFit.Text(json) is { } text ? Quoted.Text(text) : null);
    }

    private static bool TryBytes(StringBuilder sql, ColumnForm column, string json)
    {
        if (ValueFit.Bytes(json) is not { } bytes)
        {
            return false;
        }

        if (column.Family is ColumnFamily.PaddedBytes && bytes.Length < column.Size)
        {
            Array.Resize(ref bytes, column.Size);
        }

        _ = bytes.Length <= HexBytesMost
            ? sql.Append("x'").Append(Convert.ToHexString(bytes)).Append('\'')
            : sql.Append("FROM_BASE64('").Append(Convert.ToBase64String(bytes)).Append("')");
        return true;
    }
}
