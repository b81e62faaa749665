using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Master;
using ActorOrchestrator.DataMigration.Scheduling.Commands;

namespace ActorOrchestrator.DataMigration.Scheduling.Operations;

/// <summary>Brings transfers to their end: tasks pause, the source moves in one step, tasks go on.</summary>
/// <remarks>Until the source moves, everything can be taken back, and is if anything is not as it was.</remarks>
internal sealed class TransferSteps(MasterTick tick, SchedulerView view)
{
    private const string Resuming = "resuming";

    /// <returns>Null if it has to wait.</returns>
    public PatchGroup? Continue(string id, OperationRecord record, MigrationCommand.TransferSource command)
    {
        PatchGroup group = tick.Group($"step/{id}");
        if (record.Step is Resuming)
        {
            return Resume(group, id, record);
        }

        SourceView? source = view.Source(command.Source);
        WorkerView? target = view.Worker(command.Worker);
        if (source?.Bound is { } bound && bound.Worker == target)
        {
            return Resume(group, id, record with { Result = $"{source.Id} is on {target.Name}." });
        }

        if (WhyNot(id, record, source, target) is { } refusal)
        {
            return Resume(
                group, id, record with { Code = refusal.Code, Result = $"Nothing has moved. {refusal.Message}" });
        }

        ImmutableArray<string> running = [.. record.Memory.Where(task => StageOf(source!, task) is Stage.Running)];
        if (running.Length > 0)
        {
            return Transfers.SetStages(group, tick.Keys, source!.Id, running, Stage.Running, Stage.Paused);
        }

        if (!record.Memory.All(task => StageOf(source!, task) is null || Transfers.ReportOf(view, source!, task) is
            { Stage: Stage.Paused or Stage.Finished or Stage.Stopped }))
        {
            return null;
        }

        Replacement move = Transfers.Plan(view, source!.Bound!.Worker.Name, source.Id, target!.Name, "");
        group = move.Write(group, Transfers.Writer(tick));
        return tick.Journaled(
            Resume(group, id, record with { Result = $"{source.Id} is on {target.Name}." }),
            $"source:{source.Id}", $"The source moves from {source.Bound.Worker.Name} to {target.Name} on request.");
    }

    /// <summary>Takes a transfer back.</summary>
    public PatchGroup Cancel(PatchGroup group, string id, OperationRecord record) =>
        Resume(group, id, record with { Code = Refusal.Stale, Result = "Nothing has moved: it was cancelled." });

    private Ruling.Refuse? WhyNot(string id, OperationRecord record, SourceView? source, WorkerView? target)
    {
        KeyState? began = view.Snapshot.Find(tick.Keys.Operations.At(id).Key);
        if (source?.Bound is not { } bound || bound.Epoch >= began?.CreateRevision)
        {
            return new Ruling.Refuse("AO-SCH-4026", "The worker that served the source was lost during the transfer.");
        }

        if (began?.ModRevision <= tick.FirstRevision)
        {
            return new Ruling.Refuse(Refusal.Stale, "The leader changed during the transfer. Run the command again.");
        }

        long now = tick.Now.ToUnixTimeMilliseconds();
        return !StoredDeadline.IsAhead(record.Deadline, tick.Options.TransferPauseTimeout, now)
            ? new Ruling.Refuse("AO-SCH-4032", "The tasks did not pause in time. See ao dm status.")
            : target is null ? new Ruling.Refuse("AO-SCH-4004", "The target worker was removed.")
            : Transfers.Plan(view, bound.Worker.Name, source.Id, target.Name, "").Refusal
                ?? Transfers.WhyAgainstRules(source.Place, target);
    }

    private Stage? StageOf(SourceView source, string task) =>
        tick.Snapshot.Get(tick.Keys.SubtaskStages, new SubtaskId(source.Id, task)) is Lookup<StageRecord>.Found found
            ? found.Value.Expect
            : null;

    // What it has paused goes on: on the new worker, or on the old one.
    private PatchGroup Resume(PatchGroup group, string id, OperationRecord record)
    {
        string source = ((MigrationCommand.TransferSource)record.Command).Source;
        ImmutableArray<string> left = [.. record.Memory.Skip(Limits.StagesPerStep)];
        return Transfers.SetStages(group, tick.Keys, source, record.Memory, Stage.Paused, Stage.Running)
            .Mutate(tick.Keys.Operations, id, _ => Patch.Set(record with
            {
                Step = left.IsEmpty ? "done" : Resuming,
                Memory = left,
                IsOver = left.IsEmpty,
                Ended = left.IsEmpty ? tick.Now.ToUnixTimeMilliseconds() : 0,
            }));
    }
}
