using System.CommandLine;
using System.Globalization;
using System.Text.Json.Nodes;
using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Commands;
using ActorOrchestrator.DataMigration.MySql.CuttingOver;
using ActorOrchestrator.MySql.Positions;

namespace ActorOrchestrator.Cli.Commands.Migration;

/// <summary><c>ao dm task cutover</c>.</summary>
internal sealed class TaskCutoverVerb : MigrationVerb
{
    private readonly Argument<string> _task = Required<string>("TASK", "The task.");
    private readonly Option<bool> _readOnly =
        Flag("--set-read-only", "Sets read_only on the sources and their primaries, instead of waiting for it.");

    private readonly Option<bool> _sourcesClosed =
        Flag("--sources-closed", "States that you have stopped all writes in another way than by read_only.");

    private readonly Option<bool> _abandon =
        Flag("--abandon", "Undoes a cutover that was refused or interrupted, so that the task continues.");

    private readonly Option<bool> _allowIncomplete =
        Flag("--allow-incomplete", "Continues even if some data cannot be compared.");

    private readonly Option<bool> _skipObjects =
        Flag("--skip-objects", "Does not create constraints, views, routines, events or triggers.");

    private readonly Option<bool> _ownDefiner = TaskObjects.OwnDefinerOption();
    private readonly Option<string?> _rollbackFolder =
        Value<string?>("--way-back", "Also writes the files of the rollback task to this folder.", "FOLDER");

    private readonly Option<bool> _startRollback =
        Flag("--start-rollback", "Drops the sources' triggers and events, and starts the rollback task.");

    private readonly CompareOptions _options;

    public TaskCutoverVerb()
        : base(
            "cutover", "Completes a migration: verifies the target, creates missing objects, and removes the task.",
            "ao dm task cutover orders --dry-run")
    {
        Add(_task);
        Add(_readOnly);
        Add(_sourcesClosed);
        Add(_abandon);
        Add(_allowIncomplete);
        Add(_skipObjects);
        Add(_ownDefiner);
        Add(_rollbackFolder);
        Add(_startRollback);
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
            SourcesClosed = arguments.GetValue(_sourcesClosed),
            AllowIncomplete = arguments.GetValue(_allowIncomplete),
            SkipObjects = arguments.GetValue(_skipObjects),
            OwnDefiner = arguments.GetValue(_ownDefiner),
            StartRollback = arguments.GetValue(_startRollback),
            MaxLoad = _options.MaxLoad(call),
            RowsOnly = _options.RowsOnly(call),
            RollbackFolder = arguments.GetValue(_rollbackFolder) is { } path
                ? Path.GetFullPath(path, Path.GetFullPath(call.Shell.Folder))
                : null,
            Timeout = ExplicitTimeout(call) ?? TaskWaiter.DefaultTimeout,
            CommandTimeout = call.Settings.Timeout,
            Progress = progress,
        };
        if (arguments.GetValue(_abandon))
        {
            return await AbandonAsync(call, name, cutover, stop);
        }

        ImmutableArray<string> plan = await cutover.PlanAsync(stop);
        if (!await call.ConfirmAsync(StepsOf($"To do for the cutover of task {name}:", plan), stop))
        {
            return ExitCodes.Done;
        }

        try
        {
            CutoverReport result = await cutover.RunAsync(stop);
            call.Print(ReportOf(name, cutover, result));
            return result.HasLateWrites ? ExitCodes.Differs : ExitCodes.Done;
        }
        catch when (cutover.HasClosedSources)
        {
            await call.Shell.Error.WriteLineAsync(cutover.ClosedSourcesAdvice, CancellationToken.None);
            throw;
        }
    }

    private static async Task<int> AbandonAsync(Call call, string task, TaskCutover cutover, CancellationToken stop)
    {
        Report preview = StepsOf(
            $"To do for abandoning the cutover of task {task}:",
            ["The sources' triggers and events are dropped in the target.", "The servers that it has closed reopen."]);
        if (!await call.ConfirmAsync(preview, stop))
        {
            return ExitCodes.Done;
        }

        ImmutableArray<string> done = await cutover.AbandonAsync(stop);
        return call.Print(
            StepsOf($"The cutover of task {task} is abandoned. Reopen what you have closed yourself.", done));
    }

    private static Report StepsOf(string heading, ImmutableArray<string> steps) =>
        new(["step"], [.. steps.Select(step => new Row(step))])
        {
            Sentence = string.Join('\n', steps.Prepend(heading)),
        };

    private static Report ReportOf(string task, TaskCutover cutover, CutoverReport result)
    {
        BinlogCheckpoint? end = result.TargetPosition;
        var report = Report.One(
            ("task", task), ("verified", Values.Word(result.Verdict)), (new("outage", "s"), result.Outage),
            ("file", end?.Position?.File), ("offset", end?.Position?.Offset.ToString(CultureInfo.InvariantCulture)),
            ("gtid", end?.Gtids?.ToString()));
        JsonNode document = JsonText.Document(report);
        document["left"] = Values.Json(result.ManualSteps);
        document["warnings"] = Values.Json(result.Warnings);
        document["rollbackFindings"] = Values.Json(result.RollbackFindings);
        document["rollbackTasks"] = Values.Json(result.RollbackTasks);
        document["wayBack"] = new JsonObject(
            result.RollbackFiles.Select(file => KeyValuePair.Create(file.Name, (JsonNode?)file.Text)));
        string nextStep = result.HasLateWrites
            ? "The task is stopped. Do not use the target before it has the late write."
            : "The task is stopped. Point the applications at the target.";
        ImmutableArray<string>[] paragraphs =
        [
            cutover.WantsRollback ? [.. result.RollbackFindings, .. RollbackLines(cutover, result)] : [],
            result.Warnings,
            result.ManualSteps,
            [nextStep],
        ];
        return report with
        {
            Document = document,
            Lines = [.. paragraphs.Where(lines => !lines.IsEmpty).SelectMany(lines => lines.Prepend(""))],
        };
    }

    private static IEnumerable<string> RollbackLines(TaskCutover cutover, CutoverReport result)
    {
        if (result.NoRollbackReason is { } reason)
        {
            return [$"No rollback is possible: {reason}."];
        }

        if (cutover is { StartRollback: false, RollbackFolder: { } folder })
        {
            return
            [
                "To roll back, turn super_read_only off on former MySQL sources. Then lock the applications' accounts "
                + "on all former sources, drop the triggers and events there, turn read_only off, and start:",
                .. result.RollbackFiles.Select(file => $"  {Path.Combine(folder, file.Name)}"),
            ];
        }

        return result.RollbackTasks.Select(name =>
            $"The rollback task is running. To roll back, run `ao task cutover {ShellWord.Of(name)} --set-read-only`.");
    }
}
