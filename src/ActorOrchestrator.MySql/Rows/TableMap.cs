namespace ActorOrchestrator.MySql.Rows;

/// <summary>What the log says about a table. How much that is depends on <c>binlog_row_metadata</c>.</summary>
public sealed class TableMap
{
    /// <summary>The database's name.</summary>
    public required string Schema { get; init; }

    /// <summary>The table's name.</summary>
    public required string Name { get; init; }

    /// <summary>All columns in order, generated and hidden ones too.</summary>
    public required ImmutableArray<TableColumn> Columns { get; init; }

    /// <summary>The indexes of the primary key's columns; empty without FULL metadata.</summary>
    public ImmutableArray<int> PrimaryKey { get; init; } = [];

    /// <summary>For each column of the key, the indexed characters; 0 for the whole value.</summary>
    public ImmutableArray<int> PrimaryKeyPrefixes { get; init; } = [];

    internal ServerFlavor Flavor { get; init; }

    internal bool ShowsWholeDoubles { get; init; }

    internal bool HasUnknownType { get; init; }

    /// <summary>Returns <c>schema.name</c>, for people.</summary>
    public override string ToString() => $"{Schema}.{Name}";
}

/// <summary>What the log says about a column. What it does not say is null or empty.</summary>
public sealed record TableColumn
{
    /// <summary>How values are stored.</summary>
    public BinlogType Type { get; init; }

    /// <summary>
    /// The maximum bytes of CHAR and VARCHAR, the digits of DECIMAL, the bits of BIT, the bytes of ENUM and SET, or the
    /// bytes of the length of BLOB, JSON and geometries.
    /// </summary>
    public int Length { get; init; }

    /// <summary>The digits after the point of DECIMAL and of times.</summary>
    public int Scale { get; init; }

    /// <summary>Whether it may be NULL.</summary>
    public bool IsNullable { get; init; }

    /// <summary>Whether a number is UNSIGNED. Needs MINIMAL metadata.</summary>
    public bool? IsUnsigned { get; init; }

    /// <summary>The server's id of the collation. Needs MINIMAL metadata.</summary>
    public int? Collation { get; init; }

    /// <summary>The character set of that collation.</summary>
    public CharacterSet? CharacterSet { get; init; }

    /// <summary>The kind of geometry, from 0 (any) and 1 (point) to 7. Needs MINIMAL metadata.</summary>
    public int? GeometryType { get; init; }

    /// <summary>The dimensions of MySQL's VECTOR.</summary>
    public int? Dimensions { get; init; }

    /// <summary>The column's name. Needs FULL metadata.</summary>
    public string? Name { get; init; }

    /// <summary>The members of an ENUM or SET. Needs FULL metadata and members that can be decoded.</summary>
    public ImmutableArray<string> Elements { get; init; } = [];

    /// <summary>False for an INVISIBLE column. Needs MySQL and FULL metadata.</summary>
    public bool? IsVisible { get; init; }
}

/// <summary>What the caller knows about a column. It is used only where the log does not say it.</summary>
/// <param name="IsUnsigned">Without it, an integer whose highest bit is set is an error.</param>
/// <param name="CharacterSet">Without it, a string is <see cref="ValueKind.Bytes"/>, and BINARY is not padded.</param>
/// <param name="FractionDigits">0 to 6; needed for times in the format of MariaDB before 10.1.</param>
public readonly record struct ColumnHint(
    bool? IsUnsigned = null, CharacterSet? CharacterSet = null, int? FractionDigits = null);
