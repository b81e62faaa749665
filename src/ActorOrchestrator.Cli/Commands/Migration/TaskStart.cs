using System.CommandLine;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Commands;
using ActorOrchestrator.DataMigration.MySql.Checking;

namespace ActorOrchestrator.Cli.Commands.Migration;

/// <summary><c>ao dm task start|update</c>.</summary>
internal sealed class TaskStart : ChangeVerb
{
    private readonly Argument<string> _file = Required<string>("FILE", "The task file, such as task.yaml.");
    private readonly Option<string[]> _sources = SourcesOption("Only this source; can be repeated.");
    private readonly Option<bool> _anew = Flag("--remove-meta",
        "Starts from scratch, discarding checkpoints of earlier runs.");
    private readonly Option<bool> _unchecked = Flag("--no-check",
        "Does not connect to the servers; use it when only workers can reach them.");
    private readonly bool _isNew;

    private TaskStart(string name, string what, bool isNew)
        : base(name, what, $"ao dm task {name} task.yaml")
    {
        _isNew = isNew;
        Add(_file);
        Add(_sources);
        Add(_unchecked);
        if (isNew)
        {
            Aliases.Add("create");
            Add(_anew);
        }
    }

    /// <summary>Begins.</summary>
    public static TaskStart New() => new("start", "Checks a task file, then creates and starts the task.", isNew: true);

    /// <summary>Another file.</summary>
    public static TaskStart Update() =>
        new("update", "Replaces the configuration of a paused or failed task.", isNew: false);

    /// <inheritdoc/>
    protected override ImmutableArray<Change> Plan(MigrationPicture picture, Call call)
    {
        TaskConfig task = TaskCheckVerb.Read(picture, call, call.Arguments.GetRequiredValue(_file));
        ImmutableArray<string> sources = [.. call.Arguments.GetValue(_sources) ?? []];
        string where = string.Join(
            ", ", sources.IsEmpty ? task.Instances.Select(instance => instance.SourceId) : sources);
        return
        [
            _isNew
                ? new Change(
                    new MigrationCommand.StartTask(task, call.Arguments.GetValue(_anew)) { Sources = sources },
                    $"task {task.Name}", $"starts on {where}")
                {
                    WaitsFor = later => MissingOf(later.Task(task.Name)),
                }
                : new Change(
                    new MigrationCommand.UpdateTask(task) { Sources = sources },
                    $"task {task.Name}", $"is updated on {where}"),
        ];
    }

    /// <inheritdoc/>
    protected override async Task<ImmutableArray<string>> CheckAsync(
        MigrationPicture picture, Call call, ImmutableArray<Change> changes, CancellationToken stop) =>
        changes[0].Command switch
        {
            MigrationCommand.StartTask when call.Arguments.GetValue(_unchecked) => [],
            MigrationCommand.StartTask start => TaskCheckVerb.Passed(
                start.Config, await CommandCheck.RunAsync(picture, start, stop, isStarting: !call.Settings.DryRun)),
            MigrationCommand.UpdateTask update => TaskCheckVerb.Passed(
                update.Config,
                await CommandCheck.RunAsync(picture, update, !call.Arguments.GetValue(_unchecked), stop)),
            var other => throw new InvalidOperationException($"Unexpected command {other.GetType().Name}."),
        };

    // It has begun when each worker has said so; an error ends the waiting.
    private static string? MissingOf(TaskView task)
    {
        if (task.Subtasks.FirstOrDefault(one => one.Code is not "") is { } failed)
        {
            throw new CliException(Refusal.Of(failed.Code, failed.Reason, [$"On source {failed.Config.Source}."]));
        }

        return task.Subtasks.FirstOrDefault(one => one.Stage is Stage.New) is { } slow
            ? $"Task {task.Name} has not started on {slow.Config.Source}"
                + (slow is { Reason: not "", Worker: null or "" } ? $": {slow.Reason}." : " yet.")
            : null;
    }
}
