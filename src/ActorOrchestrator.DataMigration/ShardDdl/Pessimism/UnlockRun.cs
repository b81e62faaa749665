using System.Globalization;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Master;

namespace ActorOrchestrator.DataMigration.ShardDdl.Pessimism;

/// <summary>An unlock under way: the owner executes, those that were ready skip, and what is left of the lock is
/// removed. The round goes on as always meanwhile; each step only sees whether it has come far enough in time.
/// </summary>
/// <param name="id">Of the operation.</param>
/// <param name="lockId">The lock.</param>
/// <param name="stored">The operation.</param>
internal sealed class UnlockRun(string id, LockId lockId, Lookup<OperationRecord>.Found stored)
{
    private const string Execute = "execute";
    private const string Skip = "skip";
    private const string Remove = "remove";

    private readonly OperationRecord _record = stored.Value;

    public string Id => id;

    public LockId Lock => lockId;

    /// <summary>Whether the DDLs may still be left alone.</summary>
    public bool IsCancellable => _record.Step is Execute;

    private bool IsForced => _record.Command is MigrationCommand.Unlock { Force: true };

    public static IEnumerable<UnlockRun> All(MasterTick tick) =>
        from entry in tick.Snapshot.Entries(tick.Keys.Operations)
        where entry.Value.Value is { IsOver: false, Step: Execute or Skip or Remove, Command: MigrationCommand.Unlock }
        let lockId = LockId.Parse(((MigrationCommand.Unlock)entry.Value.Value.Command).Lock)
        where lockId is not null
        select new UnlockRun(entry.Key, lockId.Value, entry.Value);

    /// <summary>Has a source execute the DDLs for those that are ready.</summary>
    public static Ruling BeginExecuting(
        MigrationCommand.Unlock command, PessimistLock round, string owner, MasterTick tick)
    {
        PatchGroup group = tick.Group($"unlock/{round.Id.Task}/{owner}");
        if (round.Execution is { } current && !current.Source.Equals(owner, StringComparison.Ordinal))
        {
            group = group.Mutate(tick.Keys.PessimistOperations, new ShardId(round.Id.Task, current.Source), now =>
                now is Lookup<PessimistOperation>.Found { Value.Done: true }
                    ? Patch.Abort("AO-SCH-4041", $"{current.Source} has already executed the DDLs.")
                    : Patch.Delete);
        }

        if (round.Owner.Equals(owner, StringComparison.Ordinal) && round.Execution is not null)
        {
            return Begin(group, command, Execute, round.Id, tick);
        }

        return Begin(
            PessimistRound.Execute(
                group, tick.Keys, round.Id, owner, round.Ddls, round.Execution is null ? round.Ready : round.Members),
            command, Execute, round.Id, tick);
    }

    /// <summary>Waits for those that have to skip the DDLs, since they are executed.</summary>
    public static Ruling BeginSkipping(MigrationCommand.Unlock command, LockId id, MasterTick tick) =>
        Begin(tick.Group($"unlock/{id.Task}"), command, Skip, id, tick);

    /// <summary>How long it still waits for others.</summary>
    public TimeSpan Rest(MasterTick tick) =>
        DateTimeOffset.FromUnixTimeMilliseconds(_record.Deadline) - tick.Now + Limits.AtOnce;

    /// <summary>The lock waits again for those that are missing.</summary>
    public PatchGroup TakeBack(PessimistLock round, MasterTick tick, string code, string result) => End(
        Group(tick).Mutate(tick.Keys.PessimistOperations, Shard(round.Owner), now =>
            now is Lookup<PessimistOperation>.Found { Value.Done: true }
                ? Patch.Abort("AO-SCH-4041", $"{round.Owner} has already executed the DDLs.")
                : Patch.Delete),
        tick, code, result);

    /// <summary>What it does now: nothing while it waits.</summary>
    public IEnumerable<PatchGroup> Next(PessimistLock? round, MasterTick tick)
    {
        long now = tick.Now.ToUnixTimeMilliseconds();
        bool isLate = !StoredDeadline.IsAhead(_record.Deadline, tick.Options.UnlockWait, now);
        return (_record.Step, round) switch
        {
            (Remove, _) => RemoveKeys(round, tick),
            (_, null) => [End(tick, "", "The lock is resolved.")],
            (Execute, { IsExecuted: true }) => [Turn(tick, Skip, $"{round.Owner} has executed the DDLs.")],
            (Execute, { Execution: null }) => [End(tick, "AO-DDL-5005", "The owner has left the task.")],
            (Skip, { State: not PessimistState.Skipping }) => [End(tick, "", "The lock is resolved.")],
            _ when !isLate => [],
            (Execute, _) => [IsForced ? GiveUp(round, tick) : TakeBack(round, tick, "AO-DDL-5005", WhatToDo(round))],
            _ => [Abandon(round, tick)],
        };
    }

