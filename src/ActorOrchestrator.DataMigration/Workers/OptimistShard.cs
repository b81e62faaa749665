using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.ShardDdl.Optimism;
using ActorOrchestrator.DataMigration.Workers.Sync;

namespace ActorOrchestrator.DataMigration.Workers;

/// <summary>What a worker says and hears about DDLs in optimistic mode.</summary>
internal static class OptimistShard
{
    /// <summary>Stands for the operation of a table that parks without an answer.</summary>
    private const long NoOperation = long.MaxValue;

    public static ImmutableArray<DdlAnswer> Speak(WorkerTick work, ShardId shard, RunnerStatus runner)
    {
        var answers = ImmutableArray.CreateBuilder<DdlAnswer>();
        if (runner.Ddl is { } ddl)
        {
            // This comes first, because freeing a table gives up the wait, and others may rely on its answer.
            answers.AddRange(Settle(work, shard, runner, ddl));
        }

        answers.AddRange(
            from parked in runner.Parked.Keys
            where IsFreed(work, shard, runner, parked)
            select new DdlAnswer.Unpark(parked));
        ForgetRedirects(work, shard, runner);
        CloseSkipped(work, shard, runner);
        return answers.DrainToImmutable();
    }

    private static IEnumerable<DdlAnswer> Settle(WorkerTick work, ShardId shard, RunnerStatus runner, DdlWait ddl)
    {
        Correspondence now = Find(work, shard, ddl.Table);
        if (ddl.Operation > 0)
        {
            return Acknowledge(work, shard, runner, ddl, now);
        }

        if (now.Operation is { } redirect && AwaitsExecutor(work, shard, redirect.Value))
        {
            return [new DdlAnswer.Park(ddl.Position, redirect.State.ModRevision)];
        }

        bool isAnswered = now.Operation?.State.ModRevision >= now.Info?.State.ModRevision;
        if (now.Info is { Value.IgnoreConflict: true } && !isAnswered)
        {
            return []; // The lock has to hear what the table looks like before it hears what becomes of it.
        }

        if (now.Info is not { } info || !IsAbout(info.Value, ddl))
        {
            Tell(work, shard, ddl);
            return [];
        }

        if (now.Operation is not { } operation || !isAnswered)
        {
            return Await(work, shard, ddl); // Not answered yet. To say it again would only put the answer off.
        }

        if (operation.Value.Done)
        {
            // Answered before, and here again: a redirect, or a DDL that an earlier life has not finished.
            Tell(work, shard, ddl);
            return [];
        }

        bool waits = operation.Value.Stage
            is ConflictStage.Detected or ConflictStage.Error or ConflictStage.SkipAndWaitForRedirect;
        if (operation.Value.NeedsCopy)
        {
            return [new DdlAnswer.Behind(ddl.Position)];
        }

        long revision = operation.State.ModRevision;
        if (waits && ShardLeads.TryEndWait(work, shard, runner, ShardMode.Optimistic, _ => true) is { } answer)
        {
            if (ShardLeads.LastChangeOfOthers(work, shard, ddl) < revision)
            {
                return [answer];
            }

            // Refusals are judged again one at a time, so the others may have passed because the conflict is over.
            Tell(work, shard, ddl);
            return [];
        }

        bool isStrict = work.Snapshot.ValueOf(work.Keys.Subtasks, new(shard.Source, shard.Task)) is { IsStrict: true };
        return operation.Value.Stage switch
        {
            ConflictStage.None or ConflictStage.Unlocked =>
                [ShardLeads.Execute(work, shard, ddl, operation.Value.Ddls, revision)],
            ConflictStage.SkipAndWaitForRedirect => [new DdlAnswer.Park(ddl.Position, revision)],

            // It has only run ahead. The shard that has to follow may need this source to read on.
            ConflictStage.Detected or ConflictStage.Error
                when !isStrict && ShardLeads.IsAnyBehind(work, shard, runner) =>
                [new DdlAnswer.Park(ddl.Position, revision)],
            _ => Await(work, shard, ddl),
        };
    }

