using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.DataMigration.Master;

/// <summary>Copies the progress in workers' reports to keys without a lease, so that a subtask whose worker is gone is
/// not shown as one that has never begun.</summary>
/// <remarks>The leader may die with the worker, so it cannot wait for a report to vanish. Reports change every second;
/// one sweep in ten seconds adds a tenth to their writes, and an idle cluster has none. A new phase is kept at once,
/// and so is the binlog that a paused subtask needs: people pause a task just before they stop its node.</remarks>
internal sealed class ProgressKeeper(DmKeys keys)
{
    private const int KeysOfGroup = 50;
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(10);

    private TimeSpan? _sweptAt;
    private long _sweptRevision;

    /// <returns>What to write now, and when the next sweep is due; null if nothing has changed since the last.
    /// </returns>
    public (ImmutableArray<PatchGroup> Groups, TimeSpan? Again) Keep(Snapshot snapshot, TimeSpan now)
    {
        _sweptAt ??= now;
        if (snapshot.Revision == _sweptRevision)
        {
            return ([], null);
        }

        TimeSpan left = _sweptAt.Value + Interval - now;
        if (left > TimeSpan.Zero)
        {
            return (GroupsOf(NewPhases(snapshot)), left);
        }

        (_sweptAt, _sweptRevision) = (now, snapshot.Revision);
        return (GroupsOf(Differences(snapshot)), null);
    }

    // Runs in every tick, so it looks only at the reports that have changed.
    private IEnumerable<(SubtaskId Id, ProgressRecord? Progress)> NewPhases(Snapshot snapshot)
    {
        foreach (KeyChange change in snapshot.Changes)
        {
            if (keys.Reports.TryParse(change.Key, out ReportId report) && !report.Subtask.IsRelay
                && snapshot.ValueOf(keys.Serving, report.Subtask.Source)?.Worker.Is(report.Worker) is true
                && Reported(snapshot, report.Subtask) is { } now
                && (keys.ProgressOf(snapshot, report.Subtask) is not { } kept
                    || (kept.Unit, kept.IsFinished, kept.NeededBinlog) != (now.Unit, now.IsFinished, now.NeededBinlog)))
            {
                yield return (report.Subtask, now);
            }
        }
    }

    private IEnumerable<(SubtaskId Id, ProgressRecord? Progress)> Differences(Snapshot snapshot)
    {
        foreach (SubtaskId id in snapshot.All(keys.Subtasks).Select(subtask => subtask.Key))
        {
            if (Reported(snapshot, id) is { } progress && progress != snapshot.ValueOf(keys.Progress, id))
            {
                yield return (id, progress);
            }
        }

        foreach (SubtaskId id in snapshot.All(keys.Progress).Select(kept => kept.Key))
        {
            if (keys.MadeAt(snapshot, id) == 0)
            {
                yield return (id, null);
            }
        }
    }

    // Without a unit the runner has not read its checkpoint yet, and its zeros say nothing.
    private ProgressRecord? Reported(Snapshot snapshot, SubtaskId id) =>
        snapshot.ValueOf(keys.Serving, id.Source) is { } serving
        && keys.ReportOf(snapshot, serving.Worker, id) is { Unit: not "" } report
            ? new ProgressRecord(
                keys.MadeAt(snapshot, id), report.Unit, report.Position, report.Events, report.Rows,
                report.Stage is Stage.Finished)
            {
                NeededBinlog = report.Stage is Stage.Paused ? NeededBinlog.Of(report) : null,
            }
            : null;

    private ImmutableArray<PatchGroup> GroupsOf(IEnumerable<(SubtaskId Id, ProgressRecord? Progress)> changes) =>
        [.. changes.Chunk(KeysOfGroup).Select(GroupOf)];

    private PatchGroup GroupOf((SubtaskId Id, ProgressRecord? Progress)[] changes, int index) => changes.Aggregate(
        PatchGroup.Named($"progress/{index}"),
        (group, change) => group.Mutate(
            keys.Progress, change.Id, _ => change.Progress is null ? Patch.Delete : Patch.Set(change.Progress)));
}
