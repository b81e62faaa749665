using System.Globalization;
using ActorOrchestrator.MySql.Schemas.Ddl;

namespace ActorOrchestrator.MySql.Schemas.Servers;

/// <summary>Applies the index changes that <see cref="KeyResolver"/> has spelled out to a target's table. A mirror of
/// the source gets exactly those. An index that an operator or another source has added is used, and is kept.</summary>
/// <param name="target">The target's table before the statement.</param>
/// <param name="source">The source's table before the statement.</param>
internal sealed class IndexDraft(TableSchema target, TableSchema source)
{
    private const string StandIn = "_ao_foreign_key_";

    private readonly HashSet<string> _spare =
    [
        with(StringComparer.Ordinal),
        .. from index in target.Indexes
           where source.Index(index.Name)?.Resembles(index) is not true && !IsStandIn(index)
           select index.Name,
    ];

    /// <summary>Gives a temporary index to each foreign key that has lost its last one, and removes those that are no
    /// longer needed. Some sources allow that loss while their checks are off, and a doubtful name can lead to it. The
    /// target would refuse the statement, or the next cascade.</summary>
    /// <param name="target">The table as the server has it.</param>
    public static TableSchema WithStandIns(TableSchema table, IEnumerable<ForeignKey> keys, TableSchema target)
    {
        List<IndexSchema> indexes = [.. table.Indexes.Where(index => !IsStandIn(index))];
        foreach (ForeignKey key in keys.Where(key => !indexes.Exists(key.IsServedBy)))
        {
            string name = Enumerable.Range(1, 2 * TableSchema.IndexesMax)
                .Select(number => string.Create(CultureInfo.InvariantCulture, $"{StandIn}{number}"))
                .First(free => target.Index(free) is null && !indexes.Exists(index => index.Name.Is(free)));
            indexes.Add(table.Indexes.FirstOrDefault(key.IsServedBy)
                ?? new IndexSchema(name, [.. key.Columns.Select(column => new IndexColumn(column))]));
        }

        return table.With([.. indexes]);
    }

    /// <exception cref="DdlException">The statement names an index that is a different one in the target.</exception>
    public TableSchema Add(TableSchema table, AddIndex add)
    {
        IndexSchema index = add.Index;
        if (add.HasGeneratedName)
        {
            // Under the same name, an operator may have chosen a prefix that the target accepts.
            bool Replaces(IndexSchema spare) => add.ImpliedBy?.IsServedBy(spare)
                ?? (spare.Equals(index with { Name = spare.Name })
                    || (spare.Name.Is(index.Name) && spare.Resembles(index)));
            if (table.Indexes.Any(other => _spare.Contains(other.Name) && Replaces(other)))
            {
                return table;
            }

            index = table.Index(index.Name) is null ? index : index with { Name = "" };
        }

        return new AddIndex(add.Table, index).Apply(table)!;
    }

    public TableSchema Drop(TableSchema table, DropIndex drop) =>
        drop.Implicit is { } index && table.Index(drop.Index)?.Resembles(index) is false
            ? table
            : Forget(drop.Index, drop.Apply(table)!);

    /// <summary>The target may lack the index: it may have been filtered out, or be of a kind that it cannot have.
    /// </summary>
    public TableSchema Rename(TableSchema table, RenameIndex rename) =>
        table.Index(rename.Index) is null ? table : Forget(rename.Index, rename.Apply(table)!);

    private static bool IsStandIn(IndexSchema index) => index.Name.StartsWith(StandIn, StringComparison.Ordinal);

    private TableSchema Forget(string name, TableSchema after)
    {
        if (after.Index(name) is null)
        {
            _ = _spare.Remove(name);
        }

        return after;
    }
}
