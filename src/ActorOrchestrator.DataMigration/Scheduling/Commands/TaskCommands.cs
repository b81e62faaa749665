using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Configuration.Rules;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Master;
using ActorOrchestrator.DataMigration.Workers.Running;

namespace ActorOrchestrator.DataMigration.Scheduling.Commands;

/// <summary>Decides commands about tasks: all checks first, then everything or nothing (K6).</summary>
/// <param name="tick">The tick.</param>
/// <param name="view">What there is.</param>
/// <param name="work">Carries them out.</param>
internal sealed class TaskCommands(MasterTick tick, SchedulerView view, BulkWork work)
{
    public Ruling Start(MigrationCommand.StartTask command)
    {
        TaskConfig config = command.Config;
        ImmutableArray<string> all = [.. config.Instances.Select(instance => instance.SourceId)];
        if (Missing(command.Sources, all) is { Length: > 0 } foreign)
        {
            return NotIn("AO-SCH-4017", config.Name, foreign);
        }

        ImmutableArray<ConfigError> errors = TaskCheck.Run(config, SourceOf);
        if (errors is [var first, ..])
        {
            return new Ruling.Refuse(first.Code, $"{first.Message} {first.Fix}")
            {
                Details = [.. errors.Select(error => $"{error.Code} {error.Path}: {error.Message}")],
            };
        }

        ILookup<bool, string> wanted = (command.Sources.IsEmpty ? all : command.Sources).ToLookup(Has(config.Name));
        if (wanted[true].Any() && !wanted[false].Any())
        {
            return new Ruling.Refuse(
                "AO-SCH-4014", $"Task \"{config.Name}\" already runs on these sources. Run ao dm task update to "
                + "change it, or stop it first.");
        }

        ImmutableArray<string> unbound = [.. wanted[false].Where(id => view.Source(id)?.Bound is null)];
        return unbound.Length > 0
            ? new Ruling.Refuse(
                Refusal.SourcesUnserved,
                $"No worker serves {string.Join(", ", unbound)}. ao dm placement explain says why.")
            : work.Begin(command, config.Name, [.. wanted[false]]) with
            {
                Notes =
                [
                    .. wanted[true].Select(id => $"Source {id} already has the task, and keeps it unchanged."),
                    .. TaskWarnings.Of(config, SourceOf),
                ],
            };
    }

    public Ruling Stop(MigrationCommand.StopTask command) =>
        Checked("AO-SCH-4016", command.Task, "AO-SCH-4017", command.Sources, out ImmutableArray<string> sources)
            ?? (Ruling)work.Begin(command, command.Task, sources);

    public Ruling SetStage(MigrationCommand.SetTaskStage command) =>
        Checked("AO-SCH-4016", command.Task, "AO-SCH-4017", command.Sources, out ImmutableArray<string> sources)
            ?? (Ruling)work.Begin(command, command.Task, sources);

    public Ruling RemoveLoads(MigrationCommand.RemoveLoadTasks command) => work.Begin(
        command, command.Task,
        [.. tick.Snapshot.Entries(tick.Keys.LoadTasks, command.Task).Select(load => load.Key.Source)]);

    public Ruling Update(MigrationCommand.UpdateTask command)
    {
        TaskConfig config = command.Config;
        if (Checked("AO-SCH-4018", config.Name, "AO-SCH-4034", command.Sources, out ImmutableArray<string> sources)
            is { } refusal)
        {
            return refusal;
        }

        if (Missing(sources, [.. config.Instances.Select(instance => instance.SourceId)]) is { Length: > 0 } foreign)
        {
            return NotIn("AO-SCH-4034", config.Name, foreign);
        }

        // An error can ask for another file, which is for all sources. A worker gives each subtask a new runner for it.
        bool hasFailed = sources.Any(id => HasFailed(new SubtaskId(id, config.Name)));
        ImmutableArray<string> reasons = [.. sources.Select(id => WhyNot(config, id, hasFailed)).OfType<string>()];
        return reasons.IsEmpty
            ? work.Begin(command, config.Name, sources) with { Notes = TaskWarnings.Of(config, SourceOf) }
            : new Ruling.Refuse(
            "AO-SCH-4035", $"Task \"{config.Name}\" cannot be updated now: {reasons[0]}")
            {
                Details = reasons,
            };
    }

