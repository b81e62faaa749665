using ActorOrchestrator.MySql.Schemas.Ddl;

namespace ActorOrchestrator.MySql.Schemas.Servers;

/// <summary>Puts what only MySQL or only MariaDB has into the terms of the other.</summary>
/// <param name="IsMariaDb">Which one is to execute it.</param>
/// <param name="LacksVectors">Whether it is older than VECTOR. A BLOB holds the same bytes.</param>
internal readonly record struct ServerDialect(bool IsMariaDb, bool LacksVectors = false)
{
    /// <summary>Whether a column can be renamed only by CHANGE COLUMN.</summary>
    public bool LacksRenameColumn { get; init; }

    /// <summary>Whether a new index replaces one that the server has created for a foreign key.</summary>
    public bool DropsImpliedIndexes { get; init; }

    /// <returns>Null for what the server has nothing like, and no row depends on.</returns>
    public DdlStatement? Of(DdlStatement statement) => statement switch
    {
        AddColumn add => add with { Definition = add.Definition with { Column = Of(add.Definition.Column) } },
        ModifyColumn change =>
            change with { Definition = change.Definition with { Column = Of(change.Definition.Column) } },
        AddIndex add => Of(add.Index) is { } index ? add with { Index = index } : null,
        HideIndex hide => hide with { Hidden = Hidden(hide.Hidden) },
        SetCharset set => set with { Charset = Of(set.Charset) },
        _ => statement,
    };

    public TableSchema Of(TableSchema schema) => new(
        [.. schema.Columns.Select(Of)], [.. schema.Indexes.Select(Of).OfType<IndexSchema>()], Of(schema.Charset),
        schema.Details);

    /// <summary>The collation that makes the same differences of accents and capitals.</summary>
    public Charset Of(Charset charset) => (IsMariaDb, charset.Exact?.Split('_')) switch
    {
        (true, ["utf8mb4", "0900", "bin"]) => Charset.Collated("utf8mb4_nopad_bin"),
        (true, ["utf8mb4", "0900", var accents, var capitals]) =>
            Charset.Collated($"utf8mb4_uca1400_nopad_{accents}_{capitals}"),
        (false, ["utf8mb4", "nopad", "bin"]) => Charset.Collated("utf8mb4_0900_bin"),
        (false, (["utf8mb4", "uca1400", _, _] or ["utf8mb4", "uca1400", "nopad", _, _]) and var words) =>
            Charset.Collated($"utf8mb4_0900_{words[^2]}_{words[^1]}"),
        _ => charset,
    };

    public ColumnSchema Of(ColumnSchema column) => column with
    {
        Type = column.Type switch
        {
            { Family: ColumnFamily.Address } when !IsMariaDb =>
                new ColumnType("VARCHAR") { Length = column.Type.Length, Charset = Charset.Named("ascii") },
            { Name: "VECTOR" } when LacksVectors => new ColumnType("BLOB"),
            _ => column.Type with { Charset = Of(column.Type.Charset) },
        },
        IsNullable = column.IsNullable || (IsMariaDb && column.Generated is not null),
        Details = IsMariaDb ? column.Details with { Srid = null } : column.Details,
        Default = column.Default switch
        {
            // Sequences stay where they are; rows bring their numbers.
            { IsExpression: true } value when value.Text.StartsWith("nextval(", StringComparison.Ordinal) => null,
            { IsExpression: false, Written: not ['(', ..] } value when !IsMariaDb && IsLong(column.Type) =>
                value with { Written = $"({TableText.Of(value, column.Type)})" },
            var value => value,
        },
    };

    /// <summary>TEXT, BLOB, JSON and geometries, whose default is an expression in MySQL.</summary>
    private static bool IsLong(ColumnType type) => ColumnType.DefaultLength(type.Name) >= 255;

    private IndexSchema? Of(IndexSchema index) => (LacksVectors && index.Kind is "VECTOR")
        || (IsMariaDb && index.Columns.Any(part => part.Expression is not null))
        ? null
        : index with
        {
            Details = index.Details with
            {
                Hidden = Hidden(index.Details.Hidden),
                Parser = IsMariaDb ? null : index.Details.Parser,
            },
        };

    private string? Hidden(string? word) => word is null ? null : IsMariaDb ? "IGNORED" : "INVISIBLE";
}
