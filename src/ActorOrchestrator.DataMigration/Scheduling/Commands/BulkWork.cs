using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Master;

namespace ActorOrchestrator.DataMigration.Scheduling.Commands;

/// <summary>Carries out what a command does to many sources. What fits into a transaction is done at once; else the
/// command becomes an operation, which each tick brings further (K6).</summary>
/// <remarks>Each step looks at the store for what is left to do: so a new leader goes on where the old one stopped.
/// </remarks>
/// <param name="tick">The tick.</param>
/// <param name="view">What there is.</param>
/// <param name="number">Of the command in this tick: names of groups are unique.</param>
internal sealed class BulkWork(MasterTick tick, SchedulerView view, int number = 0)
{
    /// <summary>The step of such an operation.</summary>
    public const string Writing = "writing";

    private readonly SubtaskEdits _edits = new(tick, view);

    /// <param name="command">It was checked already.</param>
    /// <param name="subject">What the command is about, for names.</param>
    /// <param name="sources">Which sources it concerns.</param>
    public Ruling.Accept Begin(MigrationCommand command, string subject, ImmutableArray<string> sources)
    {
        (PatchGroup all, ImmutableArray<string> left) = Fill(tick.Group($"bulk/{number}"), command, sources);
        string journal = command.Resources.FirstOrDefault(subject);
        string cause = CauseOf(command, ListText.CountOf(sources.Length, "source"));
        if (left.IsEmpty)
        {
            return new Ruling.Accept(sources.IsEmpty
                ? all
                : tick.Journaled(Close(Open(all, command, sources), command), journal, cause));
        }

        string id = $"bulk-{subject}-{tick.Snapshot.Revision}-{number}";
        var record = new OperationRecord(command, Writing, tick.Now.ToUnixTimeMilliseconds()) { Memory = sources };
        PatchGroup begun = Open(tick.Group($"bulk/{number}"), command, sources)
            .Mutate(tick.Keys.Operations, id, _ => Patch.Set(record));
        return new Ruling.Accept(tick.Journaled(begun, journal, cause)) { Operation = id };
    }

    /// <summary>The next step of an operation.</summary>
    public PatchGroup Continue(string id, OperationRecord record)
    {
        (PatchGroup some, ImmutableArray<string> left) = Fill(tick.Group($"step/{id}"), record.Command, record.Memory);
        OperationRecord next = left.IsEmpty
            ? record with { Memory = [], IsOver = true, Ended = tick.Now.ToUnixTimeMilliseconds(), Result = "Done." }
            : record with { Memory = left };
        return (left.IsEmpty ? Close(some, record.Command) : some)
            .Mutate(tick.Keys.Operations, id, _ => Patch.Set(next));
    }

    /// <summary>The part of a task on one source.</summary>
    public static SubtaskConfig Subtask(TaskConfig config, string source, SchedulerView view) => TaskSplitter.Split(
        config with
        {
            Instances =
                [.. config.Instances.Where(instance => instance.SourceId.Equals(source, StringComparison.Ordinal))],
        },
        id => view.Source(id)?.Config)[0];

    private static string CauseOf(MigrationCommand command, string sources) => command switch
    {
        MigrationCommand.StartTask => $"The task was started on {sources}.",
        MigrationCommand.StopTask => $"The task was stopped on {sources}.",
        MigrationCommand.UpdateTask => $"The task was updated on {sources}.",
        MigrationCommand.SetTaskStage set => $"The task was {VerbOf(set.Stage)} on {sources}.",
        MigrationCommand.SetRelayStage set => $"The relay was {VerbOf(set.Stage)} on {sources}.",
        MigrationCommand.RemoveLoadTasks => $"The locations of the dump files were forgotten for {sources}.",
        MigrationCommand.CleanAudit => "Leftover keys were removed.",
        _ => throw new InvalidOperationException($"{command.GetType().Name} is not done source by source."),
    };

    private static string VerbOf(Stage stage) => stage is Stage.Running ? "resumed" : $"{stage}".ToLowerInvariant();

    private (PatchGroup Group, ImmutableArray<string> Left) Fill(
        PatchGroup group, MigrationCommand command, ImmutableArray<string> sources)
    {
        int keys = 0;
        for (int i = 0; i < sources.Length; i++)
        {
            foreach (Edit edit in _edits.Of(command, sources[i]))
            {
                keys += edit.Keys;
                if (keys > Limits.KeysPerGroup)
                {
                    return (group, sources[i..]);
                }

                group = edit.Apply(group);
            }
        }

        return (group, []);
    }

    /// <summary>Says what the task is about to be. With it, the command is past its point of no return.</summary>
    private PatchGroup Open(PatchGroup group, MigrationCommand command, ImmutableArray<string> sources) =>
        command switch
        {
            MigrationCommand.StartTask start => group.Mutate(tick.Keys.Tasks, start.Config.Name, old =>
            {
                TaskRecord task = old.OrElse(new TaskRecord(start.Config, 0));
                return Patch.Set(task with
                {
                    Config = start.Config,
                    Generation = task.Generation + 1,
                    State = TaskState.Adding,
                    Sources = [.. task.Sources.Union(sources, StringComparer.Ordinal).Order(StringComparer.Ordinal)],
                    LateSources = task.Sources.IsEmpty
                        ? null
                        : [.. sources.Union(task.LateSources ?? [], StringComparer.Ordinal)],
                });
            }),
            MigrationCommand.StopTask stop => group.Mutate(tick.Keys.Tasks, stop.Task, old =>
                old is not Lookup<TaskRecord>.Found { Value: var task } ? Patch.Unchanged : Patch.Set(task with
                {
                    State = TaskState.Removing,
                    Sources = [.. task.Sources.Except(sources, StringComparer.Ordinal)],
                })),
            MigrationCommand.UpdateTask update => group.Mutate(tick.Keys.Tasks, update.Config.Name, old =>
                old is not Lookup<TaskRecord>.Found { Value: var task } ? Patch.Unchanged : Patch.Set(task with
                {
                    Config = update.Config,
                    Generation = task.Generation + 1,
                })),
            _ => group,
        };

    /// <summary>Says that all of it is there; a task without sources is none.</summary>
    private PatchGroup Close(PatchGroup group, MigrationCommand command)
    {
        string? name = command switch
        {
            MigrationCommand.StartTask start => start.Config.Name,
            MigrationCommand.StopTask stop => stop.Task,
            _ => null,
        };
        return name is null ? group : group.Mutate(tick.Keys.Tasks, name, old =>
            old is not Lookup<TaskRecord>.Found { Value: var task } ? Patch.Unchanged
            : task.Sources.IsEmpty ? Patch.Delete
            : Patch.Set(task with { State = TaskState.Ready }));
    }
}

/// <summary>A change that must not be torn apart.</summary>
/// <param name="Keys">How many keys it looks at or writes.</param>
/// <param name="Apply">Adds it to a group.</param>
internal readonly record struct Edit(int Keys, Func<PatchGroup, PatchGroup> Apply);