    /// <summary>A source that went back in its log can meet a DDL before the one that it was told to execute. The
    /// answer may wait for that very order, so the table parks, and the source reads on.</summary>
    private static DdlAnswer[] Await(WorkerTick work, ShardId shard, DdlWait ddl) =>
        OwesOrder(work, shard, ddl.Table) ? [new DdlAnswer.Park(ddl.Position, NoOperation)] : [];

    private static bool OwesOrder(WorkerTick work, ShardId shard, TableName except) =>
        work.Snapshot.Entries(work.Keys.OptimistOperations, shard.Task, shard.Source)
            .Any(one => one.Value.Value.IsOpenOrder && one.Key != TableKeeping.IdOf(shard, except));

    /// <summary>Whatever was decided later than to park a table ends that: it is read again, and asks again.</summary>
    private static bool IsFreed(WorkerTick work, ShardId shard, RunnerStatus runner, TableName parked)
    {
        (Lookup<OptimistInfo>.Found? info, Lookup<OptimistOperation>.Found? told) = Find(work, shard, parked);
        if (told?.Value is { Done: false, Stage: ConflictStage.None or ConflictStage.Unlocked })
        {
            return true;
        }

        if (OwesOrder(work, shard, parked))
        {
            return false;
        }

        if (told is null || told.Value.Stage is ConflictStage.Resolved)
        {
            return told is null || !AwaitsExecutor(work, shard, told.Value);
        }

        bool hasHeardAnswer = told.Value.Done && !(info?.State.ModRevision > told.State.ModRevision);
        return !hasHeardAnswer && runner.Ddl is not { Operation: > 0 };
    }

    /// <summary>An operator can skip a statement that the target has refused. Its order would block the lock forever.
    /// </summary>
    private static void CloseSkipped(WorkerTick work, ShardId shard, RunnerStatus runner)
    {
        if (work.Snapshot.ValueOf(work.Keys.Statements, new SubtaskId(shard.Source, shard.Task)) is not { } replaced
            || !LogPosition.TryParse(runner.Position, out LogPosition cursor))
        {
            return;
        }

        foreach ((ShardTableId id, Lookup<OptimistInfo>.Found info) in
            work.Snapshot.Entries(work.Keys.OptimistInfos, shard.Task, shard.Source))
        {
            var table = new TableName(id.Schema, id.Table);
            if (work.Snapshot.ValueOf(work.Keys.OptimistOperations, id) is { IsOpenOrder: true }
                && LogPosition.TryParse(info.Value.Position, out LogPosition at) && at <= cursor
                && replaced.Replaced.At(at) is not null && runner.Ddl?.Table != table
                && !runner.Parked.ContainsKey(table))
            {
                work.Write(work.Working(shard, $"skipped/{table}")
                    .Mutate(work.Keys.OptimistOperations, id, old => Done(old, redirect: false)));
            }
        }
    }

    /// <summary>Whether a redirected table would get no answer yet, because another one has to execute the DDL first.
    /// It must not hold up its source meanwhile: after a restart, that DDL may be further on in the same log.</summary>
    private static bool AwaitsExecutor(WorkerTick work, ShardId shard, OptimistOperation told) =>
        told is { Stage: ConflictStage.Resolved, Executor: not "" }
        && work.Snapshot.Entries(work.Keys.OptimistOperations, shard.Task).Any(other => other.Key.Name.Is(told.Executor)
            && other.Value.Value is { Stage: ConflictStage.Resolved } or { Stage: ConflictStage.None, Done: false });

    private static bool IsAbout(OptimistInfo info, DdlWait ddl) =>
        info.Position.Equals(ddl.Position, StringComparison.Ordinal) && info.Ddls.SequenceEqual(ddl.Ddls)
        && info.Before.Equals(ddl.Before, StringComparison.Ordinal) && info.After.SequenceEqual(ddl.After)
        && (ddl.IsEmpty || !info.IsEmpty);

