using System.Text.Json;
using ActorOrchestrator.DataMigration.Configuration.Reading;
using ActorOrchestrator.MySql.Files;

namespace ActorOrchestrator.DataMigration.Configuration.Rules;

/// <summary>What a task needs, as far as its file alone shows it.</summary>
internal static class TaskRules
{
    public static void Check(TaskConfig task, Findings findings)
    {
        CheckAccepted(task, findings);
        CheckNames(task, findings);
        CheckTarget(task.TargetDatabase, findings);
        CheckModes(task, findings);
        References.Check(task, findings);
        RouteRules.Check(task, findings);
        WithholdingRules.Check(task, findings);
    }

    private static void CheckAccepted(TaskConfig task, Findings findings)
    {
        IEnumerable<string> objections =
            from instance in task.Instances
            from entry in instance.Settings?.Accept ?? AcceptedGaps.None.Entries
            let objection = AcceptedGaps.Objection(entry.Key, entry.Value, TaskGaps.Kinds)
            where objection is not null
            select $"{entry.Key}: {objection}";
        foreach (string objection in objections.Distinct(StringComparer.Ordinal))
        {
            findings.Add(AcceptedGaps.Field, "AO-CFG-4110", "has an invalid entry.", objection);
        }
    }

    private static void CheckNames(TaskConfig task, Findings findings)
    {
        if (task.Name.Length is 0 or > Limits.NameLength)
        {
            findings.Add(
                "name", "AO-CFG-4101", task.Name is "" ? "is missing." : $"has {task.Name.Length} characters.",
                $"Write name: with 1 to {Limits.NameLength} characters.");
        }

        if (task.Instances.IsEmpty)
        {
            findings.Add(
                "mysql-instances", "AO-CFG-4104", "is missing: the task has no source.",
                "Write mysql-instances: with a line like - { source-id: \"replica-01\" } for each source.");
        }

        var known = new HashSet<string>(StringComparer.Ordinal);
        foreach ((int index, TaskInstance instance) in task.Instances.Index())
        {
            string path = $"mysql-instances[{index}].source-id";
            if (instance.SourceId is "")
            {
                findings.Add(path, "AO-CFG-4110", "is missing.", "Write the id of a source.");
            }
            else if (!known.Add(instance.SourceId))
            {
                findings.Add(
                    path, "AO-CFG-4105", $"is \"{instance.SourceId}\" again.",
                    "List each source once, with all its rules.");
            }
        }
    }

    private static void CheckTarget(TargetDatabase target, Findings findings)
    {
        if (target is { Kind: Flavors.MySql, Server: null or { Host: "" } })
        {
            findings.Add(
                "target-database.host", "AO-CFG-4103", "is missing.",
                "Write target-database: { host: db3, port: 3306, user: dm }.");
        }
        else if (target.Server is { } server)
        {
            ServerRules.Check("target-database", server, findings);
        }
        else if (target is { Kind: "files", Directory: "" })
        {
            findings.Add(
                "target-database", "AO-CFG-4103", "has no directory.",
                "Write target-database: { kind: files, directory: ./downstream }.");
        }
    }

    private static void CheckModes(TaskConfig task, Findings findings)
    {
        if (task.StrictOptimisticShardMode && task.ShardMode is not ShardMode.Optimistic)
        {
            findings.Add(
                "strict-optimistic-shard-mode", "AO-CFG-4112", "is true, but shard-mode is not optimistic.",
                "Write shard-mode: optimistic, or leave this out.");
        }

        string[] modes =
        [
            .. task.Instances
                .SelectMany(instance => References.NamesIn(instance, "loader-config-name").DefaultIfEmpty(""))
                .Select(loader => ModeOf(task, "loaders", loader, "import-mode", "logical"))
                .Distinct(StringComparer.Ordinal),
        ];
        if (modes.Length > 1)
        {
            findings.Add(
                "loaders", "AO-CFG-4113", $"has different import modes: {string.Join(", ", modes)}.",
                "Write the same import-mode for all instances.");
        }
    }

    private static string ModeOf(TaskConfig task, string field, string name, string mode, string fallback) =>
        task.Unknown?.TryGetValue(field, out JsonElement all) is true && all.ValueKind is JsonValueKind.Object
            && all.TryGetProperty(name, out JsonElement one) && one.ValueKind is JsonValueKind.Object
            && one.TryGetProperty(mode, out JsonElement value)
            ? value.ToString()
            : fallback;
}
