using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.DataMigration.Workers.Reporting;

/// <summary>Finds what is worth a line of log in the reports of a worker, which change with every row.</summary>
internal sealed class SubtaskChanges
{
    // Without the reason: it may hold a duration or a position, and would then be news at each try.
    private readonly Dictionary<SubtaskId, (SubtaskState State, string Unit, string Code, string Lock)> _told = [];

    public List<SubtaskChange> Take(CrewReports reports)
    {
        List<SubtaskChange> changes = [];
        foreach (SubtaskId gone in _told.Keys.Where(id => !reports.Subtasks.ContainsKey(id)).ToArray())
        {
            _told.Remove(gone);
            changes.Add(new SubtaskChange(gone, SubtaskState.Gone));
        }

        foreach ((SubtaskId id, ReportRecord report) in reports.Subtasks)
        {
            if (StateOf(report, reports.Retrying.Contains(id)) is { } state
                && (state, report.Unit, report.Code, report.WaitsFor) is var now
                && !(_told.TryGetValue(id, out var before) && before == now))
            {
                _told[id] = now;
                changes.Add(new SubtaskChange(id, state, report.Unit, report.Position, report.Code, ReasonOf(report)));
            }
        }

        return changes;
    }

    /// <returns>Null on the way from one state to another.</returns>
    private static SubtaskState? StateOf(ReportRecord report, bool isRetrying) => report switch
    {
        { Code: not "" } => isRetrying ? SubtaskState.Retrying : SubtaskState.Failed,
        { Stage: Stage.Paused } => SubtaskState.Paused,
        { Stage: Stage.Finished } => SubtaskState.Finished,
        { Stage: Stage.Running } => ReasonOf(report) is "" ? SubtaskState.Normal : SubtaskState.Waiting,
        _ => null,
    };

    private static string ReasonOf(ReportRecord report) => report switch
    {
        { Error: not "" } => report.Error,
        { WaitsFor: not "" } => $"for the lock {report.WaitsFor}",
        { Parked: [var first, ..] } => $"rows of {first}",
        _ => "",
    };
}

internal enum SubtaskState
{
    Normal,
    Retrying,
    Waiting,
    Paused,
    Failed,
    Finished,

    /// <summary>It does not run on this worker any more.</summary>
    Gone,
}

internal sealed record SubtaskChange(
    SubtaskId Id, SubtaskState State, string Unit = "", string Position = "", string Code = "", string Reason = "");
