using System.Text.Json;

namespace ActorOrchestrator.DataMigration.Configuration.Rules;

/// <summary>Finds what a task says in vain: today nothing heeds it, or another rule wins. The task works without it,
/// but people should not learn that from their rows.</summary>
internal static class TaskWarnings
{
    /// <summary>A sentence for each, with its code.</summary>
    /// <param name="task">Without errors.</param>
    public static ImmutableArray<string> Of(TaskConfig task) =>
        [.. Fields(task).Concat(Instances(task)).Concat(Lists(task)).Select(warning => $"AO-CFG-4129  {warning}")];

    private static IEnumerable<string> Fields(TaskConfig task)
    {
        if (task.MetaSchema is not "dm_meta")
        {
            yield return "meta-schema has no effect: checkpoints are stored with the rows.";
        }

        KeyValuePair<string, JsonElement>[] kept =
        [
            .. (task.Unknown ?? Enumerable.Empty<KeyValuePair<string, JsonElement>>())
                .OrderBy(one => one.Key, StringComparer.Ordinal),
        ];
        foreach (string warning in kept.Where(one => References.KeptByTasks.Contains(one.Key))
            .SelectMany(one => Settings(one.Key, one.Value)))
        {
            yield return warning;
        }

        string[] others = [.. kept.Where(one => WantsSomething(one.Key, one.Value)).Select(one => one.Key)];
        foreach (string field in others)
        {
            if (Consequence(field) is { } consequence)
            {
                yield return $"{field} has no effect: {consequence}";
            }
        }

        string[] harmless = [.. others.Where(field => Consequence(field) is null)];
        if (harmless is not [])
        {
            yield return $"No effect: {string.Join(", ", harmless)}.";
        }
    }

    /// <summary>What is false or empty asks for what is done anyway.</summary>
    private static bool WantsSomething(string field, JsonElement value) => !References.KeptByTasks.Contains(field)
        && value.ValueKind is not JsonValueKind.False
        && !(value.ValueKind is JsonValueKind.Array && value.GetArrayLength() is 0);

    /// <summary>What people could miss; null for nothing.</summary>
    private static string? Consequence(string field) => field switch
    {
        "timezone" => "times are copied from the log unchanged.",
        "remove-meta" => "it is an option of ao task start.",
        "online-ddl" => "gh-ost and pt-osc tables are migrated like any other.",
        _ => null,
    };

    private static IEnumerable<string> Settings(string field, JsonElement all)
    {
        foreach (JsonProperty one in all.ValueKind is JsonValueKind.Object ? all.EnumerateObject() : [])
        {
            string[] names =
            [
                .. from setting in one.Value.ValueKind is JsonValueKind.Object ? one.Value.EnumerateObject() : []
                   where (field, setting.Name) is not (("validators", "mode") or ("loaders", "import-mode"))
                   select setting.Value.ValueKind is JsonValueKind.String && setting.Value.GetString() is not ""
                       ? $"{setting.Name} \"{setting.Value}\""
                       : setting.Name,
            ];
            if (names is not [])
            {
                yield return $"{field}.{one.Name} has no effect: {string.Join(", ", names)}."
                    + (field is "mydumpers" ? " Dumps are migrated in full." : "");
            }
        }
    }

    private static IEnumerable<string> Instances(TaskConfig task)
    {
        foreach ((int index, TaskInstance instance) in task.Instances.Index())
        {
            string path = $"mysql-instances[{index}]";
            string[] fields =
            [
                .. (instance.Unknown?.Keys ?? []).Where(field => !References.KeptByInstances.Contains(field))
                    .Order(StringComparer.Ordinal),
            ];
            if (fields.Contains(LogStart.Field, StringComparer.Ordinal))
            {
                if (task.TaskMode is not TaskMode.Incremental)
                {
                    yield return $"{path}.meta has no effect: it only applies with task-mode: incremental.";
                }
                else if (LogStart.Text(instance, "binlog-name") is "")
                {
                    yield return $"{path}.meta has no effect: an event log is read from binlog-name and binlog-pos on.";
                }
            }

            if (fields.Where(field => field is not LogStart.Field).ToArray() is { Length: > 0 } others)
            {
                yield return $"No effect in {path}: {string.Join(", ", others)}.";
            }
        }
    }

    private static IEnumerable<string> Lists(TaskConfig task)
    {
        Matching matching = task.CaseSensitive ? Matching.SameCase : Matching.AnyCase;
        foreach ((string name, BlockAllowList list) in task.BlockAllowList)
        {
            string path = $"block-allow-list.{name}";
            NamePattern[] schemas = [.. list.DoDbs.Select(text => new NamePattern(text, matching))];
            foreach ((int index, string schema) in list.DoDbs.Concat(list.DoTables.Select(rule => rule.DbName)).Index())
            {
                bool isTable = index >= list.DoDbs.Length;
                string at = isTable ? $"{path}.do-tables[{index - list.DoDbs.Length}]" : $"{path}.do-dbs[{index}]";
                if (TableFilter.SystemSchemas.Contains(schema))
                {
                    yield return $"{at} has no effect: schema {schema} is a system schema, and is never migrated.";
                }
                else if (isTable && schemas is not [] && IsApart(new NamePattern(schema, matching), schemas))
                {
                    yield return $"{at} has no effect: do-dbs leaves schema {schema} out. Add it there, too.";
                }
            }

            foreach ((int index, string schema) in list.IgnoreDbs.Index())
            {
                var ignored = new NamePattern(schema, matching);
                if (schemas.FirstOrDefault(wanted => ignored.CommonWith(wanted) is not null) is { } winner)
                {
                    yield return $"{path}.ignore-dbs[{index}] has no effect: do-dbs has {winner}, and takes "
                        + "precedence.";
                }
            }
        }
    }

    /// <summary>Whether no name can match a pattern and one of some others; false also if nobody can tell.</summary>
    private static bool IsApart(NamePattern one, NamePattern[] others) =>
        others.All(other => one.CommonWith(other) is null && (one.IsName || !(one.IsExpression || other.IsExpression)));
}
