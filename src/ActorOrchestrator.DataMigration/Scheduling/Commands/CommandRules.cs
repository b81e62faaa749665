using ActorOrchestrator.DataMigration.Configuration.Secrets;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Master;
using ActorOrchestrator.DataMigration.Scheduling.Operations;
using ActorOrchestrator.DataMigration.Scheduling.Placing;

namespace ActorOrchestrator.DataMigration.Scheduling.Commands;

/// <summary>Finds out who decides a command. What is wrong with the command itself comes first, then what an operation
/// holds, then all else.</summary>
/// <param name="tick">The tick.</param>
/// <param name="view">What there is.</param>
/// <param name="number">Of the command in this tick.</param>
internal sealed class CommandRules(MasterTick tick, SchedulerView view, int number)
{
    private readonly BulkWork _work = new(tick, view, number);

    /// <returns>Null if it is not the scheduler's.</returns>
    public Ruling? Rule(MigrationCommand command)
    {
        if ((WhyNotNamed(command) ?? WhyNotStage(command)) is { } refusal)
        {
            return refusal;
        }

        if (StoredSecrets.WhyUnreadable(command, tick.Options.SecretKey) is { } why)
        {
            return new Ruling.Refuse("AO-CFG-4133", why);
        }

        // A worker that starts anew must not wait for an operation that waits for this worker.
        return command is not MigrationCommand.AddWorker && Holds.Find(view, command) is var (id, operation, resource)
            ? Refusal.Held(id, operation, resource)
            : Decide(command);
    }

    private Ruling? Decide(MigrationCommand command)
    {
        var tasks = new TaskCommands(tick, view, _work);
        return command switch
        {
            MigrationCommand.AddSource add => SourceCommands.Add(add, tick, view),
            MigrationCommand.UpdateSource update => SourceCommands.Update(update, tick, view),
            MigrationCommand.RemoveSource remove => SourceCommands.Remove(remove, tick, view),
            MigrationCommand.SetPlacement place => SourceCommands.Place(place, tick, view),
            MigrationCommand.TransferSource transfer => Transfers.Begin(transfer, tick, view),
            MigrationCommand.Rebalance plan =>
                new MoveSteps(tick, view, new PlacementBoard(view, tick.Options, tick.Now)).Begin(plan),
            MigrationCommand.AddWorker add => WorkerCommands.Add(add, tick, view),
            MigrationCommand.RemoveWorker remove => WorkerCommands.Remove(remove, tick, view),
            MigrationCommand.PlanWorker plan => WorkerCommands.Plan(plan, tick, view),
            MigrationCommand.StartRelay start => RelayRules.Start(start, tick, view),
            MigrationCommand.StopRelay stop => RelayRules.Stop(stop, tick, view),
            MigrationCommand.SetRelayStage set => RelayRules.SetStage(set, view, _work),
            MigrationCommand.StartTask start => tasks.Start(start),
            MigrationCommand.UpdateTask update => tasks.Update(update),
            MigrationCommand.StopTask stop => tasks.Stop(stop),
            MigrationCommand.SetTaskStage set => tasks.SetStage(set),
            MigrationCommand.RemoveLoadTasks remove => tasks.RemoveLoads(remove),
            MigrationCommand.ReplaceStatement replace => tasks.Replace(replace),
            MigrationCommand.SetSchema set => tasks.SetSchema(set),
            MigrationCommand.CopyTables copy => tasks.Copy(copy),
            MigrationCommand.CleanAudit clean => _work.Begin(clean, "audit", ["all"]),
            MigrationCommand.CancelOperation cancel => Cancel(cancel.Id),
            _ => null,
        };
    }

    private Ruling? Cancel(string id)
    {
        if (!view.Operations.TryGetValue(id, out OperationRecord? record))
        {
            return new Ruling.Refuse(
                "AO-SCH-4042", $"There is no operation \"{id}\". Run ao dm operation list to see all.");
        }

        PatchGroup group = tick.Group($"cancel/{id}");
        return record switch
        {
            { Command: MigrationCommand.Unlock } => null,
            { IsOver: false, Command: MigrationCommand.TransferSource, Step: Transfers.Pausing } =>
                new Ruling.Accept(new TransferSteps(tick, view).Cancel(group, id, record)),
            { IsOver: false, Command: MigrationCommand.Rebalance, Memory.IsEmpty: false } =>
                new Ruling.Accept(group.Mutate(tick.Keys.Operations, id, _ => Patch.Set(
                    record with { Memory = [], Notes = record.Notes.Add("The other moves were cancelled.") }))),
            _ => new Ruling.Refuse(
                "AO-SCH-4043",
                    $"Operation {id} ({record.Step}) can no longer be cancelled. It will finish on its own."),
        };
    }

    private static Ruling.Refuse? WhyNotNamed(MigrationCommand command)
    {
        (string name, int most) = command switch
        {
            MigrationCommand.AddSource add => (add.Config.SourceId, Limits.SourceIdLength),
            MigrationCommand.AddWorker add => (add.Name, Limits.NameLength),
            MigrationCommand.StartTask start => (start.Config.Name, Limits.NameLength),
            _ => ("-", 1),
        };
        return name.Length >= 1 && name.Length <= most ? null : new Ruling.Refuse(
            "AO-SCH-4040", $"\"{name}\" has {name.Length} characters. Allowed: 1 to {most}.");
    }

    private static Ruling.Refuse? WhyNotStage(MigrationCommand command) => command switch
    {
        MigrationCommand.SetTaskStage { Stage: not (Stage.Running or Stage.Paused or Stage.Stopped) and var stage } =>
            new Ruling.Refuse(
                "AO-SCH-4015", $"A task cannot be set to {stage}. Allowed: running, paused and stopped."),
        MigrationCommand.SetRelayStage { Stage: not (Stage.Running or Stage.Paused) and var stage } =>
            new Ruling.Refuse("AO-SCH-4011", $"A relay cannot be set to {stage}. Allowed: running and paused."),
        _ => null,
    };
}
