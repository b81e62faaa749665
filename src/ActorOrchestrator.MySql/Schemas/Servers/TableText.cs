using System.Globalization;

namespace ActorOrchestrator.MySql.Schemas.Servers;

/// <summary>Tables and their parts as a server needs them, with all details. The normal form is for comparing.
/// </summary>
internal static class TableText
{
    /// <summary>A CREATE TABLE statement that reads as the same schema.</summary>
    /// <param name="name">As SQL.</param>
    /// <param name="schema">What it has.</param>
    public static string Create(string name, TableSchema schema)
    {
        IEnumerable<string> parts =
        [
            .. schema.Columns.Select(column => Of(column, schema.Charset)),

            // Without a primary key, the first suitable unique index clusters the table.
            .. schema.Indexes.OrderBy(index => index.Order).Select(index => Of(index, schema)),
            .. schema.ForeignKeys.Select(key => $"{key}"),
        ];
        return Words(
        [
            $"CREATE TABLE {name} ({string.Join(", ", parts)}) ENGINE=InnoDB DEFAULT {Of(schema.Charset)}",
            .. schema.Details.Options, schema.Details.Partitions,
        ]);
    }

    public static string Of(Charset charset) => Words(
        charset.Name is "" ? null : $"CHARACTER SET {Plain(charset.Name)}",
        (charset.Exact ?? charset.Collation) is not "" and var collation ? $"COLLATE {Plain(collation)}" : null);

    /// <param name="column">Of a table.</param>
    /// <param name="table">The charset that is not repeated.</param>
    public static string Of(ColumnSchema column, Charset table)
    {
        (ColumnType type, ColumnDetails details) = (column.Type, column.Details);
        return Words(
            Quoted.Write(column.Spelled),
            type.Width is 0 ? $"{type}" : string.Create(
                CultureInfo.InvariantCulture, $"{type.Name}({type.Width}){(type.IsUnsigned ? " UNSIGNED" : "")}"),
            type.Charset.IsNone || type.Charset.Word.Is(table.Word) ? null : Of(type.Charset),
            column.Generated is null ? null : $"AS {details.Generated} {(column.IsStored ? "STORED" : "VIRTUAL")}",

            // Without explicit_defaults_for_timestamp, a TIMESTAMP that says nothing is NOT NULL.
            !column.IsNullable ? "NOT NULL" : type.Name is "TIMESTAMP" && column.Generated is null ? "NULL" : null,
            details.Srid is { } srid ? string.Create(CultureInfo.InvariantCulture, $"SRID {srid}") : null,
            column.Default is { } value ? $"DEFAULT {Of(value, type)}" : null,
            column.IsUpdateTime ? $"ON UPDATE {DefaultValue.Now}{type.Fraction}" : null,
            column.IsAutoIncrement ? "AUTO_INCREMENT" : null,
            details.IsInvisible ? "INVISIBLE" : null,
            Comment(details.Comment));
    }

    /// <summary>MySQL wants parentheses around expressions, and MariaDB shows them without.</summary>
    public static string Of(DefaultValue value, ColumnType type)
    {
        string text = value.Written ?? value.ToSql(type);
        return value switch
        {
            { IsExpression: true, Text: DefaultValue.Now } when text is not ['(', ..] =>
                type.Name is "DATETIME" or "TIMESTAMP" ? value.ToSql(type) : $"({DefaultValue.Now})",
            { IsExpression: true } when text.StartsWith("NEXT ", StringComparison.OrdinalIgnoreCase) => $"{value}",
            { IsExpression: true } when text is not ['(', ..] => $"({text})",
            _ => text,
        };
    }

    public static string Of(IndexSchema index, TableSchema table)
    {
        IEnumerable<string> parts = index.Columns.Select(part => Words(
            part.Written ?? $"{part with { Name = table.Column(part.Name)?.Spelled ?? part.Name }}",
            part.IsDescending ? "DESC" : null));
        return Words(
            index.IsPrimary ? "PRIMARY" : index.IsUnique ? "UNIQUE" : index.Kind,
            index.IsPrimary ? "KEY" : $"KEY {Name(index)}",
            $"({string.Join(',', parts)})",
            index.Details.Method is { } method ? $"USING {method}" : null,
            index.Details.Parser is { } parser ? $"WITH PARSER {Quoted.Write(parser)}" : null,
            Comment(index.Details.Comment),
            index.Details.Hidden);
    }

    public static string Name(IndexSchema index) => Quoted.Write(index.Name.As(index.Details.Spelled));

    private static string? Comment(string? text) => text is null or "" ? null : $"COMMENT {Quoted.Text(text)}";

    private static string Plain(string name) =>
        name.All(letter => char.IsAsciiLetterOrDigit(letter) || letter is '_') ? name : Quoted.Write(name);

    private static string Words(params IEnumerable<string?> words) =>
        string.Join(' ', words.Where(word => !string.IsNullOrEmpty(word)));
}
