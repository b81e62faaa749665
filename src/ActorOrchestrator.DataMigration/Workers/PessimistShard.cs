using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.ShardDdl;

namespace ActorOrchestrator.DataMigration.Workers;

/// <summary>What a worker says and hears about a DDL in pessimistic mode: steps 2, 5, 6 and 8 of the
/// sequence.</summary>
internal static class PessimistShard
{
    public static ImmutableArray<DdlAnswer> Speak(WorkerTick work, ShardId shard, RunnerStatus runner)
    {
        var info = work.Snapshot.Get(work.Keys.PessimistInfos, shard) as Lookup<PessimistInfo>.Found;
        var operation = work.Snapshot.Get(work.Keys.PessimistOperations, shard) as Lookup<PessimistOperation>.Found;
        if (TryWithdraw(work, shard, runner, info?.Value, operation?.Value) || runner.Ddl is not { } ddl)
        {
            return [];
        }

        if (ddl.Operation > 0)
        {
            return Acknowledge(work, shard, ddl, info, operation);
        }

        if (operation is null && ExecutionOf(work, shard.Task, ddl.Target) is null)
        {
            DdlAnswer? answer = FindOpenRound(work, shard, runner)
                ?? ShardLeads.TryEndWait(work, shard, runner, ShardMode.Pessimistic, source => !WaitsAlike(source))
                ?? FindDeadlock(work, shard, runner, info?.State.ModRevision ?? 0);
            if (answer is not null && !MustAnnounce(answer, info?.Value, ddl))
            {
                return [answer];
            }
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
                ? [ShardLeads.Execute(work, shard, ddl, operation.Value.Ddls, operation.State.ModRevision)]
                : [new DdlAnswer.Skip(ddl.Position, operation.State.ModRevision)];

        bool WaitsAlike(string source) => source.Is(shard.Source)
            || work.Snapshot.ValueOf(work.Keys.PessimistInfos, shard with { Source = source })?.Ddls
                .SequenceEqual(ddl.Ddls) is true;
    }

    /// <summary>A shard that drops a unique key alone publishes its new definition only afterwards. Meanwhile another
    /// source would find that all shards have a key which the target lacks, and add it again. The info prevents that.
    /// </summary>
    private static bool MustAnnounce(DdlAnswer answer, PessimistInfo? info, DdlWait ddl) =>
        answer is DdlAnswer.Behind && (info is null || !IsAbout(info, ddl))
        && ShardDdls.DropsUniqueKey(ddl.Ddls, TableSchema.Parse(ddl.Before));

    /// <summary>A source can turn to another lock, after a restart or a yield, just as the leader has the first one
    /// executed. The others enter no further lock until it has returned and skipped those DDLs.</summary>
    private static DdlAnswer.Yield? FindOpenRound(WorkerTick work, ShardId shard, RunnerStatus runner) => work.Snapshot
        .Entries(work.Keys.PessimistOperations, shard.Task).Select(entry => entry.Value)
        .Where(told => told.Value.Exec && told.Value.Members.Contains(shard.Source, StringComparer.Ordinal)
            && told.State.ModRevision > runner.YieldedAt)
        .Select(told => new DdlAnswer.Yield(runner.Ddl!.Position, told.Value.Target, told.State.ModRevision))
        .FirstOrDefault();

    /// <summary>A source can wait in only one lock. If two wait for each other, all follow the newest info. One that
    /// cannot do so asks again, and so has the newest. Among infos of one transaction, the last source's counts.
    /// </summary>
    private static DdlAnswer.Yield? FindDeadlock(WorkerTick work, ShardId shard, RunnerStatus runner, long askedAt)
    {
        DdlWait own = runner.Ddl!;
        Lookup<PessimistInfo>.Found? newest = work.Snapshot.Entries(work.Keys.PessimistInfos, shard.Task)
            .Where(other => other.Key != shard && IsMember(other.Key, own.Target)
                && IsMember(shard, other.Value.Value.Target)
                && ExecutionOf(work, shard.Task, other.Value.Value.Target) is null)
            .Where(other => other.Value.State.ModRevision > askedAt
                || (other.Value.State.ModRevision == askedAt
                    && string.CompareOrdinal(other.Key.Source, shard.Source) > 0))
            .OrderBy(other => other.Value.State.ModRevision).ThenBy(other => other.Key.Source, StringComparer.Ordinal)
            .Select(other => other.Value).LastOrDefault();
        return newest is not null && newest.Value.Target != own.Target && newest.State.ModRevision > runner.YieldedAt
                ? new DdlAnswer.Yield(own.Position, newest.Value.Target, newest.State.ModRevision)
                : null;

        bool IsMember(ShardId source, TableName target) =>
            work.Snapshot.ValueOf(work.Keys.ShardSources, source)?.Targets.Contains(target) is true;
    }

    /// <summary>Takes the source out of a round that it has left without an answer, such as for a new copy. If another
    /// source executes the DDLs for it, it counts as having skipped them.</summary>
    private static bool TryWithdraw(
        WorkerTick work, ShardId shard, RunnerStatus runner, PessimistInfo? info, PessimistOperation? operation)
    {
        DdlWait? ddl = runner.Ddl;
        PessimistOperation? expecting = work.Snapshot.Entries(work.Keys.PessimistOperations, shard.Task)
            .Where(entry => entry.Key != shard).Select(entry => entry.Value.Value)
            .FirstOrDefault(told => told.Exec && told.Target != ddl?.Target
                && told.Members.Contains(shard.Source, StringComparer.Ordinal)
                && !runner.Parked.Keys.Any(name => runner.Tables.GetValueOrDefault(name)?.Target == told.Target));
        bool owesSkip = expecting is not null && operation is not { Done: true }
            && (operation is null || operation.Target == expecting.Target);
        bool hasLeft = (info is not null && info.Target != ddl?.Target)
            || (operation is { Done: false } && operation.Target != ddl?.Target);
        if (!owesSkip && !hasLeft)
        {
            return false;
        }

        PessimistOperation? skipped = owesSkip ? expecting! with { Exec = false, Done = true, Members = [] } : null;
        work.Write(work.Working(shard, "withdraw")
            .Mutate(work.Keys.PessimistInfos, shard, now => now is Lookup<PessimistInfo>.Found
                ? Patch.Delete
                : Patch.Unchanged)
            .Mutate(work.Keys.PessimistOperations, shard, now => now switch
            {
                Lookup<PessimistOperation>.Found { Value.Done: true } => Patch.Unchanged,
                _ when skipped is not null => Patch.Set(skipped),
                Lookup<PessimistOperation>.Found => Patch.Delete,
                _ => Patch.Unchanged,
            }));
        return true;
    }

    private static PessimistOperation? ExecutionOf(WorkerTick work, string task, TableName target) => work.Snapshot
        .Entries(work.Keys.PessimistOperations, task).Select(entry => entry.Value.Value)
        .FirstOrDefault(operation => operation.Exec && operation.Target == target);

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
