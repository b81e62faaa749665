using ActorOrchestrator.Configuration;
using ActorOrchestrator.DataMigration.Configuration.Reading;

namespace ActorOrchestrator.DataMigration.Configuration.Rules;

/// <summary>Filters that name events that there are, by patterns that can be read.</summary>
internal static class FilterRules
{
    /// <param name="path">Where the filter is.</param>
    /// <param name="filter">The filter.</param>
    /// <param name="findings">What is wrong.</param>
    public static void Check(string path, EventFilter filter, Findings findings)
    {
        if (filter.SchemaPattern is "")
        {
            findings.Add(
                $"{path}.schema-pattern", "AO-CFG-4110", "is missing.", "Write a schema pattern, such as shard_*.");
        }

        PatternRules.Check($"{path}.schema-pattern", filter.SchemaPattern, findings);
        PatternRules.Check($"{path}.table-pattern", filter.TablePattern, findings);
        if (filter.Events.IsEmpty && filter.SqlPattern.IsEmpty)
        {
            findings.Add(
                path, "AO-CFG-4110", "names no events.", "Write events: [delete], or sql-pattern: [\"^DROP TABLE\"].");
        }

        foreach ((int index, string word) in filter.Events.Index().Where(item => EventWords.Read(item.Item) is null))
        {
            findings.Add(
                $"{path}.events[{index}]", "AO-CFG-4110", $"is \"{word}\".",
                Spelling.Nearest(word, EventWords.All) is { } near
                    ? $"Did you mean {near}?"
                    : $"Allowed: {string.Join(", ", EventWords.All)}.");
        }

        foreach ((int index, string pattern) in filter.SqlPattern.Index())
        {
            if (PatternRules.WhyNot(pattern, () => LogFilter.Expression(pattern)) is { } problem)
            {
                findings.Add(
                    $"{path}.sql-pattern[{index}]", "AO-CFG-4115", problem,
                    "Write a regular expression such as ^DROP\\s+TABLE.");
            }
        }
    }
}
