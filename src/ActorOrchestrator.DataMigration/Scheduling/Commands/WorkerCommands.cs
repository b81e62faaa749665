using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Master;

namespace ActorOrchestrator.DataMigration.Scheduling.Commands;

/// <summary>Decides commands about workers.</summary>
internal static class WorkerCommands
{
    /// <summary>A worker asks for it when it is new or has changed. One that is offline may return at any address.
    /// </summary>
    public static Ruling Add(MigrationCommand.AddWorker command, MasterTick tick, SchedulerView view)
    {
        var known = view.Worker(command.Name);
        bool isElsewhere = !string.Equals(known?.Record.Address, command.Address, StringComparison.Ordinal);
        if (isElsewhere && known is { IsOnline: true })
        {
            return new Ruling.Refuse(
                "AO-SCH-4003", $"Worker \"{command.Name}\" is online with address {known.Record.Address}, not "
                + $"{command.Address}. Choose another name, or stop that one.");
        }

        if (command.Capacity < 1)
        {
            return new Ruling.Refuse("AO-SCH-4038", $"Capacity {command.Capacity} is below 1: no source would fit.");
        }

        PatchGroup group = tick.Group($"worker/{command.Name}").Mutate(
            tick.Keys.Workers, command.Name,
            old => Patch.Set(old.OrElse(new WorkerRecord(command.Name, command.Address)) with
            {
                Address = command.Address,
                Capacity = command.Capacity,
                Labels = command.Labels,
            }));
        string joins = command.Address is "" ? "It joined." : $"It joined with address {command.Address}.";
        return new Ruling.Accept(isElsewhere ? tick.Journaled(group, $"worker:{command.Name}", joins) : group);
    }

    public static Ruling Remove(MigrationCommand.RemoveWorker command, MasterTick tick, SchedulerView view)
    {
        if (view.Worker(command.Name) is not { } worker)
        {
            return Refusal.UnknownWorker(command.Name);
        }

        if (worker.IsOnline)
        {
            return new Ruling.Refuse(
                "AO-SCH-4005", $"Worker \"{worker.Name}\" is online. Stop its process, then remove it.");
        }

        PatchGroup group = tick.Group($"forget/{worker.Name}")
            .Mutate(tick.Keys.Workers, worker.Name, _ => Patch.Delete)
            .Mutate(tick.Keys.Plans, worker.Name, _ => Patch.Delete)
            .Mutate(tick.Keys.Health, worker.Name, _ => Patch.Delete)
            .Mutate(tick.Keys.RelayWorkers, worker.Name, _ => Patch.Delete)
            .Mutate(tick.Keys.LastBounds, worker.Name, _ => Patch.Delete);
        if (worker.Relay is not "" && RelayRules.WorkersOf(view, worker.Relay) is [_])
        {
            group = group.Mutate(tick.Keys.RelayStages, worker.Relay, _ => Patch.Delete);
        }

        return new Ruling.Accept(tick.Journaled(group, $"worker:{worker.Name}", "The worker was removed."));
    }

    public static Ruling Plan(MigrationCommand.PlanWorker command, MasterTick tick, SchedulerView view)
    {
        if (view.Worker(command.Name) is not { } worker)
        {
            return Refusal.UnknownWorker(command.Name);
        }

        bool isFree = !command.Cordon && !command.Drain;
        PatchGroup group = tick.Group($"plan/{worker.Name}").Mutate(tick.Keys.Plans, worker.Name, _ => isFree
            ? Patch.Delete
            : Patch.Set(new PlanRecord(command.Cordon, command.Drain)));
        string cause = command.Drain ? "Its sources move to other workers."
            : command.Cordon ? "The worker accepts no new sources."
            : "The worker accepts new sources again.";
        return new Ruling.Accept(tick.Journaled(group, $"worker:{worker.Name}", cause))
        {
            Notes = command.Drain && worker.Sources.Count > 0
                ? ["Its sources will leave it one by one. Run ao dm operation list to watch them."]
                : [],
        };
    }
}
