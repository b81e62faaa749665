using System.CommandLine;
using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Commands;
using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.Cli.Commands.Migration;

/// <summary><c>ao dm task pause|resume|stop</c>.</summary>
internal sealed class TaskStage : ChangeVerb
{
    private readonly Argument<string> _task = Required<string>("TASK", "The task.");
    private readonly Option<string[]> _sources = SourcesOption("Only on this source; can be repeated.");
    private readonly string _effect;
    private readonly Stage _stage;

    private TaskStage(string name, string what, string effect, Stage stage)
        : base(name, what, $"ao dm task {name} orders")
    {
        (_effect, _stage) = (effect, stage);
        Add(_task);
        Add(_sources);
    }

    /// <summary>Holds.</summary>
    public static TaskStage Pause() =>
        new("pause", "Pauses a task.", "is paused until it is resumed", Stage.Paused);

    /// <summary>Goes on.</summary>
    public static TaskStage Resume() =>
        new("resume", "Resumes a paused or failed task.", "is resumed", Stage.Running);

    /// <summary>Ends.</summary>
    public static TaskStage Stop() => new(
        "stop", "Stops a task and removes it. Migrated data and checkpoints are kept.",
        "is stopped; its migrated data and checkpoints are kept", Stage.Stopped)
    {
        Aliases = { "delete" },
    };

    /// <inheritdoc/>
    protected override ImmutableArray<Change> Plan(MigrationPicture picture, Call call)
    {
        string task = call.Arguments.GetRequiredValue(_task);
        ImmutableArray<string> sources = [.. call.Arguments.GetValue(_sources) ?? []];
        string where = sources.IsEmpty ? "" : $" on {string.Join(", ", sources)}";
        MigrationCommand command = _stage is Stage.Stopped
            ? new MigrationCommand.StopTask(task) { Sources = sources }
            : new MigrationCommand.SetTaskStage(task, _stage) { Sources = sources };
        bool pausesFailed = _stage is Stage.Paused
            && SubtasksOf(picture, task, sources).Any(one => one.Health is HealthState.Failed);
        string effect = pausesFailed ? $"has failed, and {_effect}" : _effect;
        var recovery = new Recovery();
        return
        [
            new(command, $"task {task}{where}", effect)
            {
                Asks = _stage is not Stage.Running,
                WaitsFor = later => MissingOf(recovery, picture, later, task, sources),
            },
        ];
    }

    /// <inheritdoc/>
    protected override async Task<string?> WhyOutdatedAsync(
        MigrationPicture shown, Call call, MigrationStore store, CancellationToken stop)
    {
        string task = call.Arguments.GetRequiredValue(_task);
        long revision = (await store.LookAsync(stop)).RevisionOf(task);

        // The leader refuses the command for a task that is gone.
        return revision == 0 || revision == shown.RevisionOf(task)
            ? null
            : $"Task {task} was updated or replaced since the preview.";
    }

    private static SubtaskView[] SubtasksOf(MigrationPicture picture, string task, ImmutableArray<string> sources) =>
    [
        .. picture.Tasks.Where(one => one.Name.Equals(task, StringComparison.Ordinal))
            .SelectMany(one => one.Subtasks)
            .Where(one => sources.IsEmpty || sources.Contains(one.Config.Source, StringComparer.Ordinal)),
    ];

    private string? MissingOf(
        Recovery recovery, MigrationPicture before, MigrationPicture picture, string task, ImmutableArray<string> sources)
    {
        // A task that has stopped is gone.
        SubtaskView[] subtasks = SubtasksOf(picture, task, sources);
        string?[] stuck = _stage is Stage.Running
            ?
            [
                .. SubtasksOf(before, task, sources).Join(
                    subtasks, one => one.Config.Source, one => one.Config.Source, recovery.MissingOf,
                    StringComparer.Ordinal),
            ]
            : [];
        return Array.Find(subtasks, one => one.Stage != _stage && one.Stage is not Stage.Finished) is { } slow
            ? $"Task {task} is still {Values.Word(slow.Stage)} on {slow.Config.Source}"
                + (slow.IsHeld ? $": it is {slow.Reason}." : ".")
            : Array.Find(stuck, text => text is not null);
    }
}
