namespace ActorOrchestrator.MySql.Schemas;

/// <summary>An index of a table.</summary>
/// <param name="Name">In lower case; <see cref="Primary"/> for the primary key, empty for one that gets a name when it
/// is added.</param>
/// <param name="Columns">In the order of the index.</param>
/// <param name="IsUnique">Whether two rows cannot have the same; true for the primary key.</param>
/// <param name="Kind">FULLTEXT or SPATIAL; empty for all others.</param>
internal sealed record IndexSchema(
    string Name, ImmutableArray<IndexColumn> Columns, bool IsUnique = false, string Kind = "")
{
    public const string Primary = "primary";

    /// <summary>What only a server needs. Not compared.</summary>
    public IndexDetails Details { get; init; }

    /// <summary>Higher for one that was added later. Not compared.</summary>
    public int Order { get; init; }

    /// <summary>What the logged statements have revealed about it. Not compared.</summary>
    public IndexOrigin Origin { get; init; }

    public bool IsPrimary => Name is Primary;

    /// <summary>Its columns, as SQL.</summary>
    public string ColumnList => string.Join(',', Columns);

    /// <summary>Whether both are the same kind of index on the same columns. Prefixes, directions and the texts of
    /// expressions do not count, because servers rewrite them.</summary>
    public bool Resembles(IndexSchema other) =>
        (IsUnique, IsPrimary, Kind) == (other.IsUnique, other.IsPrimary, other.Kind)
        && Columns.Select(part => part.Name)
            .SequenceEqual(other.Columns.Select(part => part.Name), StringComparer.Ordinal);

    /// <summary>What is left of it when a column goes.</summary>
    public IndexSchema Without(string column) => Columns.Any(part => part.Name.Is(column))
        ? this with { Columns = Columns.RemoveAll(part => part.Name.Is(column)) }
        : this;

    /// <summary>The same when a column has another name.</summary>
    public IndexSchema Renamed(string column, string to) => Columns.Any(part => part.Name.Is(column))
        ? this with { Columns = [.. Columns.Select(part => part.Name.Is(column) ? part with { Name = to } : part)] }
        : this;

    /// <summary>As in CREATE TABLE, and after ADD.</summary>
    public override string ToString()
    {
        string name = Name.Length > 0 ? $" {Quoted.Write(Name)}" : "";
        return IsPrimary
            ? $"PRIMARY KEY ({ColumnList})"
            : $"{(IsUnique ? "UNIQUE " : Kind.Length > 0 ? $"{Kind} " : "")}KEY{name} ({ColumnList})";
    }

    public bool Equals(IndexSchema? other) =>
        other is not null && ToString().Is(other.ToString());

    public override int GetHashCode() => ToString().GetHashCode(StringComparison.Ordinal);
}

/// <summary>How an index came into being, which SHOW CREATE TABLE does not tell. The names are stored.</summary>
internal enum IndexOrigin
{
    /// <summary>Its creation was not seen.</summary>
    Unknown,

    /// <summary>A statement has declared it.</summary>
    Declared,

    /// <summary>The server has created it for a foreign key, and drops it when another index covers it.</summary>
    Implied,

    /// <summary>The server may have dropped it, or may know it by another name.</summary>
    Doubtful,
}

/// <summary>What the normal form of an index leaves out; null for what it does not have.</summary>
/// <param name="Spelled">Its name as it was written.</param>
/// <param name="Method">BTREE or HASH.</param>
/// <param name="Parser">Of a full-text index.</param>
/// <param name="Comment">Without quotes.</param>
/// <param name="Hidden">INVISIBLE or IGNORED, if the optimizer does not use it.</param>
internal readonly record struct IndexDetails(
    string? Spelled = null, string? Method = null, string? Parser = null, string? Comment = null,
    string? Hidden = null);

/// <summary>A column in an index, or an expression.</summary>
/// <param name="Name">Of the column; empty for an expression.</param>
/// <param name="Length">How much of its beginning counts; 0 for all.</param>
internal readonly record struct IndexColumn(string Name, int Length = 0)
{
    /// <summary>What is indexed in place of a column; null for a column.</summary>
    public string? Expression { get; init; }

    /// <summary>The expression as it was written, in parentheses.</summary>
    public string? Written { get; init; }

    public bool IsDescending { get; init; }

    public override string ToString() => Expression is not null ? $"({Expression})"
        : Length is 0 ? Quoted.Write(Name)
        : $"{Quoted.Write(Name)}({Length})";
}