    private static void Tell(WorkerTick work, ShardId shard, DdlWait ddl)
    {
        var info = new OptimistInfo(ddl.Target, ddl.Position, ddl.Before)
        {
            Ddls = ddl.Ddls,
            After = ddl.After,
            IsEmpty = ddl.IsEmpty,
        };
        work.Write(work.Working(shard, $"info/{ddl.Table}").Mutate(
            work.Keys.OptimistInfos, TableKeeping.IdOf(shard, ddl.Table), _ => Patch.Set(info)));
    }

    /// <summary>Says that the operation was carried out, and what the table looks like now.</summary>
    private static IEnumerable<DdlAnswer> Acknowledge(
        WorkerTick work, ShardId shard, RunnerStatus runner, DdlWait ddl, Correspondence now)
    {
        // A redirect that came meanwhile is not what was carried out: the table is parked, and it frees it.
        if (ddl.Operation is NoOperation
            || now.Operation is not { Value: { Done: false, Stage: not ConflictStage.Resolved } })
        {
            return [new DdlAnswer.Proceed(ddl.Position)];
        }

        // Nor is a permission that has crossed the parking. Marked as done, it would never free the table.
        if (now.Operation is { Value.Stage: ConflictStage.None or ConflictStage.Unlocked } permission
            && permission.State.ModRevision != ddl.Operation && runner.Parked.ContainsKey(ddl.Table))
        {
            return [new DdlAnswer.Proceed(ddl.Position)];
        }

        ShardTableId id = TableKeeping.IdOf(shard, ddl.Table);
        PatchGroup group = work.Working(shard, $"done/{ddl.Table}")
            .Mutate(work.Keys.OptimistOperations, id, old => Done(old, redirect: false));
        if (runner.Tables.GetValueOrDefault(ddl.Table) is { } table)
        {
            group = group.Mutate(work.Keys.ShardTables, id, _ => Patch.Set(table.ToRecord()));
        }

        work.Write(group);
        return [];
    }

    /// <summary>A redirect has done its work when its table is not parked any more, or never was.</summary>
    private static void ForgetRedirects(WorkerTick work, ShardId shard, RunnerStatus runner)
    {
        foreach ((ShardTableId id, Lookup<OptimistOperation>.Found operation) in
            work.Snapshot.Entries(work.Keys.OptimistOperations, shard.Task, shard.Source))
        {
            var table = new TableName(id.Schema, id.Table);
            if (operation.Value is { Done: false, Stage: ConflictStage.Resolved } && !runner.Parked.ContainsKey(table)
                && runner.Ddl is not { Operation: > 0 })
            {
                work.Write(work.Working(shard, $"redirected/{table}")
                    .Mutate(work.Keys.OptimistOperations, id, old => Done(old, redirect: true)));
            }
        }
    }

    private static PatchResult<OptimistOperation> Done(Lookup<OptimistOperation> old, bool redirect) =>
        old is Lookup<OptimistOperation>.Found { Value: { Done: false } open }
        && open.Stage is ConflictStage.Resolved == redirect
            ? Patch.Set(open with { Done = true })
            : Patch.Unchanged;

    private static Correspondence Find(WorkerTick work, ShardId shard, TableName table)
    {
        ShardTableId id = TableKeeping.IdOf(shard, table);
        return new Correspondence(
            work.Snapshot.Get(work.Keys.OptimistInfos, id) as Lookup<OptimistInfo>.Found,
            work.Snapshot.Get(work.Keys.OptimistOperations, id) as Lookup<OptimistOperation>.Found);
    }

    /// <summary>What a table has asked, and what it was answered.</summary>
    private readonly record struct Correspondence(
        Lookup<OptimistInfo>.Found? Info, Lookup<OptimistOperation>.Found? Operation);
}
