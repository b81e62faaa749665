using System.Text.Json;
using ActorOrchestrator.Configuration;
using ActorOrchestrator.DataMigration.Configuration.Reading;

namespace ActorOrchestrator.DataMigration.Configuration.Rules;

/// <summary>Rules and settings are written once, and instances name them: each name must lead to one, and each one must
/// be named.</summary>
internal static class References
{
    /// <summary>Fields that are only kept, but whose names have to be right, too.</summary>
    public static ReadOnlySpan<string> KeptByTasks =>
        new[] { "mydumpers", "loaders", "syncers", "validators" };

    /// <summary>Where instances name them, in the same order.</summary>
    public static ReadOnlySpan<string> KeptByInstances => new[]
    {
        "mydumper-config-name", "loader-config-name", "syncer-config-name", "validator-config-name",
    };

    public static void Check(TaskConfig task, Findings findings)
    {
        Check(task, findings, "routes", [.. task.Routes.Keys], "route-rules", instance => instance.RouteRules);
        Check(
            task, findings, "block-allow-list", [.. task.BlockAllowList.Keys], "block-allow-list",
            instance => instance.BlockAllowList is "" ? [] : [instance.BlockAllowList]);
        Check(task, findings, "filters", [.. task.Filters.Keys], "filter-rules", instance => instance.FilterRules);
        Check(
            task, findings, "expression-filter", [.. task.ExpressionFilter.Keys], "expression-filters",
            instance => instance.ExpressionFilters);
        for (int i = 0; i < KeptByTasks.Length; i++)
        {
            string field = KeptByInstances[i];
            Check(
                task, findings, KeptByTasks[i], NamesIn(task, KeptByTasks[i]), field,
                instance => NamesIn(instance, field));
        }
    }

    /// <summary>The names in a field that is only kept: of an object, in a list, or one.</summary>
    public static ImmutableArray<string> NamesIn(Stored record, string field) =>
        record.Unknown?.TryGetValue(field, out JsonElement value) is not true ? [] : value.ValueKind switch
        {
            JsonValueKind.Object => [.. value.EnumerateObject().Select(entry => entry.Name)],
            JsonValueKind.Array => [.. value.EnumerateArray().Select(entry => entry.ToString())],
            JsonValueKind.Null => [],
            _ => value.ToString() is { Length: > 0 } name ? [name] : [],
        };

    private static void Check(
        TaskConfig task, Findings findings, string field, ImmutableArray<string> known, string naming,
        Func<TaskInstance, ImmutableArray<string>> namesOf)
    {
        var used = new HashSet<string>(StringComparer.Ordinal);
        foreach ((int index, TaskInstance instance) in task.Instances.Index())
        {
            var own = new HashSet<string>(StringComparer.Ordinal);
            ImmutableArray<string> names = namesOf(instance);
            foreach ((int at, string name) in names.Index())
            {
                string path = $"mysql-instances[{index}].{naming}{(names.Length > 1 ? $"[{at}]" : "")}";
                used.Add(name);
                if (!known.Contains(name, StringComparer.Ordinal))
                {
                    findings.Add(
                        path, "AO-CFG-4106", $"is \"{name}\", which is not in {field}.",
                        Spelling.Nearest(name, [.. known]) is { } near
                            ? $"Did you mean {near}?"
                            : $"Define it under {field}: or remove it.");
                }
                else if (!own.Add(name))
                {
                    findings.Add(path, "AO-CFG-4107", $"is \"{name}\" again.", "Remove it.");
                }
            }
        }

        foreach (string unused in known.Where(name => !used.Contains(name)))
        {
            findings.Add(
                $"{field}.{unused}", "AO-CFG-4108", "is not used by any instance.",
                $"Refer to it in {naming} of an instance, or delete it.");
        }
    }
}
