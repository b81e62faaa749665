namespace ActorOrchestrator.MySql.Schemas.Lattice;

/// <summary>Joins tables: columns of either, indexes of both.</summary>
internal static class TableMerge
{
    /// <summary>The join as far as it can be told from two of many.</summary>
    public static TableSchema Merge(Sides sides, TableSchema left, TableSchema right)
    {
        sides.Subject = ("Option", "charset");
        Charset charset = TypeMerge.Merge(sides, left.Charset, right.Charset);
        ImmutableArray<ColumnSchema> columns =
        [
            .. left.Columns.Select(column => right.Column(column.Name) is { } other
                ? ColumnMerge.Merge(sides, column, other)
                : Alone(sides, column, isLeft: true)),
            .. right.Columns.Where(column => left.Column(column.Name) is null)
                .Select(column => Alone(sides, column, isLeft: false)),
        ];
        return new TableSchema(columns, Indexes(sides, left, right), charset);
    }

    /// <summary>L1: a column that must have a value gets one for the rows of tables that know nothing of it.</summary>
    public static TableSchema WithDefaults(TableSchema all, ImmutableArray<TableSchema> tables)
    {
        bool IsComplete(ColumnSchema column) =>
            column.MayBeLeftOut || tables.All(table => table.Column(column.Name) is not null);

        return all.Columns.All(IsComplete) ? all : all.With(
        [
            .. all.Columns.Select(column =>
                IsComplete(column) ? column : column with { Default = column.StandardDefault() }),
        ]);
    }

    /// <summary>A column that counts by itself needs a key, which a join may have dropped.</summary>
    public static string? WhyNotValid(TableSchema table)
    {
        HashSet<string> keys =
        [
            with(StringComparer.Ordinal),
            .. table.Indexes.SelectMany(index => index.IsPrimary ? index.Columns : [index.Columns[0]])
                .Select(part => part.Name),
        ];
        ColumnSchema? loose = table.Columns.FirstOrDefault(
            column => column.IsAutoIncrement && !keys.Contains(column.Name));
        return loose is null
            ? null
            : $"Column {Quoted.Write(loose.Name)} is of auto type but not defined as a key of all tables.";
    }

    /// <summary>L1: a column that one side misses.</summary>
    private static ColumnSchema Alone(Sides sides, ColumnSchema column, bool isLeft)
    {
        sides.Subject = ("Column", column.Name);
        if (column.MayBeLeftOut)
        {
            sides.Lean(isLeft ? 1 : -1, "");
        }
        else
        {
            sides.NoOrder(" has no default value, and is missing from one table");
        }

        return column;
    }

    /// <summary>The fewer indexes, the more rows.</summary>
    private static ImmutableArray<IndexSchema> Indexes(Sides sides, TableSchema left, TableSchema right)
    {
        var kept = new List<IndexSchema>();
        IEnumerable<string> names = left.Indexes.Concat(right.Indexes).Select(index => index.Name);
        foreach (string name in names.Distinct(StringComparer.Ordinal))
        {
            sides.Subject = ("Index", name);
            switch (left.Index(name), right.Index(name))
            {
                case ({ } one, { } other) when one.ColumnList.Is(other.ColumnList) && one.Kind.Is(other.Kind):
                    kept.Add(one with { IsUnique = !sides.Either("", !one.IsUnique, !other.IsUnique) });
                    break;
                case ({ } one, { } other):
                    sides.NoOrder($" is {one} in one table and {other} in the other");
                    break;
                case (null, _):
                    sides.Lean(1, "");
                    break;
                default:
                    sides.Lean(-1, "");
                    break;
            }
        }

        return [.. kept];
    }
}
