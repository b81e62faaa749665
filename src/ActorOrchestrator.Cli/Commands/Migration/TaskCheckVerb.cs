using System.CommandLine;
using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Commands;
using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Configuration.Rules;
using ActorOrchestrator.DataMigration.Configuration.Secrets;
using ActorOrchestrator.DataMigration.MySql.Checking;

namespace ActorOrchestrator.Cli.Commands.Migration;

/// <summary><c>ao dm task check</c>.</summary>
internal sealed class TaskCheckVerb : MigrationVerb
{
    private readonly Argument<string> _file = Required<string>("FILE", "The task file, such as task.yaml.");

    public TaskCheckVerb()
        : base("check", "Checks a task and its servers, without starting it.", "ao dm task check task.yaml")
    {
        Add(_file);
    }

    /// <summary>Reads a task, and looks whether the cluster can do it.</summary>
    /// <exception cref="CliException">It cannot; all errors are told.</exception>
    public static TaskConfig Read(MigrationPicture picture, Call call, string file)
    {
        (string folder, TaskConfig task) = ConfigFiles.Read(call, picture.Options.SecretKey, [file], TaskFile.Read)[0];
        ConfigFiles.Check(file, TaskCheck.Run(task, source => picture.View.Source(source)?.Config));
        return task.ResolvedAgainst(folder);
    }

    /// <returns>What will move, and the warnings.</returns>
    /// <exception cref="CliException">AO-CHK-4800, with all findings.</exception>
    public static ImmutableArray<string> Passed(TaskConfig task, CheckVerdict verdict) => verdict.HasPassed
        ? verdict.Lines
        : throw new CliException(
            CheckVerdict.FailedCode, $"Task {task.Name} has not passed the check.", details: verdict.Lines);

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(Call call, MigrationStore store, CancellationToken stop)
    {
        MigrationPicture picture = await store.LookAsync(stop);
        string file = call.Arguments.GetRequiredValue(_file);
        TaskConfig task = Read(picture, call, file);
        ImmutableArray<SubtaskConfig> subtasks =
            TaskSplitter.Split(task, source => picture.View.Source(source)?.Config);
        var start = new MigrationCommand.StartTask(task);
        string[] warnings =
        [
            .. TaskWarnings.Of(task, source => picture.View.Source(source)?.Config),
            .. StoredSecrets.Warnings(start),
            .. Passed(task, await CommandCheck.RunAsync(picture, start, stop)),
        ];

        // Notes are printed only under tables, and a script's log needs these too.
        foreach (string warning in call.Settings.Output is OutputFormat.Table ? [] : warnings)
        {
            await call.Shell.Error.WriteLineAsync(UserText.EscapeLines(warning), CancellationToken.None);
        }

        return call.Print(new Report(
            ["task", "source", "flavor", "worker", "mode", "shardMode", "routes"],
            [
                .. subtasks.Select(subtask => new Row(
                    task.Name, subtask.Source, subtask.Flavor,
                    picture.View.Source(subtask.Source)?.Bound?.Worker.Name, Values.Word(subtask.Mode),
                    Values.Word(subtask.ShardMode), subtask.Routes.Length)),
            ])
        {
            Note = string.Join(
                '\n',
                [
                    .. warnings,
                    $"{file} is valid. Start it with `ao dm task start {ShellWord.Of(file)}`.",
                ]),
        });
    }
}
