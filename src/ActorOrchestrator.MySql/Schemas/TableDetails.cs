namespace ActorOrchestrator.MySql.Schemas;

/// <summary>What the normal form of a table leaves out, each as the SQL that sets it; null for none.</summary>
internal readonly record struct TableDetails(
    string? Comment = null, string? RowFormat = null, string? Counter = null, string? Partitions = null)
{
    /// <summary>In the order in which they were added.</summary>
    public ImmutableArray<ForeignKey> ForeignKeys { get => field.IsDefault ? [] : field; init; }

    /// <summary>Whether it is known to have an engine without foreign keys, such as MyISAM.</summary>
    public bool IgnoresForeignKeys { get; init; }

    /// <summary>All but the partitions and the foreign keys.</summary>
    public IEnumerable<string> Options => new[] { Counter, RowFormat, Comment }.OfType<string>();

    /// <summary>With what a later statement sets.</summary>
    public TableDetails Then(TableDetails later) => new(
        later.Comment ?? Comment, later.RowFormat ?? RowFormat, later.Counter ?? Counter,
        later.Partitions ?? Partitions)
    {
        ForeignKeys = ForeignKeys.IsEmpty ? default : ForeignKeys,
        IgnoresForeignKeys = IgnoresForeignKeys,
    };
}
