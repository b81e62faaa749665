using System.CommandLine;
using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.DataMigration.Commands;
using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.Cli.Commands.Migration;

/// <summary><c>ao dm task list</c>.</summary>
internal sealed class TaskList : LookVerb
{
    public TaskList()
        : base("list", "Lists the tasks and their health.", "ao dm task list", canWatch: true)
    {
    }

    /// <inheritdoc/>
    protected override Report Look(MigrationPicture picture, ParseResult arguments) => new(
        ["task", new("state", IsLong: true), "mode", "shardMode", "sources", "target", "health"],
        [
            .. picture.Tasks.Select(task => new Row(
                task.Name,
                task.Record.State is TaskState.Ready
                    ? new StateWord(StateWord.Of(task.Health), task.Summary)
                    : Values.Word(task.Record.State),
                Values.Word(task.Record.Config.TaskMode),
                Values.Word(task.Record.Config.ShardMode),
                task.Subtasks.Select(subtask => subtask.Config.Source).ToImmutableArray(),
                task.Record.Config.TargetDatabase.Server?.Address ?? task.Record.Config.TargetDatabase.Directory,
                task is { Health: HealthState.Normal or HealthState.Finished, Difference: not null }
                    ? new StateWord("differs", Values.Word(task.Health))
                    : Values.Word(task.Health))),
        ])
    {
        Note = picture.Tasks.IsEmpty ? "There are no tasks. Start one with `ao dm task start FILE`." : null,
    };

    /// <inheritdoc/>
    protected override int ExitOf(MigrationPicture picture, ParseResult arguments) =>
        picture.Tasks.Any(task => task.IsUnhealthy) ? ExitCodes.Unhealthy : ExitCodes.Done;
}
