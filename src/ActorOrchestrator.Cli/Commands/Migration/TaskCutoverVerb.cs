using System.CommandLine;
using System.Globalization;
using System.Text.Json.Nodes;
using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.DataMigration.Commands;
using ActorOrchestrator.DataMigration.MySql.CuttingOver;
using ActorOrchestrator.MySql.Positions;

namespace ActorOrchestrator.Cli.Commands.Migration;

/// <summary><c>ao dm task cutover</c>.</summary>
internal sealed class TaskCutoverVerb : MigrationVerb
{
    private readonly Argument<string> _task = Required<string>("TASK", "The task.");
    private readonly Option<bool> _readOnly =
        Flag("--set-read-only", "Sets read_only on the sources, instead of waiting for you to set it.");

    private readonly Option<bool> _allowIncomplete =
        Flag("--allow-incomplete", "Continues even if some data cannot be compared.");

    private readonly Option<bool> _skipObjects =
        Flag("--skip-objects", "Does not create constraints, views, routines, events or triggers.");

    private readonly Option<bool> _ownDefiner = TaskObjects.OwnDefinerOption();
    private readonly Option<string?> _rollbackFolder =
        Value<string?>("--way-back", "Also writes the files of the rollback task to this folder.", "FOLDER");

    private readonly CompareOptions _options;

    public TaskCutoverVerb()
        : base(
            "cutover", "Completes a migration: verifies the target, creates missing objects, and removes the task.",
            "ao dm task cutover orders --dry-run")
    {
        Add(_task);
        Add(_readOnly);
        Add(_allowIncomplete);
        Add(_skipObjects);
        Add(_ownDefiner);
        Add(_rollbackFolder);
        _options = new CompareOptions(this);
    }

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(Call call, MigrationStore store, CancellationToken stop)
    {
        ParseResult arguments = call.Arguments;
        string name = arguments.GetRequiredValue(_task);
        using var progress = new ProgressPrinter(call);
        var cutover = new TaskCutover(store.Client, name)
        {
            SetReadOnly = arguments.GetValue(_readOnly),
            AllowIncomplete = arguments.GetValue(_allowIncomplete),
            SkipObjects = arguments.GetValue(_skipObjects),
            OwnDefiner = arguments.GetValue(_ownDefiner),
            MaxLoad = _options.MaxLoad(call),
            RowsOnly = _options.RowsOnly(call),
            RollbackFolder = arguments.GetValue(_rollbackFolder) is { } path
                ? Path.GetFullPath(path, Path.GetFullPath(call.Shell.Folder))
                : null,
            Timeout = ExplicitTimeout(call) ?? TaskWaiter.DefaultTimeout,
            CommandTimeout = call.Settings.Timeout,
            Progress = progress,
        };
        ImmutableArray<string> plan = await cutover.PlanAsync(stop);
        var preview = new Report(["step"], [.. plan.Select(step => new Row(step))])
        {
            Sentence = string.Join('\n', plan.Prepend($"To do for the cutover of task {name}:")),
        };
        if (!await call.ConfirmAsync(preview, stop))
        {
            return ExitCodes.Done;
        }

        try
        {
            return call.Print(ReportOf(name, await cutover.RunAsync(stop)));
        }
        catch when (cutover.HasClosedSources)
        {
            await call.Shell.Error.WriteLineAsync(TaskCutover.ClosedSourcesAdvice);
            throw;
        }
    }

    private static Report ReportOf(string task, CutoverReport result)
    {
        BinlogCheckpoint? end = result.TargetPosition;
        var report = Report.One(
            ("task", task), ("verified", Values.Word(result.Verdict)), (new("outage", "s"), result.Outage),
            ("file", end?.Position?.File), ("offset", end?.Position?.Offset.ToString(CultureInfo.InvariantCulture)),
            ("gtid", end?.Gtids?.ToString()));
        JsonNode document = JsonText.Document(report);
        document["left"] = Values.Json(result.ManualSteps);
        document["wayBack"] = new JsonObject(
            result.RollbackFiles.Select(file => KeyValuePair.Create(file.Name, (JsonNode?)file.Text)));
        return report with
        {
            Document = document,
            Lines =
            [
                .. result.ManualSteps.IsEmpty ? [] : result.ManualSteps.Prepend(""),
                "",
                "The task is stopped. Point the applications at the target.",
                result.NoRollbackReason is null
                    ? "To roll back, lock the applications' accounts on the former sources, drop the triggers "
                        + "and events there, turn read_only off, and start:"
                    : $"No rollback is possible: {result.NoRollbackReason}.",
                .. result.RollbackFiles.SelectMany(
                    file => file.Text.TrimEnd().Split('\n').Prepend($"# {file.Name}").Prepend("")),
            ],
        };
    }
}
