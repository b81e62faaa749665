using System.CommandLine;
using System.Text.Json.Nodes;
using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.Dashboard.Views;
using ActorOrchestrator.DataMigration.Commands;
using ActorOrchestrator.DataMigration.MySql.Checking;
using ActorOrchestrator.DataMigration.Operations;

namespace ActorOrchestrator.Cli.Commands.Migration;

/// <summary><c>ao dm task show</c>.</summary>
internal sealed class TaskShow : MigrationVerb
{
    private const int ErrorsShown = 10;

    private readonly Argument<string> _task = Required<string>("TASK", "The task.");
    private readonly Option<bool> _file = Flag("--file", "Also shows its configuration, without secrets.");
    private readonly Option<bool> _tables = Flag("--tables", "Connects to its servers, and lists its tables.");

    public TaskShow()
        : base("show", "Shows a task with its alerts, warnings and recent errors.", "ao dm task show orders")
    {
        Add(_task);
        Add(_file);
        Add(_tables);
    }

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(Call call, MigrationStore store, CancellationToken stop)
    {
        MigrationPicture picture = await store.LookAsync(stop);
        TaskView task = picture.Task(call.Arguments.GetRequiredValue(_task));
        (TaskInfo info, TaskDetail detail) = (MigrationViews.Of(task), MigrationViews.DetailOf(picture, task));
        ImmutableArray<string> tables = call.Arguments.GetValue(_tables)
            ? TaskCheckVerb.Passed(task.Record.Config, await CommandCheck.TablesAsync(picture, task, stop))
            : [];
        ImmutableArray<string> alerts =
            [.. TaskAlerts.Of(task, picture.Now).Select(alert => $"{alert.Text} {alert.Code}".Trim())];
        ImmutableArray<string> warnings =
        [
            .. from subtask in task.Subtasks
               from warning in subtask.Warnings
               select $"{subtask.Config.Source}: {warning}",
        ];
        var report = Report.One(
            ("task", task.Name), ("health", Values.Word(task.Health)), ("mode", Values.Word(info.Mode)),
            ("shardMode", Values.Word(info.ShardMode)), ("sources", task.Record.Sources), ("target", info.Target),
            (new("done", "%"), info.Percent), (new("delay", "s"), info.Delay), ("rows", info.Rows),
            (new("rate", "rows/s"), info.RowsPerSecond));

        JsonNode document = JsonText.Document(report);
        document["alerts"] = Values.Json(alerts);
        document["warnings"] = Values.Json(warnings);
        document["errors"] = new JsonArray(
            [.. detail.Errors.Select(one => new JsonObject { ["at"] = Values.Json(one.At), ["text"] = one.Cause })]);
        document["verify"] = VerifyOutput.Json(task.Verified);
        document["tables"] = Values.Json(tables);
        document["file"] = JsonNode.Parse(detail.File);
        IEnumerable<string> lines =
        [
            .. Section("Alerts", alerts),
            .. Section("Warnings", warnings),
            .. Section(
                "Errors", detail.Errors.TakeLast(ErrorsShown).Select(one => $"{Values.Plain(one.At)}  {one.Cause}")),
            .. Section("Verify", task.Verified is { } last ? [VerifyOutput.Dated(last, picture.Now)] : []),
            .. Section("Tables", tables),
        ];
        string file = call.Arguments.GetValue(_file) ? JsonText.Yaml(JsonNode.Parse(detail.File)!) : "";
        int width = call.Shell.Screen.Width ?? int.MaxValue;
        call.Print(report with
        {
            Document = document,
            Lines =
            [
                .. lines.SelectMany(line => line.Length > width ? Wrapping.Lines(line, width) : [line]),
                .. Section("File", file.Split('\n', StringSplitOptions.RemoveEmptyEntries)),
            ],
        });
        return task.IsUnhealthy ? ExitCodes.Unhealthy : ExitCodes.Done;
    }

    private static IEnumerable<string> Section(string title, IEnumerable<string> lines) =>
        lines.Any() ? ["", $"{title}:", .. lines] : [];
}
