using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.DataMigration.Master;

/// <summary>Writes the failures and recoveries in workers' reports into the journal. A report ends with its worker and
/// forgets an error when it passes, so the journal is the only trace of a failure at night.</summary>
internal sealed class FailureJournal(DmKeys keys)
{
    /// <summary>Stands in its entries where others have their component.</summary>
    public const string Name = "err";

    private const int EntriesOfGroup = 50;
    private const int MaxReason = 1_000;

    private readonly Dictionary<SubtaskId, (HealthState Health, string Code)> _failing = [];

    public ImmutableArray<PatchGroup> Note(MasterTick tick)
    {
        List<(string Task, string Cause)> entries = [];
        foreach ((SubtaskId id, ReportRecord report) in ChangedReports(tick.Snapshot))
        {
            if (CauseOf(id, report) is { } cause && !IsJournaled(tick, id, report))
            {
                entries.Add((id.Task, cause));
            }
        }

        if (_failing.Count > 0 && tick.Snapshot.Changes.Touches(keys.Subtasks))
        {
            foreach (SubtaskId stopped in _failing.Keys.Where(id => keys.MadeAt(tick.Snapshot, id) == 0).ToArray())
            {
                _failing.Remove(stopped);
            }
        }

        return
        [
            .. entries.Chunk(EntriesOfGroup).Select((chunk, index) => chunk.Aggregate(
                tick.Group($"{index}"), (group, entry) => tick.Journaled(group, $"task:{entry.Task}", entry.Cause))),
        ];
    }

    private static string Prefix(SubtaskId id, ReportRecord report) =>
        $"On {id.Source} it {(report.Health() is HealthState.Failed ? "has failed with" : "retries after")} "
        + $"{report.Code}: ";

    private IEnumerable<(SubtaskId Id, ReportRecord Report)> ChangedReports(Snapshot snapshot)
    {
        foreach (KeyChange change in snapshot.Changes)
        {
            if (keys.Reports.TryParse(change.Key, out ReportId id) && !id.Subtask.IsRelay
                && keys.ReportOf(snapshot, id.Worker, id.Subtask) is { } report)
            {
                yield return (id.Subtask, report);
            }
        }
    }

    private string? CauseOf(SubtaskId id, ReportRecord report)
    {
        HealthState health = report.Health();
        if (health is not (HealthState.Failed or HealthState.Retrying))
        {
            bool hasRecovered = health is HealthState.Normal or HealthState.Finished && _failing.Remove(id);
            return hasRecovered ? $"On {id.Source} it has recovered." : null;
        }

        bool isNew = _failing.GetValueOrDefault(id) != (health, report.Code);
        _failing[id] = (health, report.Code);
        return isNew ? Prefix(id, report) + report.Error[..Math.Min(report.Error.Length, MaxReason)] : null;
    }

    // A new leader meets the failures that the last one has seen. The last entry about the subtask tells which.
    private bool IsJournaled(MasterTick tick, SubtaskId id, ReportRecord report) =>
        report.Code is not "" && (tick.Snapshot.Revision == tick.FirstRevision || WasStoredEarlier(tick, id))
        && tick.Snapshot.All(keys.Journal).Select(entry => entry.Value)
            .LastOrDefault(entry => entry.Component is Name
                && entry.Subject.Equals($"task:{id.Task}", StringComparison.Ordinal)
                && entry.Cause.StartsWith($"On {id.Source} ", StringComparison.Ordinal)) is { } last
        && last.Cause.StartsWith(Prefix(id, report), StringComparison.Ordinal);

    // If the worker has stopped with the last leader, the next worker reports the failure after this term has begun.
    private bool WasStoredEarlier(MasterTick tick, SubtaskId id) => keys.FailureOf(tick.Snapshot, id) is not null
        && tick.Snapshot.Find(keys.Failures.At(id).Key)?.ModRevision <= tick.FirstRevision;
}