    public Ruling Replace(MigrationCommand.ReplaceStatement command) =>
        Checked("AO-SCH-4016", command.Task, "AO-SCH-4017", [command.Source], out _) ?? (Ruling)new Ruling.Accept(
            tick.Journaled(
                tick.Group($"statement/{command.Task}/{command.Source}").Mutate(
                    tick.Keys.Statements, new SubtaskId(command.Source, command.Task), old => Replaced(old, command)),
                $"task:{command.Task}", $"The statement of {command.Source} at {command.Position} is "
                + $"{(command.Revert ? "read as it is" : command.Statement is "" ? "skipped" : "replaced")}."));

    public Ruling SetSchema(MigrationCommand.SetSchema command) =>
        Checked("AO-SCH-4016", command.Task, "AO-SCH-4017", [command.Source], out _)
            ?? SchemaCommands.Set(command, tick);

    public Ruling Copy(MigrationCommand.CopyTables command) =>
        Checked("AO-SCH-4016", command.Task, "AO-SCH-4017", [command.Source], out _) ?? (Ruling)new Ruling.Accept(
            tick.Journaled(
                tick.Group($"copy/{command.Task}/{command.Source}").Mutate(
                    tick.Keys.CopyOrders,
                    new SubtaskId(command.Source, command.Task),
                    old => Patch.Set(new CopyOrderRecord
                    {
                        Tables = [.. old.OrElse(new()).Tables.Union(command.Tables)],
                        Targets = [.. old.OrElse(new()).Targets.Union(command.Targets)],
                    })),
                $"task:{command.Task}",
                $"An operator asked for a new copy of {AddedTables.List([.. command.Tables, .. command.Targets])} on "
                + $"{command.Source}."));

    private static PatchResult<StatementRecord> Replaced(
        Lookup<StatementRecord> old, MigrationCommand.ReplaceStatement command)
    {
        StatementRecord record = old.OrElse(new StatementRecord());
        ImmutableSortedDictionary<string, string> replaced = command.Revert
            ? record.Replaced.Remove(command.Position)
            : record.Replaced.SetItem(command.Position, command.Statement);
        return replaced.IsEmpty ? Patch.Delete : Patch.Set(record with { Replaced = replaced });
    }

    private static ImmutableArray<string> Missing(ImmutableArray<string> some, ImmutableArray<string> all) =>
        [.. some.Except(all, StringComparer.Ordinal)];

    private static Ruling.Refuse NotIn(string code, string task, ImmutableArray<string> sources) =>
        new(code, $"Task \"{task}\" has no subtask on {string.Join(", ", sources)}. Nothing was changed.");

    private SourceConfig? SourceOf(string id) => view.Source(id)?.Config;

    private Func<string, bool> Has(string task) => source =>
        tick.Snapshot.Get(tick.Keys.Subtasks, new SubtaskId(source, task)) is not Lookup<SubtaskConfig>.Absent;

    /// <summary>The sources that are meant; a refusal if there is no such task, or one of them is not in it.</summary>
    private Ruling.Refuse? Checked(
        string unknown, string task, string notIn, ImmutableArray<string> some, out ImmutableArray<string> sources)
    {
        sources = some;
        if (tick.Snapshot.Get(tick.Keys.Tasks, task) is not Lookup<TaskRecord>.Found found)
        {
            return new Ruling.Refuse(unknown, $"There is no task \"{task}\". Run ao dm task list to see all.");
        }

        ImmutableArray<string> all = found.Value.Sources;
        sources = some.IsEmpty ? all : [.. some.Distinct(StringComparer.Ordinal)];
        return Missing(sources, all) is { Length: > 0 } foreign ? NotIn(notIn, task, foreign) : null;
    }

    private bool HasFailed(SubtaskId id)
    {
        ReportRecord? report = view.Source(id.Source)?.Bound is { } bound
            ? tick.Snapshot.ValueOf(tick.Keys.Reports, new ReportId(bound.Worker.Name, id))
            : null;
        return (report ?? tick.Keys.FailureOf(tick.Snapshot, id))?.Health() is HealthState.Failed;
    }

    private string? WhyNot(TaskConfig config, string id, bool hasFailed)
    {
        var subtask = new SubtaskId(id, config.Name);
        if (view.Source(id) is not { Bound: not null })
        {
            return $"No worker serves {id}.";
        }

        if (!hasFailed && tick.Snapshot.Get(tick.Keys.SubtaskStages, subtask) is Lookup<StageRecord>.Found
            { Value.Expect: Stage.Running })
        {
            return $"It has not been paused on {id}. Pause it first.";
        }

        SubtaskConfig proposed = BulkWork.Subtask(config, id, view);
        return tick.Snapshot.Get(tick.Keys.Subtasks, subtask) is Lookup<SubtaskConfig>.Found current
            ? UpdateRules.WhyNot(current.Value, proposed)
            : null;
    }
}
