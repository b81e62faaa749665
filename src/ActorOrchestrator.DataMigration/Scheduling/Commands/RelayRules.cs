using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Configuration.Rules;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Master;

namespace ActorOrchestrator.DataMigration.Scheduling.Commands;

/// <summary>Decides commands about relays. A source has one by its configuration, at the worker that serves it, or
/// explicit ones at workers that somebody has named; never both.</summary>
internal static class RelayRules
{
    /// <summary>Workers that relay a source by explicit order.</summary>
    public static ImmutableArray<string> WorkersOf(SchedulerView view, string source) =>
    [
        .. view.Workers.Where(worker => worker.Relay.Equals(source, StringComparison.Ordinal))
            .Select(worker => worker.Name),
    ];

    public static Ruling Start(MigrationCommand.StartRelay command, MasterTick tick, SchedulerView view)
    {
        if (view.Source(command.Source) is not { } source)
        {
            return Refusal.UnknownSource(command.Source);
        }

        PatchGroup group = tick.Group($"relay/{source.Id}");
        if (source.Config.Flavor is not Flavors.EventLog)
        {
            return new Ruling.Accept(group)
            {
                Notes = [$"AO-CFG-4129  A relay of {source.Id} has no effect: {SourceWarnings.NoRelay}."],
            };
        }

        if (command.Workers.IsEmpty)
        {
            return WorkersOf(view, source.Id) is { Length: > 0 } explicitly
                ? new Ruling.Refuse(
                    "AO-SCH-4028", $"{string.Join(", ", explicitly)} relay source \"{source.Id}\" by explicit request. "
                    + "Stop them first, or name the workers to start.")
                : ByConfig(group, tick, source, isOn: true);
        }

        if (source.Config.EnableRelay)
        {
            return new Ruling.Refuse(
                "AO-SCH-4030", $"Source \"{source.Id}\" is relayed by the worker that serves it. Stop that first: "
                + $"ao dm relay stop -s {ShellWord.Of(source.Id)}.");
        }

        foreach (string name in command.Workers.Distinct(StringComparer.Ordinal))
        {
            if (WhyNot(view, name, source) is { } refusal)
            {
                return refusal;
            }

            group = group.Mutate(tick.Keys.RelayWorkers, name, _ => Patch.Set(new RelayRecord(source.Id)));
        }

        // A relay that somebody has paused stays paused, whoever else begins.
        group = group.Mutate(tick.Keys.RelayStages, source.Id, old =>
            old is Lookup<StageRecord>.Absent ? Patch.Set(new StageRecord(Stage.Running)) : Patch.Unchanged);
        return new Ruling.Accept(tick.Journaled(
            group, $"source:{source.Id}", $"{string.Join(", ", command.Workers)} relay it on request."))
        {
            Notes =
            [
                .. WorkersOf(view, source.Id).Intersect(command.Workers, StringComparer.Ordinal)
                    .Select(name => $"Worker {name} already relays it."),
            ],
        };
    }

    public static Ruling Stop(MigrationCommand.StopRelay command, MasterTick tick, SchedulerView view)
    {
        if (view.Source(command.Source) is not { } source)
        {
            return Refusal.UnknownSource(command.Source);
        }

        ImmutableArray<string> relaying = WorkersOf(view, source.Id);
        PatchGroup group = tick.Group($"relay/{source.Id}");
        if (command.Workers.IsEmpty)
        {
            return relaying.Length > 0
                ? new Ruling.Refuse(
                    "AO-SCH-4029", $"{string.Join(", ", relaying)} relay source \"{source.Id}\" by explicit request. "
                    + "Name the workers to stop.")
                : ByConfig(group, tick, source, isOn: false);
        }

        if (source.Config.EnableRelay)
        {
            return new Ruling.Refuse(
                "AO-SCH-4031", $"Source \"{source.Id}\" is relayed by whichever worker serves it. Stop the relay "
                + "without naming a worker.");
        }

        foreach (string name in command.Workers)
        {
            if (view.Worker(name) is not { } worker)
            {
                return Refusal.UnknownWorker(name);
            }

            if (worker.IsRelayOfOther(source.Id))
            {
                return new Ruling.Refuse(
                    "AO-SCH-4022", $"Worker \"{name}\" relays {worker.Relay}, not {source.Id}. Nothing was stopped.");
            }

            group = group.Mutate(tick.Keys.RelayWorkers, name, _ => Patch.Delete);
        }

        if (relaying.All(command.Workers.Contains))
        {
            group = group.Mutate(tick.Keys.RelayStages, source.Id, _ => Patch.Delete);
        }

        return new Ruling.Accept(tick.Journaled(
            group, $"source:{source.Id}", $"{string.Join(", ", command.Workers)} stop relaying on request."))
        {
            Notes =
            [
                .. command.Workers.Except(relaying, StringComparer.Ordinal)
                    .Select(name => $"Worker {name} was not relaying it."),
            ],
        };
    }

    public static Ruling SetStage(MigrationCommand.SetRelayStage command, SchedulerView view, BulkWork work)
    {
        ImmutableArray<string> unknown = [.. command.Sources.Where(source => view.Source(source) is null)];
        if (unknown.Length > 0)
        {
            return new Ruling.Refuse(
                "AO-SCH-4012", $"Unknown sources: {string.Join(", ", unknown)}. No relay was changed.");
        }

        return work.Begin(command, "relay", command.Sources);
    }

    private static Ruling.Refuse? WhyNot(SchedulerView view, string name, SourceView source)
    {
        if (view.Worker(name) is not { } worker)
        {
            return Refusal.UnknownWorker(name);
        }

        return worker.Sources.Find(other => other != source) is { } served
            ? new Ruling.Refuse(
                "AO-SCH-4021", $"Worker \"{name}\" serves {served.Id}. It can only relay the source that it serves.")
            : worker.IsRelayOfOther(source.Id)
                ? new Ruling.Refuse(
                    "AO-SCH-4020", $"Worker \"{name}\" relays {worker.Relay}. A worker relays one source; stop that "
                    + "first.")
                : null;
    }

    private static Ruling.Accept ByConfig(PatchGroup group, MasterTick tick, SourceView source, bool isOn)
    {
        PatchGroup set = group.Mutate(tick.Keys.Sources, source.Id, old => Patch.Set(
            old.OrElse(source.Config) with { EnableRelay = isOn }));
        set = isOn && source.Bound is null
            ? set
            : set.Mutate(tick.Keys.RelayStages, source.Id, _ =>
                isOn ? Patch.Set(new StageRecord(Stage.Running)) : Patch.Delete);
        if (source.Bound is { } bound)
        {
            set = set.Mutate(tick.Keys.Bounds, new BoundId(bound.Worker.Name, source.Id), BoundWriter.Again);
        }

        return new Ruling.Accept(tick.Journaled(
            set, $"source:{source.Id}",
            isOn ? "The worker that serves it also relays it." : "It is no longer relayed."))
        {
            Notes = source.Config.EnableRelay == isOn ? [isOn ? "It was already relayed." : "It was not relayed."] : [],
        };
    }
}
