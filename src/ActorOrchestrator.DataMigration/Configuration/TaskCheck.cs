using ActorOrchestrator.DataMigration.Configuration.Reading;
using ActorOrchestrator.DataMigration.Configuration.Rules;

namespace ActorOrchestrator.DataMigration.Configuration;

/// <summary>What can be wrong with a task when it is started: what its file shows, and what only the cluster knows.
/// </summary>
internal static class TaskCheck
{
    /// <summary>All that forbids the task.</summary>
    /// <param name="task">As it was written.</param>
    /// <param name="sourceOf">The configuration of a source; null for one that is not configured.</param>
    public static ImmutableArray<ConfigError> Run(TaskConfig task, Func<string, SourceConfig?> sourceOf)
    {
        var findings = new Findings("");
        TaskRules.Check(task, findings);
        foreach ((int index, TaskInstance instance) in task.Instances.Index())
        {
            string path = $"mysql-instances[{index}].source-id";
            if (sourceOf(instance.SourceId) is not { } source)
            {
                findings.Add(
                    path, "AO-CFG-4111", $"is \"{instance.SourceId}\", which is not configured.",
                    "Type `ao dm source add <file>`, or `ao dm source list` to see all.");
            }
            else if (source.Flavor is not Flavors.EventLog)
            {
                findings.Add(
                    path, "AO-CFG-4126",
                    $"is \"{instance.SourceId}\" of flavor {source.Flavor}, which is not supported yet.",
                    $"Allowed: sources of flavor {Flavors.EventLog}.");
            }
            else if (task.TaskMode is TaskMode.Incremental)
            {
                CheckStart($"mysql-instances[{index}].{LogStart.Field}", instance, findings);
            }
        }

        return findings.All;
    }

    private static void CheckStart(string path, TaskInstance instance, Findings findings)
    {
        try
        {
            LogStart.Of(instance);
        }
        catch (FormatException wrong)
        {
            findings.Add(
                path, "AO-CFG-4110", wrong.Message,
                "Write meta: { binlog-name: 000001.jsonl, binlog-pos: 0 } with a file of its log, or leave it out.");
        }
    }
}
