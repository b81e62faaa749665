using ActorOrchestrator.ChangeCapture.Keys;
using ActorOrchestrator.ChangeCapture.Mapping;
using ActorOrchestrator.ChangeCapture.Messages;
using ActorOrchestrator.MySql.Schemas;

namespace ActorOrchestrator.ChangeCapture;

/// <summary>A table as it was at the time of a change, after the feed's rules. Immutable.</summary>
/// <param name="schema">The database.</param>
/// <param name="name">The table.</param>
/// <param name="columns">The columns, in table order.</param>
/// <param name="key">The indexes of the primary key's columns.</param>
public sealed class ChangeTable(
    string schema, string name, ImmutableArray<ChangeColumn> columns, ImmutableArray<int> key)
{
    /// <summary>The database; <c>etcd</c> for that source.</summary>
    public string Schema => schema;

    /// <summary>The table; <c>kv</c> for etcd, and empty for a statement about a whole database.</summary>
    public string Name => name;

    /// <summary>The columns, in their order.</summary>
    public ImmutableArray<ChangeColumn> Columns => columns;

    /// <summary>The indexes of the columns of the primary key, or of the key that a rule gives; empty for none.
    /// </summary>
    public ImmutableArray<int> Key => key;

    internal QualifiedName Id => new(schema, name);

    /// <summary>The indexes of the key's columns that choose a partition; empty for all of them.</summary>
    internal ImmutableArray<int> Partition { get; init; } = [];

    /// <summary>One for each column, if the feed's format needs them; otherwise empty.</summary>
    internal ImmutableArray<ColumnSchema> Definitions { get; init; } = [];

    /// <summary>The columns that Debezium takes for the key; empty if there are none, or no definition.</summary>
    internal ImmutableArray<string> DeclaredKey { get; init; } = [];

    internal ValueConventions Conventions { get; init; }

    /// <summary>The columns that a migration in the backlog has made NOT NULL, if that is known.</summary>
    internal ImmutableArray<int> LaterRequired { get; init; } = [];

    /// <summary>The names that its columns have had before, or get later. No column has such a name itself.</summary>
    internal ImmutableArray<ColumnAlias> Aliases { get; init; } = [];

    /// <summary>The normalized names whose columns are gone. A member of such a name gets no default.</summary>
    internal ImmutableArray<string> LostNames { get; init; } = [];

    /// <summary>The normalized names that the actors of other running versions read.</summary>
    internal ImmutableArray<string> NamesOfOtherVersions { get; init; } = [];

    /// <summary>What the feed's column history holds of it.</summary>
    internal ImmutableArray<AddedColumn> Added { get; init; } = [];

    /// <summary>Without <see cref="Definitions"/>, the columns that have MariaDB's type UUID.</summary>
    internal ImmutableArray<int> UuidColumns { get; init; } = [];

    /// <summary>The columns that allow NULL. Only known of a table that was read from the server.</summary>
    internal ImmutableArray<int> NullableColumns { get; init; } = [];

    /// <summary>Each name in quotes, with a colon.</summary>
    internal byte[][] JsonNames => field ??= [.. columns.Select(column => ValueJson.PropertyName(column.Name))];

    private string FullName => field ??= $"{schema}.{name}";

    /// <summary>The index of a column, by case-insensitive name; -1 if there is none.</summary>
    public int IndexOf(string column)
    {
        for (int at = 0; at < columns.Length; at++)
        {
            if (columns[at].Name.Equals(column, StringComparison.OrdinalIgnoreCase))
            {
                return at;
            }
        }

        return -1;
    }

    /// <summary>Returns <c>schema.name</c>.</summary>
    public override string ToString() => FullName;

    /// <summary>The column that has a name or an alias, regardless of case and underscores; -1 if there is none.
    /// </summary>
    internal int Resolve(string name)
    {
        int own = columns.Select(column => column.Name).ToList().FindIndex(one => Names.AreAlike(one, name));
        return own >= 0 ? own : Aliases.FirstOrDefault(alias => Names.AreAlike(alias.Name, name))?.Column ?? -1;
    }

    internal bool IsUuid(int column) =>
        Definitions.IsEmpty ? UuidColumns.Contains(column) : Definitions[column].Type.Name is "UUID";

    /// <summary>The table with only some columns, among which are those of its key.</summary>
    internal ChangeTable Only(ImmutableArray<int> kept) =>
        new(schema, name, [.. kept.Select(at => columns[at])], [.. key.Select(at => kept.IndexOf(at))])
        {
            Definitions = Definitions.IsEmpty ? [] : [.. kept.Select(at => Definitions[at])],
            DeclaredKey = DeclaredKey,
        };
}

/// <summary>Another name of the column at an index.</summary>
internal sealed record ColumnAlias(string Name, int Column);

/// <summary>A column of a changed table.</summary>
/// <param name="Name">As the source spells it.</param>
/// <param name="Kind">Determines the type of its values.</param>
/// <param name="Digits">The fractional seconds precision, or the number of bits of a BIT; otherwise 0.</param>
public sealed record ChangeColumn(string Name, ColumnKind Kind, int Digits = 0);

/// <summary>The kinds of columns, each with the type of its values.</summary>
public enum ColumnKind
{
    /// <summary><see cref="long"/>, and <see cref="ulong"/> above its range. Also YEAR and BOOLEAN.</summary>
    Integer,

    /// <summary><see cref="ulong"/>.</summary>
    Bits,

    /// <summary><see cref="float"/>.</summary>
    Float,

    /// <summary><see cref="double"/>.</summary>
    Double,

    /// <summary>A <see cref="string"/> with all digits; read it with <c>Get&lt;decimal&gt;</c>.</summary>
    Decimal,

    /// <summary><see cref="string"/>. Also JSON, ENUM and SET.</summary>
    Text,

    /// <summary>An array of bytes.</summary>
    Bytes,

    /// <summary><see cref="DateOnly"/>.</summary>
    Date,

    /// <summary><see cref="TimeSpan"/>.</summary>
    Time,

    /// <summary><see cref="System.DateTime"/> without a zone.</summary>
    DateTime,

    /// <summary><see cref="DateTimeOffset"/> in UTC.</summary>
    Timestamp,

    /// <summary>An array of bytes: four of the SRID, then WKB.</summary>
    Geometry,

    /// <summary>A geometry that is always a point.</summary>
    Point,
}
