namespace ActorOrchestrator.DataMigration.Configuration.Rules;

/// <summary>Finds what a task says in vain: today nothing heeds it, or another rule wins. The task works without it,
/// but people should not learn that from their rows.</summary>
internal static class TaskWarnings
{
    /// <summary>A sentence for each, with its code.</summary>
    /// <param name="task">Without errors.</param>
    /// <param name="sourceOf">The configuration of a source; null if all are event logs.</param>
    public static ImmutableArray<string> Of(TaskConfig task, Func<string, SourceConfig?>? sourceOf = null)
    {
        bool[] areServers = [.. task.Instances.Select(one => sourceOf?.Invoke(one.SourceId)?.From.Server is not null)];
        IEnumerable<IdleField> idle =
            new IdleSettings(task, areServers.Contains(true)).All().Concat(Meta(task, areServers));
        return [.. IdleField.Sentences(idle).Concat(Lists(task)).Select(warning => $"AO-CFG-4129  {warning}")];
    }

    private static IEnumerable<IdleField> Meta(TaskConfig task, bool[] areServers)
    {
        if (task.MetaSchema is not "dm_meta" && task.TargetDatabase.Server is null)
        {
            yield return new("meta-schema", "checkpoints are stored with the rows");
        }

        foreach ((int index, TaskInstance instance) in task.Instances.Index()
            .Where(one => one.Item.Settings?.Meta is not null || one.Item.Unknown?.ContainsKey(LogStart.Field) is true))
        {
            string path = $"mysql-instances[{index}].meta";
            if (task.TaskMode is not TaskMode.Incremental)
            {
                yield return new(path, "it only applies with task-mode: incremental");
            }
            else if (!areServers[index] && LogStart.Text(instance, "binlog-name") is "")
            {
                yield return new(path, "an event log is read from binlog-name and binlog-pos on");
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
                if (NameRules.UnmigratedSchemas.Contains(schema))
                {
                    yield return $"{at} has no effect: schema {schema} is a system schema, and is never migrated.";
                }
                else if (isTable && schemas is not [] && IsApart(new NamePattern(schema, matching), schemas))
                {
                    yield return $"{at} has no effect: do-dbs leaves schema {schema} out. Add it there, too.";
                }
            }
        }
    }

    /// <summary>Whether no name can match a pattern and one of some others; false also if nobody can tell.</summary>
    private static bool IsApart(NamePattern one, NamePattern[] others) =>
        others.All(other => one.CommonWith(other) is null && (one.IsName || !(one.IsExpression || other.IsExpression)));
}
