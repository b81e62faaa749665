using System.Globalization;

namespace ActorOrchestrator.MySql.Schemas.Ddl;

/// <summary>ADD INDEX, UNIQUE or PRIMARY KEY, and CREATE INDEX.</summary>
internal sealed record AddIndex(QualifiedName Table, IndexSchema Index) : AlterTable(Table)
{
    /// <summary>The foreign key that it is added for, unless another index serves that; null for none.</summary>
    public ForeignKey? ImpliedBy { get; init; }

    /// <summary>Whether the source's server has chosen the name, and not the statement.</summary>
    public bool HasGeneratedName { get; init; }

    protected override string Specification => $"ADD {Index}";

    /// <summary>Adds indexes to a schema that may have more than the one that the table had before.</summary>
    public static DdlResult To(TableSchema schema, IEnumerable<IndexSchema> indexes, TableSchema? before)
    {
        ImmutableArray<IndexSchema> all = schema.Indexes;
        foreach (IndexSchema index in indexes)
        {
            if (index.Columns.FirstOrDefault(part => part.Expression is null && schema.Column(part.Name) is null)
                is { Name: not null } part)
            {
                return DdlResult.Conflict(before, $"there is no column {Quoted.Write(part.Name)}.");
            }

            all = all.RemoveAll(old => Supersedes(index, old, schema));

            // One without a name is the same as any equal one: otherwise each repetition would add another.
            IndexSchema? same = all.FirstOrDefault(other =>
                index.Name.Length is 0 ? index.Equals(other with { Name = "" }) : index.Name.Is(other.Name));
            if (same is not null && index.Name.Length > 0 && !same.Equals(index))
            {
                return DdlResult.Conflict(before, $"the index exists and is different: {same}.");
            }

            all = same is null ? all.Add(Named(index, all, schema)) : all;
        }

        TableSchema after = all == schema.Indexes ? schema : schema.With(all);
        if (after.Columns.Length > TableSchema.ColumnsMax || after.Indexes.Length > TableSchema.IndexesMax)
        {
            return DdlResult.Conflict(
                before, $"a table has at most {TableSchema.ColumnsMax} columns and {TableSchema.IndexesMax} indexes.");
        }

        return after.Equals(before) ? DdlResult.Already(after) : DdlResult.Changed(after);
    }

    /// <summary>Whether it is for a foreign key that has an index already.</summary>
    public bool IsNeedless(TableSchema table) => ImpliedBy is { } key && table.Indexes.Any(key.IsServedBy);

    protected override DdlResult Change(TableSchema before) =>
        IsNeedless(before) ? DdlResult.Already(before) : To(before, [Index], before);

    /// <summary>A server drops the index that it has made for a foreign key when a new one serves that key. It does not
    /// show which ones it has made, so this goes by the name, which the new one wants.</summary>
    private static bool Supersedes(IndexSchema index, IndexSchema old, TableSchema table) =>
        old.Name.Is(index.Name is "" ? index.Columns[0].Name : index.Name) && !old.IsUnique
        && !old.Equals(index with { Name = old.Name })
        && table.ForeignKeys.Any(
            key => key.Columns.Length == old.Columns.Length && key.IsServedBy(old) && key.IsServedBy(index));

    /// <summary>An index without a name is called after its first column, with a number if that is taken.</summary>
    public static IndexSchema Named(IndexSchema index, ImmutableArray<IndexSchema> others, TableSchema schema)
    {
        string first = index.Columns[0].Expression is null ? index.Columns[0].Name : "functional_index";
        string name = index.Name.Length > 0 ? index.Name : first;
        for (int number = 2; others.Any(other => other.Name.Is(name)); number++)
        {
            name = string.Create(CultureInfo.InvariantCulture, $"{first}_{number}");
        }

        string? spelled = index.Name.Length > 0
            ? index.Details.Spelled
            : schema.Column(first)?.Spelled + name[first.Length..];
        int order = others.Select(other => other.Order).DefaultIfEmpty().Max() + 1;
        return index with { Name = name, Order = order, Details = index.Details with { Spelled = spelled } };
    }
}

/// <summary>DROP INDEX, and DROP PRIMARY KEY.</summary>
/// <param name="Table">Which.</param>
/// <param name="Index">Which.</param>
/// <param name="IsConstraint">Whether only a unique one is meant: a foreign key may have the name of an index.</param>
internal sealed record DropIndex(QualifiedName Table, string Index, bool IsConstraint = false) : AlterTable(Table)
{
    /// <summary>The index, if no statement has asked to drop it. A target keeps a different one of that name.</summary>
    public IndexSchema? Implicit { get; init; }

    protected override string Specification => IsConstraint ? $"DROP CONSTRAINT {Quoted.Write(Index)}"
        : Index is IndexSchema.Primary ? "DROP PRIMARY KEY"
        : $"DROP INDEX {Quoted.Write(Index)}";

    protected override DdlResult Change(TableSchema before) =>
        before.Index(Index) is { } index && (index.IsUnique || !IsConstraint)
        ? DdlResult.Changed(before.With(before.Indexes.Remove(index)))
        : DdlResult.Already(before);
}

/// <summary>RENAME INDEX.</summary>
internal sealed record RenameIndex(QualifiedName Table, string Index, string To) : AlterTable(Table)
{
    /// <summary>The new name as it was written.</summary>
    public string? Spelled { get; init; }

    protected override string Specification => $"RENAME INDEX {Quoted.Write(Index)} TO {Quoted.Write(To)}";

    protected override DdlResult Change(TableSchema before) => (before.Index(Index), before.Index(To)) switch
    {
        (null, null) => DdlResult.Conflict(before, $"there is no index {Quoted.Write(Index)}."),
        (null, _) => DdlResult.Already(before),
        ({ } index, null) => DdlResult.Changed(before.With(before.Indexes.Replace(
            index, index with { Name = To, Details = index.Details with { Spelled = Spelled } }))),
        _ => Index.Is(To)
            ? DdlResult.Already(before)
            : DdlResult.Conflict(before, $"indexes {Quoted.Write(Index)} and {Quoted.Write(To)} both exist."),
    };
}
