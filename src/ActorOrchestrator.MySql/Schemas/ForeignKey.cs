using System.Globalization;

namespace ActorOrchestrator.MySql.Schemas;

/// <summary>A foreign key of a table.</summary>
/// <param name="Name">As it was written; empty for one that gets a name when it is added.</param>
/// <param name="Columns">Of its own table, in lower case.</param>
/// <param name="Parent">The table that it refers to; without a schema it is in that of its own table.</param>
/// <param name="ParentColumns">In lower case; empty for the parent's primary key.</param>
internal sealed record ForeignKey(
    string Name, ImmutableArray<string> Columns, QualifiedName Parent, ImmutableArray<string> ParentColumns)
{
    private const string Numbered = "_ibfk_";

    /// <summary>Such as <c>SET NULL</c>; empty if it names no action.</summary>
    public string OnDelete { get; init; } = "";

    /// <inheritdoc cref="OnDelete"/>
    public string OnUpdate { get; init; } = "";

    public bool CascadesDeletes => ChangesRows(OnDelete);

    public bool CascadesUpdates => ChangesRows(OnUpdate);

    /// <summary>Whether a change of the parent changes rows of its own table.</summary>
    public bool Cascades => CascadesDeletes || CascadesUpdates;

    /// <summary>The name that InnoDB gives to a key without one.</summary>
    public static string NextName(string table, IEnumerable<ForeignKey> others) => string.Create(
        CultureInfo.InvariantCulture,
        $"{table}{Numbered}{others.Select(key => key.NumberIn(table) ?? 0).DefaultIfEmpty().Max() + 1}");

    /// <summary>With the schema of its parent spelled out.</summary>
    public ForeignKey In(string schema) =>
        Parent.Schema is "" ? this with { Parent = Parent with { Schema = schema } } : this;

    /// <summary>As it is called after its table has got another name: InnoDB renames those that it has named.</summary>
    public ForeignKey Moved(string table, string to) =>
        !table.Is(to) && Name.StartsWith(table + Numbered, StringComparison.OrdinalIgnoreCase)
            ? this with { Name = to + Name[table.Length..] }
            : this;

    /// <summary>Whether both tie the same columns to the same table, whatever they are called.</summary>
    public bool Ties(ForeignKey other) => Columns.SequenceEqual(other.Columns, StringComparer.Ordinal)
        && $"{Parent}".Equals($"{other.Parent}", StringComparison.OrdinalIgnoreCase);

    /// <summary>Whether they also do the same to rows.</summary>
    public bool ActsLike(ForeignKey other) => Ties(other)
        && (CascadesDeletes ? OnDelete.Is(other.OnDelete) : !other.CascadesDeletes)
        && (CascadesUpdates ? OnUpdate.Is(other.OnUpdate) : !other.CascadesUpdates);

    /// <summary>Whether a server can look its rows up in an index.</summary>
    public bool IsServedBy(IndexSchema index) => index.Kind is "" && index.Columns.Length >= Columns.Length
        && Columns.Zip(index.Columns).All(pair => pair.First.Is(pair.Second.Name) && pair.Second.Length is 0);

    /// <summary>As in CREATE TABLE, and after ADD.</summary>
    public override string ToString() => (Name is "" ? "" : $"CONSTRAINT {Quoted.Write(Name)} ")
        + $"FOREIGN KEY {List(Columns)} REFERENCES {(Parent.Schema is "" ? Quoted.Write(Parent.Table) : $"{Parent}")}"
        + (ParentColumns.IsEmpty ? "" : $" {List(ParentColumns)}")
        + (OnDelete is "" ? "" : $" ON DELETE {OnDelete}")
        + (OnUpdate is "" ? "" : $" ON UPDATE {OnUpdate}");

    public bool Equals(ForeignKey? other) => other is not null && ToString().Is(other.ToString());

    public override int GetHashCode() => ToString().GetHashCode(StringComparison.Ordinal);

    // InnoDB reads SET DEFAULT as RESTRICT.
    private static bool ChangesRows(string action) => action is "CASCADE" or "SET NULL";

    private static string List(ImmutableArray<string> columns) => $"({string.Join(',', columns.Select(Quoted.Write))})";

    private long? NumberIn(string table) => Name.StartsWith(table + Numbered, StringComparison.OrdinalIgnoreCase)
        && Name.AsSpan(table.Length + Numbered.Length) is not ['0', ..]
        && long.TryParse(
            Name.AsSpan(table.Length + Numbered.Length), NumberStyles.None, CultureInfo.InvariantCulture,
            out long number)
            ? number
            : null;
}
