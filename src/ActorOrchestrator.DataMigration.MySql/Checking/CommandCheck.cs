using ActorOrchestrator.DataMigration.Commands;
using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.MySql.Connecting;
using ActorOrchestrator.DataMigration.Workers.Running;
using ActorOrchestrator.MySql;
using ActorOrchestrator.MySql.Connecting;
using ActorOrchestrator.MySql.Sources;

namespace ActorOrchestrator.DataMigration.MySql.Checking;

/// <summary>Checks the database servers that a command is about, from where <c>ao</c> or the dashboard runs.</summary>
internal static class CommandCheck
{
    private static readonly TimeSpan TlsTimeout = TimeSpan.FromSeconds(5);

    /// <summary>Checks a task. Only one that really starts gets <see cref="MySqlCheck.CreatesProbeTable"/>.</summary>
    public static async Task<CheckVerdict> RunAsync(
        MigrationPicture picture, MigrationCommand.StartTask start, CancellationToken stop, bool isStarting = false) =>
        VerdictOf(start.Config, await ReportAsync(picture, start, [], stop, isStarting).ConfigureAwait(false));

    /// <summary>The same for an update, with the tables that it adds.</summary>
    /// <param name="picture">The cluster before the update.</param>
    /// <param name="update">The command.</param>
    /// <param name="connects">False asks no server.</param>
    /// <param name="stop">Gives up.</param>
    public static async Task<CheckVerdict> RunAsync(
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
                .ConfigureAwait(false)
            : new CheckReport([with(StringComparer.Ordinal)]);
        foreach (SubtaskConfig next in TaskSplitter.Split(update.Config, id => picture.View.Source(id)?.Config))
        {
            if (!report.Sources.ContainsKey(next.Source)
                && replaced.Any(old => old.Source.Equals(next.Source, StringComparison.Ordinal) && MayAdd(old, next)))
            {
                report.Warn(
                    "AO-CHK-4833", "",
                    $"Source {next.Source}: the update may add tables, which ao dm status names after the task is "
                    + $"resumed. {AddedTables.Advice(next)}");
            }
        }

        return VerdictOf(update.Config, report);
    }

    /// <summary>Logs in to a source. What its log and its account must have depends on each task.</summary>
    public static async Task<CheckVerdict> RunAsync(SourceConfig source, CancellationToken stop)
    {
        var report = new CheckReport([with(StringComparer.Ordinal)]);
        if (source.From.Server is { } login)
        {
            await CheckedServer.VisitAsync($"Source {source.SourceId}", login, report, _ => Task.CompletedTask, stop)
                .ConfigureAwait(false);
        }

        return new CheckVerdict(!report.Findings.Any(one => one.IsError), [.. report.Findings.Select(one => $"{one}")]);
    }

    /// <summary>Fails only if a source answers and cannot be verified. Any other failure is a warning.</summary>
    public static async Task<CheckVerdict> TlsAsync(SourceConfig source, CancellationToken stop)
    {
        if (source.From.Server is not { } login || TlsPolicy.For(login.Host, login.ReadTls()) is null)
        {
            return new CheckVerdict(HasPassed: true, []);
        }

        try
        {
            BinlogOptions options = ReplicationOptions.Of(login, serverId: 1) with { ConnectTimeout = TlsTimeout };
            (await SqlSession.OpenAsync(options, stop).ConfigureAwait(false)).Dispose();
            return new CheckVerdict(HasPassed: true, []);
        }
        catch (BinlogException failure)
        {
            string subject = failure.IsTlsRefusal
                ? $"Source {source.SourceId} ({login.Address}) is refused."
                : $"Source {source.SourceId} could not be checked from here.";
            return new CheckVerdict(!failure.IsTlsRefusal, [$"{failure.Code}  {subject} {failure.Detail}"]);
        }
    }

    /// <summary>The tables that the sources of a running task have now, and where they go.</summary>
    public static async Task<CheckVerdict> TablesAsync(MigrationPicture picture, TaskView task, CancellationToken stop)
    {
        // Without its ignore-checking-items, which may leave the sources unvisited.
        var start = new MigrationCommand.StartTask(task.Record.Config with { Unknown = null })
        {
            Sources = task.Record.Sources,
        };
        CheckReport report = await ReportAsync(picture, start, [], stop).ConfigureAwait(false);
        bool isWhole = task.Subtasks.All(
            subtask => subtask.Config.From.Server is null || report.Sources.ContainsKey(subtask.Config.Source));
        return isWhole
            ? new CheckVerdict(HasPassed: true, MoveList.Of(task.Name, report.Sources.Values))
            : new CheckVerdict(
                HasPassed: false, [.. report.Findings.Where(one => one.IsError).Select(one => $"{one}")]);
    }

    private static bool MayAdd(SubtaskConfig old, SubtaskConfig next) => !old.Routes.SequenceEqual(next.Routes)
        || !AddedTables.SelectionOf(old).Equals(AddedTables.SelectionOf(next), StringComparison.Ordinal);

    private static TaskView? Find(MigrationPicture picture, TaskConfig task) =>
        picture.Tasks.FirstOrDefault(one => one.Name.Equals(task.Name, StringComparison.Ordinal));

    private static Task<CheckReport> ReportAsync(
        MigrationPicture picture, MigrationCommand.StartTask start, ImmutableArray<SubtaskConfig> replaced,
        CancellationToken stop, bool isStarting = false)
    {
        var check = new MySqlCheck
        {
            SecretKey = picture.Options.SecretKey,
            RemoveMeta = start.RemoveMeta,
            CreatesProbeTable = isStarting,
            Only = start.Sources,
            Running = Find(picture, start.Config)?.Record.Sources ?? [],
            Replaced = replaced,
        };
        return check.ReportAsync(start.Config, picture.View.Sources.Select(source => source.Config), stop);
    }

    private static CheckVerdict VerdictOf(TaskConfig task, CheckReport report)
    {
        ImmutableArray<string> lines = [.. report.Findings.Select(finding => $"{finding}")];
        return report.Findings.Any(finding => finding.IsError)
            ? new CheckVerdict(HasPassed: false, lines)
            : new CheckVerdict(HasPassed: true, [.. MoveList.Of(task.Name, report.Sources.Values), .. lines]);
    }
}

/// <param name="HasPassed">Whether there is no error.</param>
/// <param name="Lines">What will move and the warnings; or all findings.</param>
internal sealed record CheckVerdict(bool HasPassed, ImmutableArray<string> Lines)
{
    public const string FailedCode = "AO-CHK-4800";
}
