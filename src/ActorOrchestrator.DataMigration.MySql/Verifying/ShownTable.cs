using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.MySql.Source;
using MySqlConnector;

namespace ActorOrchestrator.DataMigration.MySql.Verifying;

/// <summary>A table as its server shows it. Columns and indexes come from SHOW COLUMNS and SHOW INDEX, and not from
/// the parser that the task tracks tables with: what that misreads must not be missing on both sides.</summary>
/// <param name="Server">Whose.</param>
/// <param name="Name">There.</param>
/// <param name="Columns">In the order of the table.</param>
/// <param name="Indexes">The primary key first.</param>
/// <param name="Create">SHOW CREATE TABLE.</param>
internal sealed record ShownTable(
    ComparedServer Server, TableName Name, ImmutableArray<ShownColumn> Columns, ImmutableArray<ShownIndex> Indexes,
    string Create)
{
    /// <summary>With the schemas of their parents.</summary>
    public ImmutableArray<ForeignKey> ForeignKeys { get; } = Create.Contains(" FOREIGN KEY ", StringComparison.Ordinal)
        ? [.. TableDefinition.Parse(Create).Schema.ForeignKeys.Select(key => key.In(Name.Schema))]
        : [];

    /// <summary>The columns that tell rows apart; none if there are no such.</summary>
    public ImmutableArray<string> Key => Indexes
        .FirstOrDefault(index => index.IsUnique && index.Columns.All(name => Column(name) is { IsNullable: false }))
        ?.Columns ?? [];

    /// <returns>Null if there is no such table.</returns>
    public static async Task<ShownTable?> ReadAsync(ComparedServer server, TableName name, CancellationToken stop)
    {
        const int NonUnique = 1, IndexName = 2, ColumnName = 4, Direction = 5, Prefix = 7;
        try
        {
            List<object[]> columns = await server.ReadAsync($"SHOW FULL COLUMNS FROM {name}", stop)
                .ConfigureAwait(false);
            List<string[]> parts = await server.QueryAsync($"SHOW INDEX FROM {name}", stop).ConfigureAwait(false);
            List<string[]> create = await server.QueryAsync($"SHOW CREATE TABLE {name}", stop).ConfigureAwait(false);
            IEnumerable<ShownIndex> indexes =
                from index in parts.GroupBy(part => part[IndexName], StringComparer.Ordinal)
                orderby index.Key is not "PRIMARY"
                select new ShownIndex(
                    index.Key,
                    [.. index.Select(part => part[ColumnName].ToLowerInvariant())],
                    IsUnique: index.First()[NonUnique] is "0",
                    HasPrefix: index.Any(part => part[Prefix] is not ""))
                {
                    Parts = [.. index.Select(part => ShownIndex.Part(part[ColumnName], part[Prefix], part[Direction]))],
                };
            return new ShownTable(server, name, [.. columns.Select(ShownColumn.Of)], [.. indexes], create[0][1]);
        }
        catch (RunnerException gone) when (gone.InnerException is
            MySqlException { ErrorCode: MySqlErrorCode.NoSuchTable or MySqlErrorCode.UnknownDatabase })
        {
            return null;
        }
    }

    /// <param name="name">In lower case.</param>
    public ShownColumn? Column(string name) => Columns.FirstOrDefault(column => column.Name.Is(name));

    /// <summary>See <see cref="Charset.BreaksRanges"/>.</summary>
    public bool BreaksRanges(string name) => Server.Profile.IsMariaDb && Column(name) is { } column
        && Charset.BreaksRanges(column.Type.Name, column.Collation);

    /// <summary>Whether an index finds and sorts rows by these columns.</summary>
    public bool IsIndexedBy(IReadOnlyCollection<string> columns) => Indexes.Any(
        index => !index.HasPrefix && index.Columns.Take(columns.Count).SequenceEqual(columns, StringComparer.Ordinal));
}

/// <param name="Name">As the server has it.</param>
/// <param name="Columns">In lower case; empty for an expression.</param>
/// <param name="IsUnique">True for the primary key.</param>
/// <param name="HasPrefix">Whether only the beginning of a column counts.</param>
internal sealed record ShownIndex(string Name, ImmutableArray<string> Columns, bool IsUnique, bool HasPrefix)
{
    /// <summary><see cref="Columns"/>, with their prefixes and directions.</summary>
    public ImmutableArray<IndexColumn> Parts { get; init; } = [];

    public static IndexColumn Part(string column, string prefix, string direction) =>
        new(column.ToLowerInvariant(), (int)Queries.Number(prefix)) { IsDescending = direction is "D" };
}

/// <param name="Name">In lower case.</param>
/// <param name="Type">With its charset.</param>
/// <param name="Collation">As its server calls it; empty for what is no text.</param>
/// <param name="IsNullable">Whether it can be NULL.</param>
/// <param name="Default">Null for none.</param>
/// <param name="Extra">Such as <c>AUTO_INCREMENT</c>, in capitals.</param>
internal sealed record ShownColumn(
    string Name, ColumnType Type, string Collation, bool IsNullable, string? Default, string Extra)
{
    public string Sql => Quoted.Write(Name);

    /// <summary>As its server calls it.</summary>
    public string Charset => Collation.Split('_')[0];

    public bool IsGenerated => Extra.Split(' ', ',').Contains("GENERATED", StringComparer.Ordinal);

    public bool IsVirtual => Extra.Contains("VIRTUAL", StringComparison.Ordinal);

    /// <param name="row">Of SHOW FULL COLUMNS.</param>
    public static ShownColumn Of(object[] row)
    {
        string[] texts = Array.ConvertAll(row, ComparedServer.TextOf);
        string collation = texts[2] is "binary" ? "" : texts[2];
        return new ShownColumn(
            texts[0].ToLowerInvariant(), TypeOf(texts[1], collation), collation, texts[3] is "YES",
            row[5] is DBNull ? null : texts[5], texts[6].ToUpperInvariant());
    }

    private static ColumnType TypeOf(string shown, string collation)
    {
        try
        {
            ColumnType type = TypeText.Read(new DdlReader(shown));
            return type.IsText && collation is not ""
                ? type with { Charset = ActorOrchestrator.MySql.Schemas.Charset.Collated(collation) }
                : type;
        }
        catch (DdlException)
        {
            // A type of a later release is compared by its bytes.
            return new ColumnType(shown.ToUpperInvariant());
        }
    }
}
