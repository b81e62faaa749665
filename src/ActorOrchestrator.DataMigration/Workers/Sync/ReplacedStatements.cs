using ActorOrchestrator.DataMigration.Connectors;

namespace ActorOrchestrator.DataMigration.Workers.Sync;

/// <summary>Finds what an operator has put in the place of a statement.</summary>
internal static class ReplacedStatements
{
    /// <summary>The note of a position does not count: versions of a source note different things.</summary>
    /// <returns>Null if it is not replaced; empty if it is skipped.</returns>
    public static string? At(this ImmutableSortedDictionary<string, string> replaced, LogPosition position) =>
        replaced.FirstOrDefault(entry => LogPosition.TryParse(entry.Key, out LogPosition other)
            && $"{other with { Note = "" }}".Equals($"{position with { Note = "" }}", StringComparison.Ordinal)).Value;
}
