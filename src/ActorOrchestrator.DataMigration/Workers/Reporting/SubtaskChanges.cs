using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.DataMigration.Workers.Reporting;

/// <summary>Finds what is worth a line of log in the reports of a worker, which change with every row.</summary>
internal sealed class SubtaskChanges
{
    // Without the reason: it may hold a duration or a position, and would then be news at each try.
    private readonly Dictionary<SubtaskId, (HealthState Health, string Unit, string Code, string Lock)> _told = [];

    public List<SubtaskChange> Take(CrewReports reports)
    {
        List<SubtaskChange> changes = [];
        foreach (SubtaskId gone in _told.Keys.Where(id => !reports.Subtasks.ContainsKey(id)).ToArray())
        {
            _told.Remove(gone);
            changes.Add(new SubtaskChange(gone, Health: null));
        }

        foreach ((SubtaskId id, ReportRecord report) in reports.Subtasks)
        {
            HealthState state = report.Health();
            var now = (state, report.Unit, report.Code, report.WaitsFor);
            bool isInTransit = state is HealthState.Waiting && report.Stage is not Stage.Running;
            if (!isInTransit && !(_told.TryGetValue(id, out var before) && before == now))
            {
                _told[id] = now;
                changes.Add(new SubtaskChange(id, state, report.Unit, report.Position, report.Code, ReasonOf(report)));
            }
        }

        return changes;
    }

    private static string ReasonOf(ReportRecord report) => report switch
    {
        { Error: not "" } => report.Error,
        { WaitsFor: not "" } => $"for the lock {report.WaitsFor}",
        { Parked: [var first, ..] } => $"rows of {first}",
        _ => "",
    };
}

/// <summary>A line of log. Without a health, the subtask does not run on this worker any more.</summary>
internal sealed record SubtaskChange(
    SubtaskId Id, HealthState? Health, string Unit = "", string Position = "", string Code = "", string Reason = "");