    private static Ruling.Accept Begin(
        PatchGroup group, MigrationCommand.Unlock command, string step, LockId lockId, MasterTick tick)
    {
        string operation = string.Create(CultureInfo.InvariantCulture, $"unlock-{tick.Snapshot.Revision}");
        var record = new OperationRecord(command, step, tick.Now.ToUnixTimeMilliseconds(), DeadlineOf(tick));
        return new Ruling.Accept(tick.Journaled(
            group.Mutate(tick.Keys.Operations, operation, now => now is Lookup<OperationRecord>.Absent
                ? Patch.Set(record)
                : Patch.Abort("AO-SCH-4041", "Another lock is being unlocked at the same time.")),
            $"lock:{lockId}",
            $"An operator is unlocking it. First step: {step}."))
        {
            Operation = operation,
        };
    }

    private static long DeadlineOf(MasterTick tick) => (tick.Now + tick.Options.UnlockWait).ToUnixTimeMilliseconds();

    private ShardId Shard(string source) => new(lockId.Task, source);

    private PatchGroup Group(MasterTick tick) => tick.Group($"unlocking/{id}");

    private PatchGroup Write(PatchGroup group, MasterTick tick, OperationRecord next, string cause) => tick.Journaled(
        group.Mutate(tick.Keys.Operations, id, _ => Patch.Set(next with { Notes = [.. next.Notes, cause] })),
        $"lock:{lockId}", cause);

    private PatchGroup Turn(MasterTick tick, string step, string cause) =>
        Write(Group(tick), tick, _record with { Step = step, Deadline = DeadlineOf(tick) }, cause);

    private PatchGroup End(MasterTick tick, string code, string result) => End(Group(tick), tick, code, result);

    private PatchGroup End(PatchGroup group, MasterTick tick, string code, string result) => Write(
        group,
        tick,
        _record with { IsOver = true, Ended = tick.Now.ToUnixTimeMilliseconds(), Code = code, Result = result },
        result);

    private string WhatToDo(PessimistLock round) =>
        $"{round.Owner} did not execute the DDLs in time. Run `ao dm status {ShellWord.Of(lockId.Task)} -s "
        + $"{ShellWord.Of(round.Owner)}` to see why. Or run `ao dm lock unlock {lockId.Typed()}` with --owner and one "
        + $"of {NameList.Of(round.Ready)}, or with --force to continue without executing them.";

    /// <summary>As if the owner had executed the DDLs. It begins a lock of its own when it is back.</summary>
    private PatchGroup GiveUp(PessimistLock round, MasterTick tick) => Write(
        Group(tick)
            .Mutate(
                tick.Keys.PessimistOperations, Shard(round.Owner),
                now => now is Lookup<PessimistOperation>.Found told
                    ? Patch.Set(told.Value with { Done = true })
                    : Patch.Unchanged)
            .Mutate(tick.Keys.PessimistInfos, Shard(round.Owner), _ => Patch.Delete),
        tick,
        _record with { Step = Skip, Deadline = DeadlineOf(tick) },
        $"{round.Owner} has not executed the DDLs. As requested, the others skip them anyway.");

    /// <summary>Frees those that have skipped the DDLs from those that have not.</summary>
    private PatchGroup Abandon(PessimistLock round, MasterTick tick)
    {
        ImmutableArray<PessimistPart> parts =
            [.. round.Parts.Where(part => part.Operation is not null || round.IsMember(part))];
        string[] silent = [.. parts.Where(part => !part.IsDone).Select(part => part.Source)];
        return Write(
            Group(tick), tick, _record with { Step = Remove, Memory = [.. parts.Select(part => part.Source)] },
            $"The lock is removed, although {NameList.Of(silent)} did not skip the DDLs. A source that reaches them "
            + $"later starts a new lock. Then run `ao dm lock unlock {lockId.Typed()}`.");
    }

    /// <summary>Only keys that were there when it was decided: a source that goes on may have begun the next round.
    /// </summary>
    private IEnumerable<PatchGroup> RemoveKeys(PessimistLock? round, MasterTick tick)
    {
        long decided = stored.State.ModRevision;
        var sources = _record.Memory.ToHashSet(StringComparer.Ordinal);
        string[][] chunks =
        [
            .. (round?.Parts ?? [])
                .Where(part => (part.Operation?.State ?? part.Info?.State)?.CreateRevision < decided)
                .Select(part => part.Source).Where(sources.Contains).Chunk(Limits.LockKeysPerGroup / 2),
        ];
        return chunks.Length is 0
            ? [End(tick, "", "The lock is removed.")]
            : chunks.Select(chunk => chunk.Aggregate(
                tick.Group($"unlocking/{id}/{chunk[0]}"),
                (group, source) => group
                    .Mutate(tick.Keys.PessimistInfos, Shard(source), now => Old(now, decided))
                    .Mutate(tick.Keys.PessimistOperations, Shard(source), now => Old(now, decided))));
    }

    private static PatchResult<T> Old<T>(Lookup<T> now, long decided) =>
        now is Lookup<T>.Found found && found.State.CreateRevision < decided ? Patch.Delete : Patch.Unchanged;
}
