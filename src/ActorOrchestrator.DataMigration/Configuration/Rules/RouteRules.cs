using ActorOrchestrator.DataMigration.Configuration.Reading;

namespace ActorOrchestrator.DataMigration.Configuration.Rules;

/// <summary>Routes and lists with patterns that can be read, and routes that do not contradict each other.</summary>
internal static class RouteRules
{
    public static void Check(TaskConfig task, Findings findings)
    {
        foreach ((string name, RouteRule rule) in task.Routes)
        {
            string path = $"routes.{name}";
            if (rule.SchemaPattern is "")
            {
                findings.Add(
                    $"{path}.schema-pattern", "AO-CFG-4110", "is missing.",
                    "Write a schema pattern, such as shard_*.");
            }

            PatternRules.Check($"{path}.schema-pattern", rule.SchemaPattern, findings);
            PatternRules.Check($"{path}.table-pattern", rule.TablePattern, findings);
            CheckColumns(path, task, rule, findings);
        }

        foreach ((string name, BlockAllowList list) in task.BlockAllowList)
        {
            string path = $"block-allow-list.{name}";
            CheckPatterns($"{path}.do-dbs", list.DoDbs, findings);
            CheckPatterns($"{path}.ignore-dbs", list.IgnoreDbs, findings);
            CheckTables($"{path}.do-tables", list.DoTables, findings);
            CheckTables($"{path}.ignore-tables", list.IgnoreTables, findings);
        }

        foreach ((string name, EventFilter filter) in task.Filters)
        {
            FilterRules.Check($"filters.{name}", filter, findings);
        }

        foreach ((string name, ExpressionFilter filter) in task.ExpressionFilter)
        {
            ExpressionRules.Check($"expression-filter.{name}", filter, findings);
        }

        foreach ((int index, TaskInstance instance) in task.Instances.Index())
        {
            CheckTargets($"mysql-instances[{index}].route-rules", task, instance, findings);
        }
    }

    private static void CheckColumns(string route, TaskConfig task, RouteRule rule, Findings findings)
    {
        HashSet<string> taken = new(StringComparer.OrdinalIgnoreCase);
        foreach ((string what, NameColumn column) in ShardColumns.Of(rule))
        {
            string path = $"{route}.extract-{what}";
            string? problem = PatternRules.WhyNot(column.Regexp, () => ShardColumns.Expression(column.Regexp))
                ?? (ShardColumns.Expression(column.Regexp).GetGroupNumbers() is [_] ? "has no group." : null);
            if (problem is not null)
            {
                findings.Add(
                    $"{path}.{what}-regexp", "AO-CFG-4115", problem,
                    "Write a regular expression whose groups are the value, such as (.*).");
            }

            if (column.TargetColumn.Length is 0 or > Limits.NameLength || !taken.Add(column.TargetColumn))
            {
                findings.Add(
                    $"{path}.target-column", "AO-CFG-4110", "is missing, too long, or used twice.",
                    $"Write the name of a new column, such as c_{what}.");
            }

            if (task.TargetDatabase.Kind is "files" or "memory")
            {
                findings.Add(path, "AO-CFG-4131", "needs a server as the target.", "Remove it.");
            }
        }
    }

    private static void CheckTables(string path, ImmutableArray<TableRule> rules, Findings findings)
    {
        CheckPatterns(path, [.. rules.Select(rule => rule.DbName)], findings, ".db-name");
        CheckPatterns(path, [.. rules.Select(rule => rule.TblName)], findings, ".tbl-name");
    }

    private static void CheckPatterns(
        string path, ImmutableArray<string> patterns, Findings findings, string field = "")
    {
        foreach ((int index, string pattern) in patterns.Index())
        {
            PatternRules.Check($"{path}[{index}]{field}", pattern, findings);
        }
    }

    /// <summary>Two routes of one source must not lead one table to two places. What only a regular expression can tell
    /// is noticed when the table is there.</summary>
    private static void CheckTargets(string path, TaskConfig task, TaskInstance instance, Findings findings)
    {
        Matching matching = task.CaseSensitive ? Matching.SameCase : Matching.AnyCase;
        (string Name, TableRoute Route)[] routes =
        [
            .. from name in instance.RouteRules.Distinct(StringComparer.Ordinal)
               let rule = task.Routes.GetValueOrDefault(name)
               where rule is not null && PatternRules.WhyNot(rule.SchemaPattern) is null
                   && PatternRules.WhyNot(rule.TablePattern) is null
               select (name, new TableRoute(rule, matching)),
        ];
        for (int i = 0; i < routes.Length; i++)
        {
            for (int j = i + 1; j < routes.Length; j++)
            {
                if (routes[i].Route.CommonWith(routes[j].Route) is { } table
                    && routes[i].Route.Target(table) is var one && routes[j].Route.Target(table) is var other
                    && one != other)
                {
                    findings.Add(
                        path, "AO-CFG-4114",
                        $"routes a table such as {table} to {one} by {routes[i].Name}, and to {other} by "
                        + $"{routes[j].Name}.",
                        "Change their patterns so that only one of them matches it.");
                    return;
                }
            }
        }
    }
}
