using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Master;

namespace ActorOrchestrator.DataMigration.ShardDdl.Pessimism;

/// <summary>Writes what comes next in a lock: steps 4, 7 and 9 of the sequence.</summary>
/// <remarks>Each key has its own condition: one that has changed meanwhile is left alone, the others are written.
/// </remarks>
internal static class PessimistRound
{
    /// <summary>Begins the execution of the DDLs by a source; its members are frozen.</summary>
    public static PatchGroup Execute(
        PatchGroup group, DmKeys keys, LockId id, string owner, ImmutableArray<string> ddls,
        ImmutableArray<string> members) =>
        group.Mutate(
            keys.PessimistOperations, new ShardId(id.Task, owner),
            now => now is Lookup<PessimistOperation>.Found { Value.Done: true }
                ? Patch.Abort("AO-SCH-4041", $"{owner} has not finished its previous DDL.")
                : Patch.Set(new PessimistOperation(id.Target, Exec: true) { Ddls = ddls, Members = members }));

    public static IEnumerable<PatchGroup> Next(PessimistLock round, MasterTick tick)
    {
        if (round.IsSynced)
        {
            return [Begin(round, tick)];
        }

        return round.IsOver ? [End(round, tick)] : Tell(round, tick).Concat(Forget(round, tick));
    }

    private static PatchGroup Begin(PessimistLock round, MasterTick tick) => tick.Journaled(
        Execute(
            tick.Group($"execute/{round.Id.Task}/{round.Owner}"), tick.Keys, round.Id, round.Owner, round.Ddls,
            round.Members),
        $"lock:{round.Id}",
        $"All {round.Members.Length} sources have reached the DDLs. {round.Owner} executes them, since it came first.",
        round.Ddls);

    /// <summary>Who has not heard its part yet, or has asked again.</summary>
    private static IEnumerable<PatchGroup> Tell(PessimistLock round, MasterTick tick) => round.Answers()
        .Chunk(Limits.LockKeysPerGroup)
        .Select(chunk => tick.Journaled(
            chunk.Aggregate(
                tick.Group($"tell/{round.Id.Task}/{chunk[0].Source}"),
                (group, told) => group.Mutate(
                    tick.Keys.PessimistOperations, new ShardId(round.Id.Task, told.Source),
                    now => Answered(now, told.Answer, told.Asked))),
            $"lock:{round.Id}",
            round.IsExecuted ? $"{round.Owner} has executed the DDLs." : "Repeated requests were answered again.",
            [.. chunk.Select(told => $"{told.Source} {(told.Answer.Exec ? "executes" : "skips")} them")]));

    private static PatchResult<PessimistOperation> Answered(
        Lookup<PessimistOperation> now, PessimistOperation answer, long asked) =>
        now is Lookup<PessimistOperation>.Found told && (told.Value.Done || told.State.ModRevision > asked)
            ? Patch.Unchanged
            : Patch.Set(answer);

    /// <summary>The operation that executes goes first: while it is there, a source without an operation counts as one
    /// that has not skipped the DDLs. What does not fit into the group is forgotten in the next ticks.</summary>
    private static PatchGroup End(PessimistLock round, MasterTick tick) => tick.Journaled(
        round.Parts.Where(part => part.IsDone).OrderByDescending(part => part == round.Execution)
            .Take(Limits.LockKeysPerGroup)
            .Aggregate(
                tick.Group($"end/{round.Id.Task}/{round.Owner}"), (group, part) => Delete(group, tick, round, part)),
        $"lock:{round.Id}",
        $"{round.Owner} has executed the DDLs, and all others have skipped them.",
        round.Ddls);

    /// <summary>Operations that were carried out, and whose round is over.</summary>
    private static IEnumerable<PatchGroup> Forget(PessimistLock round, MasterTick tick) => round.Parts
        .Where(part => part.IsDone && (round.Execution is null || !round.IsMember(part)))
        .Chunk(Limits.LockKeysPerGroup)
        .Select(chunk => chunk.Aggregate(
            tick.Group($"forget/{round.Id.Task}/{chunk[0].Source}"),
            (group, part) => Delete(group, tick, round, part)));

    private static PatchGroup Delete(PatchGroup group, MasterTick tick, PessimistLock round, PessimistPart part) =>
        group.Mutate(
            tick.Keys.PessimistOperations, new ShardId(round.Id.Task, part.Source),
            now => now is Lookup<PessimistOperation>.Found { Value.Done: true } ? Patch.Delete : Patch.Unchanged);
}
