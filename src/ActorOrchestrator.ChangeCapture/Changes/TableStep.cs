namespace ActorOrchestrator.ChangeCapture.Changes;

/// <summary>Something that a statement does to the name, the columns or the rows of a table, without row events.
/// </summary>
internal abstract record TableStep(QualifiedName Table)
{
    /// <param name="Table">The new table.</param>
    /// <param name="Names">All names in its definition, those of its columns among them.</param>
    public sealed record Created(QualifiedName Table, ImmutableHashSet<string> Names) : TableStep(Table);

    /// <summary>It has the columns of another table: by LIKE, or because it has taken rows of that one.</summary>
    public sealed record Copied(QualifiedName Table, QualifiedName From) : TableStep(Table);

    /// <summary>CREATE TABLE … SELECT. A log of rows does not say what was selected.</summary>
    /// <param name="Table">The new table.</param>
    /// <param name="Names">As in <see cref="Created"/>; null if its columns are unknown.</param>
    public sealed record Selected(QualifiedName Table, ImmutableHashSet<string>? Names) : TableStep(Table);

    public sealed record Renamed(QualifiedName Table, QualifiedName To) : TableStep(Table);

    /// <summary>All at once, so two columns can swap names. The new name of a dropped one is null.</summary>
    public sealed record ColumnsChanged(QualifiedName Table, ImmutableArray<(string Old, string? New)> Columns)
        : TableStep(Table);

    /// <summary>Without a table's name, it is the whole schema.</summary>
    public sealed record Dropped(QualifiedName Table) : TableStep(Table);

    public sealed record Emptied(QualifiedName Table, string By) : TableStep(Table);

    /// <summary>Some of its rows are gone; the log does not say which.</summary>
    public sealed record RowsLeft(QualifiedName Table, string By) : TableStep(Table);

    /// <summary>Its values may have been changed; the log does not say whether.</summary>
    public sealed record Rewritten(QualifiedName Table, string By) : TableStep(Table);

    public sealed record RowsCame(QualifiedName Table, string By) : TableStep(Table);
}
