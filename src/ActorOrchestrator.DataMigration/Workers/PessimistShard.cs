using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.DataMigration.Workers;

/// <summary>What a worker says and hears about a DDL in pessimistic mode: steps 2, 5, 6 and 8 of the
/// sequence.</summary>
internal static class PessimistShard
{
    public static ImmutableArray<DdlAnswer> Speak(WorkerTick work, ShardId shard, RunnerStatus runner)
    {
        if (runner.Ddl is not { } ddl)
        {
            return [];
        }

        var info = work.Snapshot.Get(work.Keys.PessimistInfos, shard) as Lookup<PessimistInfo>.Found;
        var operation = work.Snapshot.Get(work.Keys.PessimistOperations, shard) as Lookup<PessimistOperation>.Found;
        if (ddl.Operation > 0)
        {
            return Acknowledge(work, shard, ddl, info, operation);
        }

        if (info is null || !IsAbout(info.Value, ddl))
        {
            if (operation is not { Value.Done: true })
            {
                Tell(work, shard, ddl);
            }

            return []; // A finished operation belongs to the DDL before, and the master will delete it.
        }

        // P8: what is older than the info was meant for an earlier life of it, and will be written again.
        return operation is not { Value.Done: false } || operation.State.ModRevision < info.State.ModRevision
            ? []
            : operation.Value.Exec
                ? [new DdlAnswer.Execute(ddl.Position, operation.Value.Ddls, operation.State.ModRevision)]
                : [new DdlAnswer.Skip(ddl.Position, operation.State.ModRevision)];
    }

    private static bool IsAbout(PessimistInfo info, DdlWait ddl) =>
        info.Position.Equals(ddl.Position, StringComparison.Ordinal) && info.Ddls.SequenceEqual(ddl.Ddls);

    private static void Tell(WorkerTick work, ShardId shard, DdlWait ddl)
    {
        var info = new PessimistInfo(ddl.Target, ddl.Position) { Ddls = ddl.Ddls };
        work.Write(work.Working(shard, "info")
            .Require(
                work.Keys.PessimistOperations, shard,
                now => now is Lookup<PessimistOperation>.Found { Value.Done: true }
                    ? Requirement.Abort("AO-DDL-5010", "The previous DDL's operation has not been deleted yet.")
                    : Requirement.Met)
            .Mutate(work.Keys.PessimistInfos, shard, _ => Patch.Set(info)));
    }

    /// <summary>Says that the operation was carried out. It may be said again.</summary>
    private static ImmutableArray<DdlAnswer> Acknowledge(
        WorkerTick work, ShardId shard, DdlWait ddl, Lookup<PessimistInfo>.Found? info,
        Lookup<PessimistOperation>.Found? operation)
    {
        if (info is null && operation is not { Value.Done: false })
        {
            return [new DdlAnswer.Proceed(ddl.Position)];
        }

        work.Write(operation is null
            ? Insist(work, shard, ddl)
            : work.Working(shard, "done")
                .Mutate(
                    work.Keys.PessimistOperations, shard,
                    now => now is Lookup<PessimistOperation>.Found { Value.Done: false } open
                        ? Patch.Set(open.Value with { Done = true })
                        : Patch.Unchanged)
                .Mutate(
                    work.Keys.PessimistInfos, shard,
                    now => now is Lookup<PessimistInfo>.Found ? Patch.Delete : Patch.Unchanged));
        return [];
    }

    /// <summary>An unlock has taken the order back, but too late: the others have to know that the DDLs are executed.
    /// </summary>
    private static PatchGroup Insist(WorkerTick work, ShardId shard, DdlWait ddl) =>
        work.Working(shard, "done")
            .Mutate(work.Keys.PessimistOperations, shard, now => now is Lookup<PessimistOperation>.Absent
                ? Patch.Set(new PessimistOperation(ddl.Target, Exec: true, Done: true) { Ddls = ddl.Ddls })
                : Patch.Abort("AO-DDL-5010", "The leader has sent a newer instruction."))
            .Mutate(work.Keys.PessimistInfos, shard, now => now is Lookup<PessimistInfo>.Found
                ? Patch.Delete
                : Patch.Abort("AO-DDL-5010", "The source is no longer waiting."));
}
