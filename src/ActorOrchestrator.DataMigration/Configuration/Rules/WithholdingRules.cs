using ActorOrchestrator.DataMigration.Configuration.Reading;

namespace ActorOrchestrator.DataMigration.Configuration.Rules;

/// <summary>Refuses a rule that would move what it was written to withhold.</summary>
/// <remarks>What only a regular expression or the source can tell is left to the check of the servers.</remarks>
internal static class WithholdingRules
{
    public const string Code = "AO-CFG-4136";

    /// <summary>YAML reads a list whose only item is commented out as null. DM itself writes <c>[]</c> for the lists
    /// that a task does not use.</summary>
    public static void RefuseBlankLists(Fields rule, params ImmutableArray<string> lists)
    {
        foreach (string name in lists.Where(rule.IsBlank))
        {
            rule.Refuse(name, Code, "has no items, so it withholds nothing.", "Write an item, or remove the field.");
        }
    }

    public static void Check(TaskConfig task, Findings findings)
    {
        Matching matching = task.CaseSensitive ? Matching.SameCase : Matching.AnyCase;
        foreach ((string name, BlockAllowList list) in task.BlockAllowList)
        {
            string path = $"block-allow-list.{name}";
            bool isEmpty =
                list.DoDbs.IsEmpty && list.IgnoreDbs.IsEmpty && list.DoTables.IsEmpty && list.IgnoreTables.IsEmpty;
            if (isEmpty && !findings.HasWithin(path))
            {
                findings.Add(
                    path, Code, "is empty, so the task would move all databases.",
                    "Write do-dbs: [shop], or do-dbs: ['*'] for all of them.");
            }

            CheckSchemas(path, list, matching, findings);
            CheckTables(path, list, matching, findings);
        }
    }

    private static void CheckSchemas(string path, BlockAllowList list, Matching matching, Findings findings)
    {
        foreach ((int index, string ignored) in list.IgnoreDbs.Index())
        {
            if (!NameRules.UnmigratedSchemas.Contains(ignored)
                && list.DoDbs.FirstOrDefault(wanted => Overlap(ignored, wanted, matching)) is { } winner)
            {
                findings.Add(
                    $"{path}.ignore-dbs[{index}]", Code, $"is overridden: do-dbs has {winner}, and takes precedence.",
                    "Keep only one of the two lists. Without do-dbs, all schemas except ignore-dbs are moved.");
            }
        }
    }

    private static void CheckTables(string path, BlockAllowList list, Matching matching, Findings findings)
    {
        foreach ((int index, TableRule ignored) in list.IgnoreTables.Index())
        {
            string at = $"{path}.ignore-tables[{index}]";
            TableRule? winner = list.DoTables.FirstOrDefault(wanted =>
                Overlap(ignored.DbName, wanted.DbName, matching) && Overlap(ignored.TblName, wanted.TblName, matching));
            if (ignored.DbName is "" || ignored.TblName is "")
            {
                findings.Add(
                    at, Code, "lacks db-name or tbl-name, so it withholds nothing.", "Write both; '*' matches all.");
            }
            else if (winner is not null && !NameRules.UnmigratedSchemas.Contains(ignored.DbName))
            {
                findings.Add(
                    at, Code, $"is overridden: do-tables has {winner.DbName}.{winner.TblName}, and takes precedence.",
                    "Keep only one of the two lists. Without do-tables, all tables except ignore-tables are moved.");
            }
        }
    }

    // PatternRules reports a pattern that cannot be read.
    private static bool Overlap(string one, string other, Matching matching) =>
        PatternRules.WhyNot(one) is null && PatternRules.WhyNot(other) is null
        && new NamePattern(one, matching).CommonWith(new NamePattern(other, matching)) is not null;
}
