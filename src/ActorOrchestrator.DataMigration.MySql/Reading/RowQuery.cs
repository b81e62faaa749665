using System.Globalization;
using System.Text;
using System.Text.Unicode;
using System.Web;
using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.Workers.Downstream;
using ActorOrchestrator.MySql.Tables;

namespace ActorOrchestrator.DataMigration.MySql.Reading;

/// <summary>Selects the rows of a table page by page: behind a key, or by count where no key serves.</summary>
internal sealed class RowQuery(TableName table, TableSchema schema, bool isMariaDb)
{
    /// <summary>Begins each key, so that none is empty or looks like an option.</summary>
    private const string Prefix = "key:";

    private readonly TableKey _key = KeyOf(schema, isMariaDb);

    /// <exception cref="RunnerException">AO-WRK-4261: it is not a key of this table.</exception>
    public string Sql(string after, int limit)
    {
        IEnumerable<string> values = schema.Columns.Select(ValueSql).Concat(_key.Columns.Select(one => one.Select));
        string select = $"SELECT {string.Join(',', values)} FROM {table}";
        if (_key.Columns.IsEmpty)
        {
            return $"{select} LIMIT {limit} OFFSET {CountOf(after)}";
        }

        string[] parts = after is "" ? [] : PartsOf(after, _key.Columns.Length);
        var scan = new KeyScan(_key, [.. _key.Columns.Zip(parts, Literal)]);
        return $"{select}{_key.IndexHint}{scan.Where()}{scan.OrderBy} LIMIT {limit}";
    }

    /// <param name="values">One row of the answer.</param>
    /// <param name="after">The key of the row before.</param>
    public ShownRow RowOf(ReadOnlyMemory<byte>?[] values, string after)
    {
        string key = _key.Columns.IsEmpty
            ? $"{CountOf(after) + 1}"
            : string.Join(',', _key.Columns.Zip(values.Skip(schema.Columns.Length), Encode));
        return new ShownRow(Prefix + key, [.. schema.Columns.Zip(values, JsonOf)], Origin: null);
    }

    // Numbers and times come as text: .NET has no DECIMAL(65) and no zero date. A FLOAT by itself shows six digits.
    private static string ValueSql(ColumnSchema column) => column.Type switch
    {
        { Name: "FLOAT" or "DOUBLE" } => $"CAST({ColumnForm.Digits(Quoted.Write(column.Name))} AS CHAR)",
        { IsNumber: true } or { Name: "YEAR" } => $"CAST({Quoted.Write(column.Name)}+0 AS CHAR)",
        { IsTime: true } or { Name: "DATE" } => $"CAST({Quoted.Write(column.Name)} AS CHAR)",
        _ => Quoted.Write(column.Name),
    };

    /// <summary>People get the rows in ascending order, and UUID and INET in a position as text.</summary>
    private static TableKey KeyOf(TableSchema table, bool isMariaDb)
    {
        TableKey key = TableKey.Of(table).Ascending();
        IEnumerable<ScanColumn> columns = key.Columns.Select(column =>
            column.Family is ColumnFamily.Address ? new ScanColumn(column.Sql, ColumnFamily.Text, "utf8mb4") : column);
        return key.HasRanges(isMariaDb) && !key.NeedsSort ? key with { Columns = [.. columns] } : TableKey.None;
    }

    private static bool IsHex(ScanColumn column) => column.Family is ColumnFamily.Bytes or ColumnFamily.PaddedBytes;

    private static string Encode(ScanColumn column, ReadOnlyMemory<byte>? value) =>
        IsHex(column) ? Convert.ToHexString(value.GetValueOrDefault().Span) : Escape(value);

    private static string Escape(ReadOnlyMemory<byte>? part) => Utf8.IsValid(part.GetValueOrDefault().Span)
        ? Uri.EscapeDataString(TextOf(part))
        : string.Concat(part.GetValueOrDefault().ToArray().Select(one => $"%{one:X2}"));

    private static string TextOf(ReadOnlyMemory<byte>? value) =>
        Encoding.UTF8.GetString(value.GetValueOrDefault().Span);

    private static string JsonOf(ColumnSchema column, ReadOnlyMemory<byte>? value)
    {
        string json = value switch
        {
            null => JsonText.Null,
            { } bytes when column.Type.Family is ColumnFamily.Bytes or ColumnFamily.PaddedBytes or ColumnFamily.Point
                or ColumnFamily.Geometry or ColumnFamily.Other =>
                    $"{{\"$b64\":\"{Convert.ToBase64String(bytes.Span)}\"}}",
            _ => column.Type.IsNumber || column.Type.Name is "YEAR" ? TextOf(value) : JsonText.Of(TextOf(value)),
        };
        return ValueFit.Fit(column.Type, json) ?? json;
    }

    private string Literal(ScanColumn column, string part)
    {
        if (IsHex(column) && (part.Length % 2 is not 0 || !part.All(char.IsAsciiHexDigit)))
        {
            throw WrongKey();
        }

        byte[] value = IsHex(column)
            ? Convert.FromHexString(part)
            : HttpUtility.UrlDecodeToBytes(part.Replace("+", "%2B", StringComparison.Ordinal));
        return column.Literal(value) ?? throw WrongKey();
    }

    private long CountOf(string after) => after is "" ? 0
        : long.TryParse(PartsOf(after, 1)[0], NumberStyles.None, CultureInfo.InvariantCulture, out long count) ? count
        : throw WrongKey();

    private string[] PartsOf(string after, int count) =>
        after.StartsWith(Prefix, StringComparison.Ordinal) && after.AsSpan().Count(',') == count - 1
            ? after[Prefix.Length..].Split(',')
            : throw WrongKey();

    private RunnerException WrongKey() => new(
        "AO-WRK-4261", $"--after is not a key of {table}. Use the key that the previous page printed.");
}
