using ActorOrchestrator.MySql.Schemas.Ddl;

namespace ActorOrchestrator.MySql.Schemas;

/// <summary>The columns and indexes of a table. Immutable; equal when they mean the same, whatever the order of the
/// columns.</summary>
internal sealed class TableSchema : IEquatable<TableSchema>
{
    /// <summary>The limit of MySQL, so that a table with more is a mistake.</summary>
    public const int ColumnsMax = 4_096;

    /// <inheritdoc cref="ColumnsMax"/>
    public const int IndexesMax = 64;

    private static readonly IEqualityComparer<ColumnSchema> ByReference = ReferenceEqualityComparer.Instance;

    private readonly ImmutableDictionary<string, ColumnSchema> _columns;
    private Hashed? _identity;

    /// <summary>Texts without a charset take the table's, and columns of the primary key are never NULL.</summary>
    public TableSchema(
        ImmutableArray<ColumnSchema> columns, ImmutableArray<IndexSchema> indexes, Charset charset,
        TableDetails details = default)
    {
        (Charset, Details) = (charset, details);
        Indexes = indexes.Sort((left, right) => string.CompareOrdinal(left.Name, right.Name));
        HashSet<string> primary =
            [with(StringComparer.Ordinal), .. Indexes.Where(index => index.IsPrimary).SelectMany(index => index.Columns)
            .Select(column => column.Name)];
        Columns = [.. columns.Select(column => Settle(column, primary.Contains(column.Name)))];
        _columns = Columns.ToImmutableDictionary(column => column.Name, StringComparer.Ordinal);
    }

    /// <summary>With one column changed, and the others shared: a statement may change thousands of them.</summary>
    private TableSchema(
        TableSchema before, ImmutableArray<ColumnSchema> columns, ImmutableDictionary<string, ColumnSchema> byName) =>
        (Charset, Details, Indexes, Columns, _columns) =
            (before.Charset, before.Details, before.Indexes, columns, byName);

    /// <summary>In the order of the table.</summary>
    public ImmutableArray<ColumnSchema> Columns { get; }

    /// <summary>By name.</summary>
    public ImmutableArray<IndexSchema> Indexes { get; }

    /// <summary>Of columns that name none when they are added.</summary>
    public Charset Charset { get; }

    /// <summary>What only a server needs. Not compared.</summary>
    public TableDetails Details { get; }

    /// <summary>Not compared.</summary>
    public ImmutableArray<ForeignKey> ForeignKeys => Details.ForeignKeys;

    /// <summary>What tells rows apart: the primary key, or else the first unique index whose columns are whole and
    /// never NULL; null if there is none.</summary>
    public IndexSchema? Key => Index(IndexSchema.Primary) ?? Indexes.FirstOrDefault(index => index.IsUnique
        && index.Columns.All(part => part.Length is 0 && Column(part.Name) is { IsNullable: false }));

    /// <summary>Reads a CREATE TABLE statement.</summary>
    /// <exception cref="DdlException">AO-DDL-5203, 5204 or 5205.</exception>
    public static TableSchema Parse(string createTable) =>
        DdlStatement.Parse(createTable) is [CreateTable create]
            ? create.Schema
            : throw new DdlException("AO-DDL-5204", $"\"{createTable}\" is not a CREATE TABLE statement.");

    /// <summary>The column of a name in lower case; null if there is none.</summary>
    public ColumnSchema? Column(string name) => _columns.GetValueOrDefault(name);

    /// <summary>The index of a name in lower case; null if there is none.</summary>
    public IndexSchema? Index(string name) =>
        Indexes.FirstOrDefault(index => index.Name.Is(name));

    public TableSchema With(ImmutableArray<ColumnSchema> columns) => new(columns, Indexes, Charset, Details);

    public TableSchema With(TableDetails details) => new(Columns, Indexes, Charset, details);

    /// <summary>See <see cref="TableDetails.IgnoresForeignKeys"/>.</summary>
    public TableSchema IgnoringForeignKeys(bool ignores) =>
        ignores == Details.IgnoresForeignKeys ? this : With(Details with { IgnoresForeignKeys = ignores });

    /// <returns>Itself if it has these already.</returns>
    public TableSchema WithForeignKeys(IEnumerable<ForeignKey> keys)
    {
        ImmutableArray<ForeignKey> all = [.. keys];
        return all.SequenceEqual(ForeignKeys) ? this : With(Details with { ForeignKeys = all });
    }

