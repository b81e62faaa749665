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
                    "Run `ao dm source add FILE`, or `ao dm source list` to see all.");
            }
            else if (Flavors.IsServer(source.Flavor) && source.From.Server is null)
            {
                findings.Add(
                    path, "AO-CFG-4126", $"is \"{instance.SourceId}\", which was stored without a login.",
                    "Run `ao dm source update FILE`.");
            }
            else if (source.From.Server is not null)
            {
                CheckReading(task, index, findings);
            }
            else if (task.TaskMode is TaskMode.Incremental && source.Flavor is Flavors.EventLog)
            {
                CheckStart($"mysql-instances[{index}].{LogStart.Field}", instance, findings);
            }
        }

        return findings.All;
    }

    private static void CheckReading(TaskConfig task, int index, Findings findings)
    {
        var fields = new InstanceFields(task, index);
        if (task.TaskMode is TaskMode.Incremental)
        {
            if (task.Instances[index].Settings?.Meta is { BinlogName: "", BinlogGtid: "" })
            {
                findings.Add(
                    fields.Own.PathOf(LogStart.Field), "AO-CFG-4110", "has neither binlog-name nor binlog-gtid.",
                    "Write one of them, or leave meta out to start at the current position.");
            }

            return;
        }

        KeptFields dumper = fields.Unit("mydumper");
        if (dumper.Text("extra-args").Split(' ', '=').Any(word => word is "--where" or "--no-data" or "-d"))
        {
            findings.Add(
                dumper.PathOf("extra-args"), "AO-CFG-4131",
                "leaves rows out of the full copy, which is not read there: all rows would be copied.",
                "Write the condition as where: beside it; for no rows, where: 'FALSE'.");
        }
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
