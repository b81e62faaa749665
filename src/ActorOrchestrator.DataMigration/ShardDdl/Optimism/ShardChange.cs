using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.DataMigration.ShardDdl.Optimism;

/// <summary>An info with its schemas read.</summary>
/// <param name="Ddls">One specification each.</param>
/// <param name="Before">The schema before them; null if the info has none.</param>
/// <param name="After">The schema after each of them.</param>
/// <param name="IgnoreConflict">Whether the schema is to be taken as it is.</param>
internal sealed record ShardChange(
    ImmutableArray<string> Ddls, TableSchema? Before, ImmutableArray<TableSchema> After, bool IgnoreConflict = false)
{
    private readonly string? _flaw;

    /// <inheritdoc cref="OptimistInfo.IsEmpty"/>
    public bool IsEmpty { get; init; }

    /// <summary>Why it cannot be judged; null if it can.</summary>
    public string? Flaw
    {
        get => _flaw
            ?? (Ddls.Length != After.Length || After.IsEmpty
                ? $"AO-DDL-5101  The shard DDL info record has {Ddls.Length} DDLs and {After.Length} schemas after "
                    + "them. Each needs one."
                : Before is null ? "AO-DDL-5102  The shard DDL info record lacks the schema before its DDLs." : null);
        private init => _flaw = value;
    }

    /// <summary>What is judged one after the other: the DDLs, but all between the first and the last that have no
    /// order, such as two renames, are one step. Else a table could be left between them: it would have made a change
    /// that others rely on, and would not have executed it.</summary>
    public IEnumerable<(ImmutableArray<string> Ddls, TableSchema After)> Steps
    {
        get
        {
            int[] torn = [.. Enumerable.Range(0, After.Length).Where(index =>
                SchemaLattice.Compare(index == 0 ? Before! : After[index - 1], After[index]).Sign is null)];
            for (int index = 0; index < After.Length; index++)
            {
                int first = index;
                index = torn.Length > 1 && index == torn[0] ? torn[^1] : index;
                yield return (Ddls[first..(index + 1)], After[index]);
            }
        }
    }

    /// <summary>DDLs about columns that are not there any more when the table has come to a schema, such as an ADD
    /// before a RENAME. Where that is done already, they fit no more.</summary>
    public IEnumerable<string> PassedBy(TableSchema end)
    {
        TableSchema before = Before!;
        foreach ((string ddl, TableSchema after) in Ddls.Zip(After).TakeWhile(one => !ReferenceEquals(one.Second, end)))
        {
            if (after.Columns.Any(column => end.Column(column.Name) is null && before.Column(column.Name) != column)
                || after.Indexes.Any(index => before.Index(index.Name) is null
                    && index.Columns.Any(part => end.Column(part.Name) is null)))
            {
                yield return ddl;
            }

            before = after;
        }
    }

    public static ShardChange Of(OptimistInfo info, SchemaShelf schemas)
    {
        try
        {
            return new ShardChange(
                info.Ddls, info.Before is null or "" ? null : schemas.Read(info.Before),
                [.. info.After.Select(schemas.Read)], info.IgnoreConflict)
            {
                IsEmpty = info.IsEmpty,
            };
        }
        catch (DdlException unreadable)
        {
            return new ShardChange(info.Ddls, null, []) { Flaw = unreadable.Message };
        }
    }
}
