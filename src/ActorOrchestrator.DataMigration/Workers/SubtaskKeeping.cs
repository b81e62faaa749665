using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Workers.Relaying;

namespace ActorOrchestrator.DataMigration.Workers;

/// <summary>Makes the orders for the runners of one source, and writes what they have to say to others.</summary>
internal static class SubtaskKeeping
{
    public static IEnumerable<(SubtaskId Id, SubtaskOrder Order)> Of(WorkerTick work, BoundRecord bound)
    {
        RelayUse relay = RelayKeeping.IsRelayed(work, bound.Source) ? RelayUse.Read : RelayUse.None;
        long epochOffset = work.Keys.Restore.EpochOffset(work.Snapshot);
        foreach ((SubtaskId id, Lookup<StageRecord>.Found stage) in
            work.Snapshot.Entries(work.Keys.SubtaskStages, bound.Source))
        {
            if (stage.Value.Expect is not (Stage.Running or Stage.Paused)
                || work.Snapshot.Get(work.Keys.Subtasks, id) is not Lookup<SubtaskConfig>.Found config)
            {
                continue;
            }

            SubtaskStatus? status = work.Crew.Subtasks.GetValueOrDefault(id);
            ImmutableArray<DdlAnswer> answers = status is { IsOpen: true } && status.Epoch == bound.Epoch
                ? Speak(work, id, config.Value, status.Runner)
                : [];
            yield return (id, new SubtaskOrder(
                bound.Epoch, config.Value, stage.Value.Expect is Stage.Paused, stage.State.ModRevision)
            {
                Statements = (work.Snapshot.Get(work.Keys.Statements, id) as Lookup<StatementRecord>.Found)?.Value,
                Forced = [.. ForcedKeeping.Of(work, new ShardId(id.Task, id.Source))],
                CopyOrder = CopyOrderOf(work, id),
                Answers = answers,
                Others = config.Value.HasMembership ? new(work.Keys, work.Snapshot, id) : OtherSources.None,
                Relay = relay,
                EpochOffset = epochOffset,
                StartRevision = stage.State.CreateRevision,
                Revisions = work.Keys.RevisionsOf(work.Snapshot, id),
                Failure = work.Keys.FailureOf(work.Snapshot, id),
            });
        }
    }

    private static ImmutableArray<DdlAnswer> Speak(
        WorkerTick work, SubtaskId id, SubtaskConfig config, RunnerStatus runner)
    {
        var shard = new ShardId(id.Task, id.Source);
        TellDump(work, shard, runner.HasDump);
        ForgetCopyOrder(work, id, runner.CopyOrder);
        if (!ForcedKeeping.Settle(work, shard, runner)
            || !TableKeeping.Register(work, shard, config.ShardMode, runner) || config.ShardMode is ShardMode.None
            || runner.Ddl is { Length: > Limits.InfoLength })
        {
            return [];
        }

        ImmutableArray<DdlAnswer> answers = config.ShardMode is ShardMode.Pessimistic
            ? PessimistShard.Speak(work, shard, runner)
            : OptimistShard.Speak(work, shard, runner);

        // A table that is about to be emptied need not execute a DDL first.
        return work.Snapshot.ValueOf(work.Keys.Memberships, shard) is { } orders && orders.Ticket == runner.Ticket
            ? answers.Insert(0, new DdlAnswer.Membership(orders))
            : answers;
    }

    private static CopyOrder? CopyOrderOf(WorkerTick work, SubtaskId id) =>
        work.Snapshot.Get(work.Keys.CopyOrders, id) is Lookup<CopyOrderRecord>.Found found
            ? new CopyOrder(found.Value.Tables, found.State.ModRevision) { Targets = found.Value.Targets }
            : null;

    private static void ForgetCopyOrder(WorkerTick work, SubtaskId id, long taken)
    {
        if (CopyOrderOf(work, id)?.Revision == taken)
        {
            work.Write(work.Working(new ShardId(id.Task, id.Source), "copy").Mutate(
                work.Keys.CopyOrders, id, now => now is Lookup<CopyOrderRecord>.Found found
                    && found.State.ModRevision == taken
                    ? Patch.Delete
                    : Patch.Abort("AO-SCH-4041", "More tables were requested concurrently.")));
        }
    }

    /// <summary>Dump files tie the source to this worker until they are loaded.</summary>
    private static void TellDump(WorkerTick work, ShardId shard, bool hasDump)
    {
        bool isTold = work.Snapshot.Get(work.Keys.LoadTasks, shard) is Lookup<LoadRecord>.Found found
            && found.Value.Worker.Equals(work.Worker, StringComparison.Ordinal);
        if (isTold != hasDump)
        {
            work.Write(work.Working(shard, "dump").Mutate(
                work.Keys.LoadTasks, shard,
                _ => hasDump ? Patch.Set(new LoadRecord(work.Worker)) : Patch.Delete));
        }
    }
}
