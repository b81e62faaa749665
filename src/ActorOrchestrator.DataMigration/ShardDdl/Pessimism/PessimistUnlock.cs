using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Master;

namespace ActorOrchestrator.DataMigration.ShardDdl.Pessimism;

/// <summary>Decides whether a lock may be unlocked, and begins it: sources that are ready go on without the
/// others.</summary>
internal static class PessimistUnlock
{
    /// <returns>Null for a lock of a task in another mode.</returns>
    public static Ruling? Rule(MigrationCommand.Unlock command, MasterTick tick)
    {
        if (LockId.Parse(command.Lock) is not { } id)
        {
            return new Ruling.Refuse(
                "AO-DDL-5007",
                $"\"{command.Lock}\" is not a lock id, such as task-db.t. Run `ao dm lock list` to see all.");
        }

        var task = tick.Snapshot.Get(tick.Keys.Tasks, id.Task) as Lookup<TaskRecord>.Found;
        if (task is { Value.Config.ShardMode: not ShardMode.Pessimistic })
        {
            return null;
        }

        PessimistLock? round = PessimistBoard.Read(tick.Keys, tick.Snapshot).Find(id);
        return round switch
        {
            null or { State: PessimistState.Residual } => new Ruling.Refuse(
                "AO-DDL-5002", $"There is no lock {id}. Run `ao dm lock list` to see all."),
            { IsOver: true } => new Ruling.Refuse(
                "AO-DDL-5003", $"Lock {id} is already resolved. Nothing is left to do."),
            _ when UnlockRun.All(tick).FirstOrDefault(run => run.Lock == id) is { } run => new Ruling.Refuse(
                "AO-SCH-4024",
                $"Lock {id} is already being unlocked. Run `ao dm operation show {run.Id}` to see its progress."),
            { IsExecuted: true } or { Owner: "" } => UnlockRun.BeginSkipping(command, id, tick),
            _ => Execute(command, round, command.Owner is "" ? round.Owner : command.Owner, tick),
        };
    }

    /// <returns>Null for an operation of another kind.</returns>
    public static Ruling? Cancel(MigrationCommand.CancelOperation command, MasterTick tick)
    {
        if (tick.Snapshot.ValueOf(tick.Keys.Operations, command.Id) is not { Command: MigrationCommand.Unlock })
        {
            return null;
        }

        UnlockRun? run = UnlockRun.All(tick).FirstOrDefault(run => run.Id.Equals(command.Id, StringComparison.Ordinal));
        PessimistLock? round = run is null ? null : PessimistBoard.Read(tick.Keys, tick.Snapshot).Find(run.Lock);
        return run is { IsCancellable: true } && round is { State: PessimistState.Executing }
            ? new Ruling.Accept(run.TakeBack(round, tick, "", "It was cancelled. The lock is waiting again."))
            : new Ruling.Refuse(
                "AO-SCH-4043", $"Operation {command.Id} can no longer be cancelled. It will finish on its own.");
    }

    private static Ruling Execute(MigrationCommand.Unlock command, PessimistLock round, string owner, MasterTick tick)
    {
        if (!round.Ready.Contains(owner, StringComparer.Ordinal))
        {
            return new Ruling.Refuse(
                "AO-DDL-5004",
                $"\"{owner}\" has not reached the DDLs of lock {round.Id}, so it cannot execute them. "
                + $"Run `ao dm lock unlock {round.Id.Typed()} --owner {ShellWord.Of(round.Ready[0])}`, or name "
                + $"another one of these: {NameList.Of(round.Ready)}.");
        }

        return UnlockRun.BeginExecuting(command, round, owner, tick);
    }
}
