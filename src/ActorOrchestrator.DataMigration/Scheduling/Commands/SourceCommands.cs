using System.Text.Json;
using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Configuration.Rules;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Master;
using ActorOrchestrator.DataMigration.Scheduling.Placing;

namespace ActorOrchestrator.DataMigration.Scheduling.Commands;

/// <summary>Decides commands about sources.</summary>
internal static class SourceCommands
{
    public static Ruling Add(MigrationCommand.AddSource command, MasterTick tick, SchedulerView view)
    {
        SourceConfig config = Effective(command.Config);
        if (view.Source(config.SourceId) is not null)
        {
            return new Ruling.Refuse(
                "AO-SCH-4007", $"Source \"{config.SourceId}\" already exists. Run ao dm source update to change it.");
        }

        PatchGroup group = tick.Group($"add/{config.SourceId}").Mutate(tick.Keys.Sources, config.SourceId, old =>
            old is Lookup<SourceConfig>.Absent
                ? Patch.Set(config)
                : Patch.Abort(Refusal.Stale, $"Source {config.SourceId} was added concurrently."));
        if (command.Worker is "")
        {
            bool isWaiting = !view.Workers.Any(worker => worker.IsOnline);
            return new Ruling.Accept(tick.Journaled(group, $"source:{config.SourceId}", "The source was added."))
            {
                Notes =
                [
                    .. isWaiting ? (string[])["No worker is online: the source is waiting for one."] : [],
                    .. SourceWarnings.Of(command.Config),
                ],
            };
        }

        if (view.Worker(command.Worker) is not { } worker)
        {
            return Refusal.UnknownWorker(command.Worker);
        }

        PlaceRecord place = SourceView.PlaceOf(config);
        if (!worker.IsOnline || worker.Relay is not "" || worker.Capacity - worker.Used < place.Weight)
        {
            return new Ruling.Refuse(
                "AO-SCH-4033", $"Worker \"{worker.Name}\" is not free: it is {worker.Stage}. Omit the worker to let "
                + "the leader choose one.");
        }

        return Transfers.WhyAgainstRules(place, worker) ?? (Ruling)new Ruling.Accept(tick.Journaled(
            Transfers.Writer(tick).Bind(group, config.SourceId, worker, []), $"source:{config.SourceId}",
            $"The source was added, and assigned to {worker.Name} on request."))
        {
            Notes = SourceWarnings.Of(command.Config),
        };
    }

    public static Ruling Update(MigrationCommand.UpdateSource command, MasterTick tick, SchedulerView view)
    {
        string id = command.Config.SourceId;
        if (view.Source(id) is not { } source)
        {
            return Refusal.UnknownSource(id);
        }

        SourceConfig config = Effective(command.Config);
        PatchGroup group = tick.Group($"update/{id}").Mutate(tick.Keys.Sources, id, _ => Patch.Set(config));
        if (config.Flavor is Flavors.EventLog && IsPurgeAlone(source.Config, config))
        {
            // A disk gets full while its relay runs, and to stop that would mean a new copy.
            return new Ruling.Accept(tick.Journaled(group, $"source:{id}", "Its purge settings were changed."));
        }

        ImmutableArray<string> running = Transfers.TasksOf(view, id, Stage.Running);
        if (running.Length > 0 || tick.Snapshot.Get(tick.Keys.RelayStages, id) is not Lookup<StageRecord>.Absent)
        {
            return new Ruling.Refuse(
                "AO-SCH-4025", $"Source \"{id}\" is in use. Pause its tasks and stop its relay, then update it.")
            {
                Details = [.. running.Select(task => DescribeUnpaused(view, source, task))],
            };
        }

        // Paused tasks log in as the new file says.
        ImmutableArray<string> paused = config.From.Server is null ? [] : Transfers.TasksOf(view, id);
        if (paused.Length > Limits.KeysPerGroup)
        {
            return new Ruling.Refuse(
                "AO-SCH-4025", $"Source \"{id}\" has {paused.Length} tasks, and {Limits.KeysPerGroup} can be changed "
                + "at once. Stop the others, update it, and start them again.");
        }

        group = paused.Aggregate(group, (some, task) => some.Mutate(tick.Keys.Subtasks, new SubtaskId(id, task), old =>
            old is Lookup<SubtaskConfig>.Found { Value.From.Server: not null } found
                ? Patch.Set(found.Value with { From = config.From })
                : Patch.Unchanged));

        // The file is the newest word about the place, too; what was noted about moves stays.
        PlaceRecord place = SourceView.PlaceOf(command.Config);
        group = group.Mutate(tick.Keys.Places, id, old => old is Lookup<PlaceRecord>.Found found
            ? Patch.Set(place with
            {
                Moves = found.Value.Moves,
                LostWorker = found.Value.LostWorker,
                LostAt = found.Value.LostAt,
            })
            : Patch.Unchanged);
        return new Ruling.Accept(tick.Journaled(group, $"source:{source.Id}", "Its configuration was replaced."))
        {
            Notes = SourceWarnings.Of(command.Config),
        };
    }