    /// <summary>With a column at another place.</summary>
    /// <param name="column">One of its own.</param>
    /// <param name="after">Another one; null for the first place.</param>
    public TableSchema Move(ColumnSchema column, ColumnSchema? after)
    {
        ImmutableArray<ColumnSchema> others = Columns.Remove(column, ByReference);
        int place = after is null ? 0 : others.IndexOf(after, 0, ByReference) + 1;
        return new TableSchema(this, others.Insert(place, column), _columns);
    }

    /// <summary>With a column that it does not have.</summary>
    public TableSchema Add(ColumnSchema column)
    {
        ColumnSchema added = Settle(column, IsPrimary(column));
        return new TableSchema(this, Columns.Add(added), _columns.Add(added.Name, added));
    }

    /// <summary>With another definition in the place of a column that it has.</summary>
    public TableSchema Replace(ColumnSchema old, ColumnSchema column)
    {
        ColumnSchema changed = Settle(column, IsPrimary(column));
        return new TableSchema(
            this, Columns.Replace(old, changed, ByReference), _columns.Remove(old.Name).Add(changed.Name, changed));
    }

    /// <summary>Without a column that is in none of its indexes.</summary>
    public TableSchema Remove(ColumnSchema column) =>
        new(this, Columns.Remove(column, ByReference), _columns.Remove(column.Name));

    public TableSchema With(ImmutableArray<IndexSchema> indexes) => new(Columns, indexes, Charset, Details);

    /// <summary>A CREATE TABLE statement of this schema, which <see cref="Parse"/> reads. Equal schemas whose columns
    /// are in the same order have equal texts.</summary>
    /// <param name="table">Its name, without quotes.</param>
    public string ToSql(string table) => $"CREATE TABLE {Quoted.Write(table)} {Write(Columns)}";

    /// <summary>What follows the name in CREATE TABLE.</summary>
    public string Definition() => Write(Columns);

    public bool Equals(TableSchema? other) =>
        ReferenceEquals(this, other)
        || (_identity is { } mine && other?._identity is { } its
            ? mine.Hash == its.Hash && mine.Text.Is(its.Text)
            : other is not null && Columns.Length == other.Columns.Length && Charset == other.Charset
            && Indexes.SequenceEqual(other.Indexes) && HasSameColumns(other));

    public override bool Equals(object? obj) => Equals(obj as TableSchema);

    public override int GetHashCode() => (_identity ??=
        new Hashed(Write(Columns.Sort((a, b) => string.CompareOrdinal(a.Name, b.Name))))).Hash;

    public override string ToString() => Definition();

    /// <summary>Whether the columns are the same, in any order. Schemas that statements have made of each other share
    /// most of them, in one order.</summary>
    private bool HasSameColumns(TableSchema other)
    {
        for (int i = 0; i < Columns.Length; i++)
        {
            ColumnSchema column = Columns[i];
            if (!ReferenceEquals(column, other.Columns[i])
                && (other.Column(column.Name) is not { } same || !column.ToSql(Charset).Is(same.ToSql(Charset))))
            {
                return false;
            }
        }

        return true;
    }

    private bool IsPrimary(ColumnSchema column) =>
        Index(IndexSchema.Primary)?.Columns.Any(part => part.Name.Is(column.Name)) is true;

    private ColumnSchema Settle(ColumnSchema column, bool isPrimary)
    {
        ColumnType type = column.Type.In(Charset);
        return ReferenceEquals(type, column.Type) && !(isPrimary && column.IsNullable)
            ? column
            : column with { Type = type, IsNullable = column.IsNullable && !isPrimary };
    }

    private string Write(ImmutableArray<ColumnSchema> columns)
    {
        IEnumerable<string> lines =
            [.. columns.Select(column => column.ToSql(Charset)), .. Indexes.Select(index => index.ToString())];
        return $"({string.Join(", ", lines)}){(Charset == Charset.Default ? "" : $" DEFAULT {Charset}")}";
    }

    /// <summary>A text that knows its hash, so that many schemas are told apart at once. The columns are by name: equal
    /// schemas have equal texts.</summary>
    private sealed class Hashed(string text)
    {
        public string Text => text;

        public int Hash { get; } = text.GetHashCode(StringComparison.Ordinal);
    }
}
