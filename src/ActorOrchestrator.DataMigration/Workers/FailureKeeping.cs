using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.DataMigration.Workers;

/// <summary>Stores the failure of a subtask for its next worker (decision 0082).</summary>
/// <remarks>An operator may be repairing the target while the source moves. If the next worker tried again, it would
/// write into a half-repaired table.</remarks>
internal static class FailureKeeping
{
    public static void Keep(
        WorkerTick work, SubtaskId id, SubtaskOrder order, SubtaskStatus status, ReportRecord report)
    {
        // Until the runner has heard the latest command, its status may show the failure that the command has ended.
        if (id.IsRelay || status.Epoch != order.Epoch || status.Revisions != order.Revisions)
        {
            return;
        }

        if (status.NeedsOperator && order.Failure is null)
        {
            Write(Patch.Set(new FailureRecord(order.Revisions!, report)));
        }
        else if (!status.NeedsOperator && work.Snapshot.ValueOf(work.Keys.Failures, id) is not null)
        {
            Write(Patch.Delete);
        }

        void Write(PatchResult<FailureRecord> what) => work.Write(
            work.Working(new ShardId(id.Task, id.Source), "failure").Mutate(work.Keys.Failures, id, _ => what));
    }
}
