namespace ActorOrchestrator.MySql.Schemas.Ddl;

/// <summary>A part of ALTER TABLE that leaves the table equal to what it was, but matters to a server.</summary>
internal abstract record DetailChange(QualifiedName Table) : AlterTable(Table);

/// <summary>FIRST or AFTER. Servers place columns when all have their new names, so these come last.</summary>
/// <param name="Table">Which.</param>
/// <param name="Column">By its new name.</param>
/// <param name="After">Empty for the first place; null for the last one.</param>
internal sealed record MoveColumn(QualifiedName Table, string Column, string? After) : DetailChange(Table)
{
    protected override string Specification => $"... {Quoted.Write(Column)}"
        + (After is null ? "" : After is "" ? " FIRST" : $" AFTER {Quoted.Write(After)}");

    // A merged table may lack the neighbour that one of its shards has.
    protected override DdlResult Change(TableSchema before) =>
        (before.Column(Column), After is null ? before.Columns[^1] : before.Column(After)) is ({ } column, var after)
        && (after is not null || After is "") && !ReferenceEquals(column, after)
            ? DdlResult.Already(before.Move(column, after))
            : DdlResult.Already(before);
}

/// <summary>COMMENT, ROW_FORMAT and AUTO_INCREMENT of a table.</summary>
internal sealed record SetOptions(QualifiedName Table, TableDetails Details) : DetailChange(Table)
{
    protected override string Specification => string.Join(' ', Details.Options);

    protected override DdlResult Change(TableSchema before) =>
        DdlResult.Already(before.With(before.Details.Then(Details)));
}

/// <summary>ALTER COLUMN SET INVISIBLE or VISIBLE.</summary>
internal sealed record HideColumn(QualifiedName Table, string Column, bool IsHidden) : DetailChange(Table)
{
    protected override string Specification =>
        $"ALTER COLUMN {Quoted.Write(Column)} SET {(IsHidden ? "INVISIBLE" : "VISIBLE")}";

    protected override DdlResult Change(TableSchema before) => DdlResult.Already(before.Column(Column) is { } column
        ? before.Replace(column, column with { Details = column.Details with { IsInvisible = IsHidden } })
        : before);
}

/// <summary>ALTER INDEX, with a word of <see cref="IndexDetails.Hidden"/>.</summary>
internal sealed record HideIndex(QualifiedName Table, string Index, string? Hidden) : DetailChange(Table)
{
    protected override string Specification => $"ALTER INDEX {Quoted.Write(Index)} {Hidden ?? "VISIBLE"}";

    protected override DdlResult Change(TableSchema before) => DdlResult.Already(before.Index(Index) is { } index
        ? before.With(before.Indexes.Replace(index, index with { Details = index.Details with { Hidden = Hidden } }))
        : before);
}

/// <summary>A change of partitions. They are not looked into, so their text is forgotten when some of them change.
/// </summary>
internal sealed record ChangePartitions(QualifiedName Table, PartitionChange What, string Clause) : DetailChange(Table)
{
    public bool RemovesRows => What is PartitionChange.Drop or PartitionChange.Truncate;

    /// <summary>Whether servers take no other specification beside it.</summary>
    public bool StandsAlone => What is not (PartitionChange.Define or PartitionChange.Remove);

    protected override string Specification => Clause;

    /// <summary>For a table that does not have the partitions.</summary>
    public DdlException Refusal() =>
        DdlParser.Unlogged(What is PartitionChange.Drop ? "DROP PARTITION" : "TRUNCATE PARTITION");

    protected override DdlResult Change(TableSchema before) => DdlResult.Already(What is PartitionChange.Truncate
        ? before
        : before.With(before.Details with { Partitions = What is PartitionChange.Define ? Clause : null }));
}

/// <summary>What happens to partitions.</summary>
internal enum PartitionChange
{
    /// <summary>PARTITION BY.</summary>
    Define,

    /// <summary>REMOVE PARTITIONING.</summary>
    Remove,

    /// <summary>ADD, COALESCE or REORGANIZE PARTITION: all rows stay.</summary>
    Rearrange,

    /// <summary>DROP PARTITION.</summary>
    Drop,

    /// <summary>TRUNCATE PARTITION.</summary>
    Truncate,
}
