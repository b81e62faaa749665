using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Commands;
using ActorOrchestrator.DataMigration.MySql.Checking;

namespace ActorOrchestrator.Cli.Commands.Migration;

/// <summary>Checks the database servers of a task, from where ao runs.</summary>
internal static class ServerCheck
{
    /// <returns>The warnings.</returns>
    /// <exception cref="CliException">AO-CHK-4800, with all findings.</exception>
    public static async Task<ImmutableArray<string>> RunAsync(
        MigrationPicture picture, MigrationCommand.StartTask start, CancellationToken stop)
    {
        TaskConfig task = start.Config;
        var check = new MySqlCheck
        {
            SecretKey = picture.Options.SecretKey,
            RemoveMeta = start.RemoveMeta,
            Only = start.Sources,
            Running = picture.Tasks.FirstOrDefault(one => one.Name.Equals(task.Name, StringComparison.Ordinal))
                ?.Record.Sources ?? [],
        };
        ImmutableArray<CheckFinding> findings =
            await check.RunAsync(task, picture.View.Sources.Select(source => source.Config), stop);
        ImmutableArray<string> lines = [.. findings.Select(finding => $"{finding}")];
        return findings.Any(finding => finding.IsError)
            ? throw new CliException("AO-CHK-4800", $"Task {task.Name} has not passed the check.", details: lines)
            : lines;
    }
}
