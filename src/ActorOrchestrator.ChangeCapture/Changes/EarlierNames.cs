using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.ChangeCapture.Keys;
using static ActorOrchestrator.ChangeCapture.Changes.TableStep;

namespace ActorOrchestrator.ChangeCapture.Changes;

/// <summary>Finds the names that protected columns had at a feed's position. Pure.</summary>
/// <remarks>A rule is written for the names that the server has now. A feed that starts in the past, or gets the rule
/// while it is behind, may first read rows from before a rename, which the rule does not match. Following the undone
/// renames, newest first, leads a <see cref="ColumnGuard"/> to the names in those rows.</remarks>
internal static class EarlierNames
{
    /// <summary>The steps that carry protection from after a step to before it.</summary>
    public static IEnumerable<TableStep> Undo(TableStep step) => step switch
    {
        Renamed renamed => [new Renamed(renamed.To, renamed.Table)],
        ColumnsChanged changed when changed.Columns.Any(IsRename) =>
            [new ColumnsChanged(step.Table, [.. changed.Columns.Where(IsRename).Select(Swap)])],

        // Only the copy of an online schema change is known to replace the table that it was made from.
        Created or Copied => TableFilter.OriginalsOf(step.Table).Select(original => new Copied(original, step.Table)),
        _ => [],
    };

    /// <param name="spec">The feed.</param>
    /// <param name="tables">As the server has them now.</param>
    /// <param name="undone">The result of <see cref="Undo"/> for each step after the position, in the log's order.
    /// </param>
    /// <exception cref="FeedException">AO-CAP-8120: there are too many marks.</exception>
    public static IEnumerable<ColumnMark> Find(FeedSpec spec, List<ChangeTable> tables, IEnumerable<TableStep> undone)
    {
        var guard = new ColumnGuard(spec, stored: null)
        {
            ColumnsOf = name => tables.Find(table => table.Id == name)?.Columns.Select(column => column.Name) ?? [],
        };
        foreach (TableStep step in undone.Reverse())
        {
            guard.Follow(step);
        }

        return guard.Lineage?.Marks.Where(mark => mark.Kind is MarkKind.Protected) ?? [];
    }

    private static (string Old, string? New) Swap((string Old, string? New) column) => (column.New!, column.Old);

    private static bool IsRename((string Old, string? New) column) =>
        column.New is not null && !column.New.Equals(column.Old, StringComparison.OrdinalIgnoreCase);
}