    public static Ruling Remove(MigrationCommand.RemoveSource command, MasterTick tick, SchedulerView view)
    {
        string id = command.Source;
        if (view.Source(id) is not { } source)
        {
            return Refusal.UnknownSource(id);
        }

        ImmutableArray<string> tasks = Transfers.TasksOf(view, id);
        if (tasks.Length > 0)
        {
            return new Ruling.Refuse(
                "AO-SCH-4010", $"Source \"{id}\" has subtasks of {string.Join(", ", tasks)}. Stop the tasks first.");
        }

        ImmutableArray<string> relays = RelayRules.WorkersOf(view, id);
        if (relays.Length > 0)
        {
            return new Ruling.Refuse(
                "AO-SCH-4023", $"Source \"{id}\" is relayed by {string.Join(", ", relays)}. Stop the relay first.");
        }

        PatchGroup group = tick.Group($"remove/{id}")
            .Mutate(tick.Keys.Sources, id, _ => Patch.Delete)
            .Mutate(tick.Keys.Places, id, _ => Patch.Delete)
            .Mutate(tick.Keys.RelayStages, id, _ => Patch.Delete);
        group = source.Bound is { } bound ? Transfers.Writer(tick).Unbind(group, bound.Worker.Name, id) : group;

        // Entries beyond the limit name an unknown source, which nobody heeds, until the audit cleans them.
        foreach (WorkerView worker in view.Workers.Where(worker => worker.Last.Contains(id, StringComparer.Ordinal))
            .Take(Limits.LastCleaned))
        {
            group = group.Mutate(tick.Keys.LastBounds, worker.Name, old => old is Lookup<LastBoundRecord>.Found found
                ? Patch.Set(found.Value with { Sources = found.Value.Sources.Remove(id, StringComparer.Ordinal) })
                : Patch.Unchanged);
        }

        return new Ruling.Accept(tick.Journaled(group, $"source:{id}", "The source was removed."));
    }

    public static Ruling Place(MigrationCommand.SetPlacement command, MasterTick tick, SchedulerView view)
    {
        if (view.Source(command.Source) is not { } source)
        {
            return Refusal.UnknownSource(command.Source);
        }

        if (command.Pin is not "" && view.Worker(command.Pin) is null)
        {
            return Refusal.UnknownWorker(command.Pin);
        }

        int most = view.Workers.IsEmpty ? int.MaxValue : view.Workers.Max(worker => worker.Capacity);
        if (command.Weight < 1 || command.Weight > most)
        {
            return new Ruling.Refuse(
                "AO-SCH-4038", $"Weight {command.Weight} is not allowed. Allowed: 1 to {most}, the largest capacity "
                + "of a worker.");
        }

        return new Ruling.Accept(tick.Journaled(
            tick.Group($"place/{source.Id}").Mutate(tick.Keys.Places, source.Id, old => Patch.Set(
                old.OrElse(source.Place) with
                {
                    Weight = command.Weight,
                    Pin = command.Pin,
                    Require = command.Require,
                    Avoid = command.Avoid,
                })),
            $"source:{source.Id}", "Its placement rules were changed; they apply from the next placement."));
    }

    /// <summary>A task that has failed is still meant to run, so it must be paused like a running one.</summary>
    private static string DescribeUnpaused(SchedulerView view, SourceView source, string task)
    {
        string pause = $"Run `ao task pause {ShellWord.Of(task)}` first.";
        ReportRecord? report = Transfers.ReportOf(view, source, task);
        return report?.Health() switch
        {
            HealthState.Failed => $"Task {task} has failed with {report.Code}, but is not paused. {pause}",
            HealthState.Retrying => $"Task {task} is retrying after {report.Code}. {pause}",
            null => $"Task {task} is not paused.",
            _ => $"Task {task} is running.",
        };
    }

    /// <summary>Only event logs are relayed.</summary>
    private static SourceConfig Effective(SourceConfig config) =>
        config.Flavor is Flavors.EventLog ? config : config with { EnableRelay = false };

    /// <summary>Whether nothing is different but when copies of the log are purged.</summary>
    private static bool IsPurgeAlone(SourceConfig before, SourceConfig after)
    {
        return before.Purge != after.Purge && Rest(before).SequenceEqual(Rest(after));

        // Lists are equal only as text.
        static byte[] Rest(SourceConfig config) => JsonSerializer.SerializeToUtf8Bytes(
            config with { Purge = new SourcePurge() }, DmJson.Default.SourceConfig);
    }
}
