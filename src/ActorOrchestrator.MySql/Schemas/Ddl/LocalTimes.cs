using System.Text.RegularExpressions;

namespace ActorOrchestrator.MySql.Schemas.Ddl;

/// <summary>What a statement takes from the time zone of its session.</summary>
/// <param name="Literals">Those that name an instant in that zone, in the order of the text: defaults of TIMESTAMP
/// columns, and bounds of partitions.</param>
/// <param name="NeedsZone">Whether the zone may also decide values of the rows that the table has.</param>
internal sealed partial record LocalTimes(ImmutableArray<(Range Place, string Text)> Literals, bool NeedsZone)
{
    /// <summary>MySQL takes <c>'2024-01-02 03:04:05+02:00'</c>, which means the same in all zones.</summary>
    [GeneratedRegex(@":\d\d(\.\d*)?[+-]\d\d:\d\d'", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex OwnOffset { get; }

    /// <param name="literal">In its quotes.</param>
    public static bool HasOffset(string literal) => OwnOffset.IsMatch(literal);

    /// <param name="written">The statement.</param>
    /// <param name="table">The table before it; null if it is not known.</param>
    /// <exception cref="DdlException">It cannot be read.</exception>
    public static LocalTimes Of(WrittenDdl written, TableSchema? table)
    {
        ImmutableArray<DdlStatement> parts = written.Read();
        IEnumerable<(Range Place, string Text)> defaults =
            from column in parts.SelectMany(part => Defined(part, table))
            where column is { Type.Name: "TIMESTAMP", Default: { IsExpression: false, Written: { } text } }
                && !HasOffset(text)
            select (column.Default!.Value.Place, column.Default.Value.Text);
        return new LocalTimes(
            [.. defaults.Concat(Bounds(written)).OrderBy(literal => literal.Place.Start.Value)],
            parts.Any(part => FillsRows(part, table)));
    }

    /// <summary>The stored generated columns whose values depend on the zone of the session that writes the row.
    /// </summary>
    public static IEnumerable<ColumnSchema> ComputedInZone(TableSchema table) => table.Columns
        .Where(column => column.IsStored && column.Type.Name is not "TIMESTAMP" && ReadsZone(column, table));

    private static bool ReadsZone(ColumnSchema column, TableSchema table)
    {
        for (var reader = new DdlReader(column.Generated ?? ""); !reader.IsAtEnd; _ = reader.Any())
        {
            bool isName = reader.Next.Kind is TokenKind.Word or TokenKind.Name && !reader.Is("(", 1);
            if (reader.Is("from_unixtime")
                || (isName && table.Column(reader.Next.Text.ToLowerInvariant())?.Type.Name is "TIMESTAMP"))
            {
                return true;
            }
        }

        return false;
    }

    private static ImmutableArray<ColumnSchema> Defined(DdlStatement part, TableSchema? table) => part switch
    {
        CreateTable create => create.Schema.Columns,
        AddColumn add => [add.Definition.Column],
        ModifyColumn change => [change.Definition.Column],
        SetDefault set when table?.Column(set.Column) is { } column =>
            [column with { Default = set.Default?.For(column.Type) }],
        _ => [],
    };

    private static bool FillsRows(DdlStatement part, TableSchema? table) => part switch
    {
        AddColumn add => IsComputed(add.Definition.Column),
        ModifyColumn { Definition.Column: var column } change => IsComputed(column)
            || table?.Column(change.Column) is not { } old
            || !old.Type.Name.Is(column.Type.Name),
        SetDefault set => table?.Column(set.Column) is null,
        _ => false,
    };

    private static bool IsComputed(ColumnSchema column) => column.Generated is not null
        || (column.Default is { IsExpression: true } value
            && !(value.Text is DefaultValue.Now && column.Type.Name is "TIMESTAMP"));

    /// <summary>A table is partitioned by a TIMESTAMP with <c>VALUES LESS THAN (UNIX_TIMESTAMP('…'))</c>.</summary>
    private static IEnumerable<(Range Place, string Text)> Bounds(WrittenDdl written)
    {
        bool hasPartitions = false;
        for (var reader = new DdlReader(written.Sql, written.Modes()); !reader.IsAtEnd; _ = reader.Any())
        {
            hasPartitions |= reader.Is("PARTITION");
            if (hasPartitions && reader.Is("UNIX_TIMESTAMP") && reader.Is("(", 1) && reader.Is(")", 3)
                && reader.Peek(2) is { Kind: TokenKind.Text or TokenKind.Number } bound
                && !HasOffset(Quoted.Text(bound.Text)))
            {
                yield return ((bound.At - 1)..bound.End, bound.Text);
            }
        }
    }
}
