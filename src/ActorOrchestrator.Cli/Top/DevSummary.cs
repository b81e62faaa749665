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
    /// <param name="jobs">The check of the jobs; null if there was none, or it was stopped before its end.</param>
    public static Report Of(ClusterView cluster, TimeSpan took, int? rows, FailoverResult? jobs = null)
    {
        MergeView merge = cluster.Merge;
        var subtasks = new Report(
            ["task", "source", "worker", "stage", "events", "rows"],
            [.. merge.Subtasks.Select(Subtask)]);
        string end = rows is { } equal
            ? $"All {Number(equal)} rows match their sources"
            : "Stopped before the merge was complete";
        string mergeLine = $"{end}: {Number(merge.Events)} events in {Number(Math.Round(took.TotalSeconds, 1))} s.";
        string accountsLine = jobs?.Accounts is { } accounts ? $"\n{accounts.Summary}, as at the start." : "";
        return subtasks with
        {
            Note = jobs is null ? mergeLine : $"{mergeLine}\n{JobsLine(jobs)}{accountsLine}",
            Document = new JsonObject
            {
                ["isMerged"] = rows is not null,
                ["rows"] = rows,
                ["events"] = merge.Events,
                ["seconds"] = Values.Json(took),
                ["subtasks"] = JsonText.Document(subtasks),
                ["killed"] = jobs?.Killed,
                ["checkedJobs"] = jobs?.Checked,
                ["resumedJobs"] = jobs?.Resumed,
                ["checkedEntities"] = jobs?.Accounts?.Balances.Length,
            },
        };
    }

    /// <summary>What was verified about the jobs, and what was not.</summary>
    public static string JobsLine(FailoverResult jobs) => jobs switch
    {
        { Killed: { } killed } => $"Each job of the killed member {killed} resumed from its checkpoint "
            + $"({jobs.Resumed} moved), and all {jobs.Checked} jobs made progress.",
        { Checked: 0 } => $"No member was killed and the jobs were not checked, because {jobs.WhyNoKill}.",
        _ => $"All {jobs.Checked} jobs made progress. No member was killed, because {jobs.WhyNoKill}.",
    };

    private static Row Subtask(SubtaskView one) => new(
        one.Config.Task, one.Config.Source, one.Worker, $"{one.Stage}".ToLowerInvariant(), one.Events, one.Rows);

    private static string Number(object number) => Values.ForPeople(number, default);
}
