using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Commands;
using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.MySql.Checking;
using ActorOrchestrator.DataMigration.Workers.Running;

namespace ActorOrchestrator.Cli.Commands.Migration;

/// <summary>Checks the database servers of a task, from where ao runs.</summary>
internal static class ServerCheck
{
    /// <returns>What will move, and the warnings.</returns>
    /// <exception cref="CliException">AO-CHK-4800, with all findings.</exception>
    public static async Task<ImmutableArray<string>> RunAsync(
        MigrationPicture picture, MigrationCommand.StartTask start, CancellationToken stop) =>
        LinesOf(start.Config, await ReportAsync(picture, start, [], stop));

    /// <summary>The same for an update, with the tables that it adds without their rows.</summary>
    /// <param name="picture">The cluster before the update.</param>
    /// <param name="update">The command.</param>
    /// <param name="connects">False asks no server.</param>
    /// <param name="stop">Gives up.</param>
    public static async Task<ImmutableArray<string>> RunAsync(
        MigrationPicture picture, MigrationCommand.UpdateTask update, bool connects, CancellationToken stop)
    {
        // A dump that was paused starts over, with all tables.
        ImmutableArray<SubtaskConfig> replaced =
        [
            .. from subtask in Find(picture, update.Config)?.Subtasks ?? []
               where subtask.Unit is not "dump"
                   && (update.Sources.IsEmpty || update.Sources.Contains(subtask.Config.Source, StringComparer.Ordinal))
               select subtask.Config,
        ];
        CheckReport report = connects
            ? await ReportAsync(picture, new(update.Config) { Sources = update.Sources }, replaced, stop)
            : new CheckReport([]);
        foreach (SubtaskConfig next in TaskSplitter.Split(update.Config, id => picture.View.Source(id)?.Config))
        {
            if (!report.Sources.ContainsKey(next.Source)
                && replaced.Any(old => old.Source.Equals(next.Source, StringComparison.Ordinal) && MayAdd(old, next)))
            {
                report.Warn(
                    "AO-CHK-4833", "",
                    $"Source {next.Source}: tables that the new block-allow-list admits, or that get another route, "
                    + "are moved without their earlier rows. ao dm status names them after the task is resumed.");
            }
        }

        return LinesOf(update.Config, report);
    }

    private static bool MayAdd(SubtaskConfig old, SubtaskConfig next) => !old.Routes.SequenceEqual(next.Routes)
        || !AddedTables.SelectionOf(old).Equals(AddedTables.SelectionOf(next), StringComparison.Ordinal);

    private static TaskView? Find(MigrationPicture picture, TaskConfig task) =>
        picture.Tasks.FirstOrDefault(one => one.Name.Equals(task.Name, StringComparison.Ordinal));

    private static Task<CheckReport> ReportAsync(
        MigrationPicture picture, MigrationCommand.StartTask start, ImmutableArray<SubtaskConfig> replaced,
        CancellationToken stop)
    {
        var check = new MySqlCheck
        {
            SecretKey = picture.Options.SecretKey,
            RemoveMeta = start.RemoveMeta,
            Only = start.Sources,
            Running = Find(picture, start.Config)?.Record.Sources ?? [],
            Replaced = replaced,
        };
        return check.ReportAsync(start.Config, picture.View.Sources.Select(source => source.Config), stop);
    }

    private static ImmutableArray<string> LinesOf(TaskConfig task, CheckReport report)
    {
        ImmutableArray<string> lines = [.. report.Findings.Select(finding => $"{finding}")];
        if (report.Findings.Any(finding => finding.IsError))
        {
            throw new CliException("AO-CHK-4800", $"Task {task.Name} has not passed the check.", details: lines);
        }

        return [.. MoveList.Of(task.Name, report.Sources.Values), .. lines];
    }
}
