using System.Text;
using System.Text.Json;
using System.Text.Unicode;

namespace ActorOrchestrator.MySql.Schemas.Values;

/// <summary>Makes values those of a column, as a database in strict mode does: 5 is '5' in a VARCHAR, '12' is 12 in
/// an INT.</summary>
/// <remarks>Equal values have one form in a column: 100 and 100.0 in a DOUBLE, a BINARY(4) with and without the zeros
/// at its end. New rows, rows that are there, and keys that look for rows all go this way, so they find each other.
/// </remarks>
internal static class ValueFit
{
    /// <summary>A value in a column of a type.</summary>
    /// <param name="type">What the column can hold.</param>
    /// <param name="json">As logs and the downstream have it.</param>
    /// <returns>The same text if it is right as it is; null if it does not fit.</returns>
    public static string? Fit(ColumnType type, string json) => type.Name switch
    {
        _ when json is JsonText.Null => json,
        "TINYINT" => NumberFit.Whole(json, 8, type.IsUnsigned),
        "SMALLINT" => NumberFit.Whole(json, 16, type.IsUnsigned),
        "MEDIUMINT" => NumberFit.Whole(json, 24, type.IsUnsigned),
        "INT" => NumberFit.Whole(json, 32, type.IsUnsigned),
        "BIGINT" => NumberFit.Whole(json, 64, type.IsUnsigned),
        "BIT" => NumberFit.Bits(json, (int)type.Length),
        "DECIMAL" => NumberFit.Exact(json, type),
        "FLOAT" or "DOUBLE" => RealFit.Fit(json, type),
        "YEAR" => NumberFit.Year(json),
        "DATE" or "DATETIME" or "TIMESTAMP" => MomentFit.Moment(json, type),
        "TIME" => MomentFit.Time(json, type.Decimals),
        "ENUM" => ListFit.Element(json, type),
        "SET" => ListFit.Elements(json, type),
        "CHAR" or "VARCHAR" => TextFit.Characters(json, type),
        "JSON" => TextFit.Document(json),
        _ => type.IsText ? TextFit.Long(json, type) : BytesFit.Fit(json, type),
    };

    /// <summary>A value of a column whose type changes.</summary>
    /// <returns>Null if it does not fit.</returns>
    public static string? Convert(ColumnType from, ColumnType to, string json) =>
        json is JsonText.Null ? json
        : ValueChange.Between(from, to, json) is { } value ? Fit(to, value)
        : null;

    /// <summary>A value as text; null for bytes that are none.</summary>
    public static string? Text(string json)
    {
        if (!IsBytes(json))
        {
            return json switch
            {
                ['"', ..] => JsonText.Read(json),
                ['{', ..] when EncodedText.Read(json) is { } encoded => encoded.Text,
                ['{', ..] when TypedDocument.Read(json) is { } document => document.Text,
                _ => json,
            };
        }

        byte[]? bytes = Bytes(json);
        return bytes is not null && Utf8.IsValid(bytes) ? Encoding.UTF8.GetString(bytes) : null;
    }

    /// <summary>A value as bytes; null for what is no Base64.</summary>
    public static byte[]? Bytes(string json)
    {
        if (!IsBytes(json))
        {
            return Text(json) is { } text ? Encoding.UTF8.GetBytes(text) : null;
        }

        using var value = JsonDocument.Parse(json);
        return value.RootElement.GetProperty("$b64").TryGetBytesFromBase64(out byte[]? bytes) ? bytes : null;
    }

    /// <summary>Whether a value came as Base64.</summary>
    public static bool IsBytes(string json) => json.StartsWith("{\"$b64\"", StringComparison.Ordinal);
}
