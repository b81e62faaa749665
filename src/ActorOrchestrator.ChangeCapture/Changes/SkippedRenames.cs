using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.ChangeCapture.Keys;

namespace ActorOrchestrator.ChangeCapture.Changes;

/// <summary>Follows protected columns through the statements that a feed jumps over. Pure.</summary>
/// <remarks>After two columns have swapped their names, every rule still matches, so the server's tables show nothing.
/// The new position may lie anywhere among the statements, and so each name that the values have had gets a mark.
/// </remarks>
internal static class SkippedRenames
{
    /// <param name="spec">The feed.</param>
    /// <param name="lineage">At the former position.</param>
    /// <param name="steps">From there to the end of the log.</param>
    /// <exception cref="FeedException">AO-CAP-8120: there are too many marks.</exception>
    public static Lineage Follow(FeedSpec spec, Lineage lineage, IEnumerable<TableStep> steps)
    {
        var guard = new ColumnGuard(spec, lineage)
        {
            ColumnsOf = _ => (lineage.Concealed ?? []).Select(mark => mark.Column),
        };
        HashSet<ColumnMark> found = [];
        foreach (TableStep step in steps)
        {
            guard.Follow(step);
            found.UnionWith(guard.Lineage!.Marks.Where(mark => mark.Kind is MarkKind.Protected));
        }

        return lineage with { Marks = [.. lineage.Marks.Union(found)] };
    }

    /// <summary>Without the statements, only a person can tell which columns hold the protected values.</summary>
    public static FeedException Unread() => new(
        ColumnGuard.Code,
        "The binlog that the feed has skipped cannot be read, so a protected column may have another name now. Check "
        + "that the column rules name the right columns. Then resume the feed again, without options, or apply the "
        + "corrected file.");
}
