using System.CommandLine;
using System.Text.Json.Nodes;
using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Commands;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.MySql.Patterns;

namespace ActorOrchestrator.Cli.Commands.Migration;

/// <summary><c>ao dm status</c>: the subtasks, and whether their tasks are well.</summary>
internal sealed class MigrationStatusVerb : LookVerb
{
    private readonly Argument<string?> _task = Optional<string?>("TASK", "The task; all tasks by default.");
    private readonly Option<string[]> _sources = SourcesOption("Only this source; can be repeated.");
    private readonly Option<bool> _more = Flag("--more", "Also shows positions, events and waiting tables.");

    public MigrationStatusVerb()
        : base("status", "Shows the progress of each task on each source.", "ao dm status", canWatch: true)
    {
        Add(_task);
        Add(_sources);
        Add(_more);
    }

    /// <inheritdoc/>
    protected override Report Look(MigrationPicture picture, ParseResult arguments)
    {
        ImmutableArray<TaskView> tasks = Choose(picture, arguments);
        string[] sources = arguments.GetValue(_sources) ?? [];
        bool more = arguments.GetValue(_more);

        // The rows say already that a task runs.
        string[] notes =
        [
            .. tasks.Where(task => !task.IsRunning)
                .Select(task => $"{task.Name}: {VerdictOf(task)}"),
            .. tasks.Where(task => task.Subtasks.Any(subtask => subtask.Config.Matching is Matching.First))
                .Select(task => $"{task.Name}: its filters and routes match as in the version that started it. To use "
                    + "the current rules, run `ao dm task pause`, `update FILE` and `resume`."),
            .. from task in tasks
               where task.Verified is not null
               select UserText.Escape(
                   $"{task.Name}: {VerifyOutput.Dated(task.Verified!, picture.Now)}. {task.Difference}".TrimEnd()),
            .. from subtask in tasks.SelectMany(task => task.Subtasks)
               from warning in subtask.Warnings
               select $"{subtask.Config.Task} of {subtask.Config.Source}: {UserText.Escape(warning)}",
        ];
        SubtaskView[] subtasks =
        [
            .. from subtask in tasks.SelectMany(task => task.Subtasks)
               where sources is [] || sources.Contains(subtask.Config.Source, StringComparer.Ordinal)
               select subtask,
        ];

        // Programs get all there is.
        JsonNode document = JsonText.Document(Table(subtasks, more: true));
        var verified = tasks.ToDictionary(task => task.Name, task => task.Verified, StringComparer.Ordinal);
        foreach ((int at, SubtaskView subtask) in subtasks.Index())
        {
            document[at]!["verify"] = VerifyOutput.Json(verified[subtask.Config.Task]);
        }

        return Table(subtasks, more) with
        {
            Document = document,
            Note = tasks.IsEmpty
                ? "There are no tasks. Start one with `ao dm task start FILE`."
                : notes is [] ? null : string.Join('\n', notes),
        };
    }

    /// <inheritdoc/>
    protected override int ExitOf(MigrationPicture picture, ParseResult arguments) =>
        Choose(picture, arguments).Any(task => task.IsUnhealthy) ? ExitCodes.Unhealthy : ExitCodes.Done;

    private ImmutableArray<TaskView> Choose(MigrationPicture picture, ParseResult arguments) =>
        arguments.GetValue(_task) is { } name ? [picture.Task(name)] : picture.Tasks;

    // With the code, which a narrow table leaves out, and the way to the whole reason, which it cuts.
    private static string VerdictOf(TaskView task) => task.Subtasks.MinBy(subtask => subtask.Health) switch
    {
        { Health: HealthState.Failed, Code: not "" } one =>
            $"failed on {one.Config.Source} with {one.Code}. It stays stopped until you resume it"
                + (one.IsFailureStored || one.IsHeld ? "; " : ", or its worker restarts or changes; ")
                + $"`ao dm task show {task.Name}` has the full error.",
        { Health: HealthState.Retrying } one =>
            $"retrying on {one.Config.Source} after {one.Code}. It continues automatically when the cause is fixed.",
        { Alert: { } alert } => alert,
        _ => task.Summary,
    };

    private static Report Table(SubtaskView[] subtasks, bool more) => new(
        [
            "task", "source", "stage", new("done", "%"), new("delay", "s"), new("reason", IsLong: true), "worker",
            "rows", "unit", "code",
            .. more ? (ImmutableArray<Column>)["wanted", "position", "events", "parked"] : [],

            // Scripts count the columns of plain output, so later ones go to the end.
            new("rate", "rows/s"), new("left", "s"),
            .. more
                ? (ImmutableArray<Column>)
                [
                    "copyRows", "copyTotal", "file", "offset", "gtid", "unmatched", "warnings", "health", "since",
                    "nextTry",
                ]
                : [],
        ],
        [.. subtasks.Select(subtask => Row(subtask, more))]);

    private static Row Row(SubtaskView subtask, bool more) => new(
    [
        subtask.Config.Task,
        subtask.Config.Source,
        subtask.Health is HealthState.Failed or HealthState.Retrying
            ? new StateWord(StateWord.Of(subtask.Health), Values.Word(subtask.Stage))
            : Values.Word(subtask.Stage),
        subtask.Percent,
        subtask.Delay is { } delay ? TimeSpan.FromSeconds(Math.Round(delay.TotalSeconds, 1)) : null,
        Values.Some(subtask.Reason),
        Values.Some(subtask.Worker),
        subtask.Rows,
        Values.Some(subtask.Unit),
        Values.Some(subtask.Code),
        .. more
            ? (ImmutableArray<object?>)
                [Values.Word(subtask.Wanted), Values.Some(subtask.Position), subtask.Events, subtask.Parked]
            : [],
        subtask.Figures.RowsPerSecond,
        subtask.Figures.SecondsLeft,
        .. more ? Details(subtask) : [],
    ]);

    private static ImmutableArray<object?> Details(SubtaskView subtask) =>
    [
        subtask.Figures.CopyRows,
        subtask.Figures.CopyTotal,
        Values.Some(subtask.LogPosition?.File ?? ""),
        subtask.LogPosition?.Offset,
        Values.Some(subtask.LogPosition?.Gtid ?? ""),
        subtask.Figures.Unmatched,
        subtask.Warnings,
        Values.Word(subtask.Health),
        subtask.Since,
        subtask.NextTry,
    ];
}
