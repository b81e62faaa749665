using System.Globalization;

namespace ActorOrchestrator.DataMigration.MySql.Target.Rows;

/// <summary>A column as the target server describes it.</summary>
/// <param name="Name">Without quotes.</param>
/// <param name="Type">As SHOW COLUMNS has it, such as <c>decimal(10,2) unsigned</c>.</param>
/// <param name="Collation">Empty for what is not text.</param>
internal sealed record TargetColumn(string Name, string Type, string Collation = "")
{
    /// <summary>Collations in which ASCII letters and digits equal only themselves and their other case.</summary>
    private static readonly ImmutableArray<string> PlainCollations =
    [
        "bin", "nopad_bin", "0900_bin", "general_ci", "general_nopad_ci", "unicode_ci", "unicode_520_ci", "swedish_ci",
        "0900_ai_ci", "0900_as_ci", "0900_as_cs", "uca1400_ai_ci", "uca1400_as_ci", "uca1400_as_cs",
    ];

    public string Sql { get; } = Quoted.Write(Name);

    public ValueKind Kind { get; } = KindOf(Type.Split('(', ' ')[0]);

    /// <summary>The last number in the type: digits behind the point, or the length of a BINARY; -1 for none.</summary>
    public int Size { get; } = Type.Split('(', ')') is [_, var size, ..]
        && int.TryParse(size.Split(',')[^1], CultureInfo.InvariantCulture, out int last) ? last : -1;

    /// <summary>Whether '' is the error value of an ENUM, which strict mode refuses to store.</summary>
    public bool HasErrorValue { get; } = Type.StartsWith("enum(", StringComparison.Ordinal)
        && !SqlText.Pieces(Type).Contains("''", StringComparer.Ordinal);

    public bool HasPlainCollation { get; } =
        PlainCollations.Contains(Collation.Split('_', 2)[^1], StringComparer.Ordinal);

    public bool IsNullable { get; init; }

    public bool IsGenerated { get; init; }

    /// <summary>Whether an INSERT has to name it.</summary>
    public bool IsRequired { get; init; }

    private static ValueKind KindOf(string type) => type switch
    {
        "tinyint" or "smallint" or "mediumint" or "int" or "bigint" or "bit" or "year" => ValueKind.Whole,
        "decimal" => ValueKind.Decimal,
        "float" => ValueKind.Float,
        "double" => ValueKind.Double,
        "date" or "datetime" or "timestamp" or "time" => ValueKind.Time,
        "char" or "varchar" or "tinytext" or "text" or "mediumtext" or "longtext" or "enum" or "set" => ValueKind.Text,
        "json" => ValueKind.Json,
        "binary" => ValueKind.PaddedBytes,
        "varbinary" or "tinyblob" or "blob" or "mediumblob" or "longblob" => ValueKind.Bytes,
        "uuid" or "inet4" or "inet6" => ValueKind.Parsed,
        _ => ValueKind.Opaque,
    };
}

/// <summary>How the values of a column are written and compared.</summary>
internal enum ValueKind
{
    Whole,
    Decimal,
    Float,
    Double,
    Time,
    Text,
    Json,
    Bytes,
    PaddedBytes,

    /// <summary>A text that the server stores in a form of its own: UUID, INET6.</summary>
    Parsed,

    /// <summary>Bytes that have no comparison of their own: geometries, vectors.</summary>
    Opaque,
}
