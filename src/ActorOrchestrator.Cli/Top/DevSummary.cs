using System.Text.Json.Nodes;
using ActorOrchestrator.Cli.Dev;
using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.DataMigration.Commands;

namespace ActorOrchestrator.Cli.Top;

/// <summary>What a cluster has done, at its end. Pure.</summary>
internal static class DevSummary
{
    /// <summary>Puts it together.</summary>
    /// <param name="cluster">How it was last.</param>
    /// <param name="took">For how long it worked.</param>
    /// <param name="rows">Rows that were compared with the sources; null if it was stopped before its end.</param>
    public static Report Of(ClusterView cluster, TimeSpan took, int? rows)
    {
        MergeView merge = cluster.Merge;
        var subtasks = new Report(
            ["task", "source", "worker", "stage", "events", "rows"],
            [.. merge.Subtasks.Select(Subtask)]);
        string end = rows is { } equal
            ? $"All {Number(equal)} rows match their sources"
            : "Stopped before the merge was complete";
        return subtasks with
        {
            Note = $"{end}: {Number(merge.Events)} events in {Number(Math.Round(took.TotalSeconds, 1))} s.",
            Document = new JsonObject
            {
                ["isMerged"] = rows is not null,
                ["rows"] = rows,
                ["events"] = merge.Events,
                ["seconds"] = Values.Json(took),
                ["subtasks"] = JsonText.Document(subtasks),
            },
        };
    }

    private static Row Subtask(SubtaskView one) => new(
        one.Config.Task, one.Config.Source, one.Worker, $"{one.Stage}".ToLowerInvariant(), one.Events, one.Rows);

    private static string Number(object number) => Values.ForPeople(number, default);
}
