using System.CommandLine;
using System.Globalization;
using System.Text.Json.Nodes;
using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.MySql.CuttingOver;
using ActorOrchestrator.DataMigration.MySql.Verifying;
using ActorOrchestrator.MySql.Positions;

namespace ActorOrchestrator.Cli.Commands.Migration;

/// <summary><c>ao dm task cutover</c>.</summary>
internal sealed class TaskCutOver : MigrationVerb
{
    private readonly Argument<string> _task = Required<string>("TASK", "The task.");
    private readonly Option<bool> _readOnly =
        Flag("--set-read-only", "Sets read_only on the sources, instead of waiting for it.");

    private readonly Option<bool> _gaps = Flag("--allow-incomplete", "Goes on although not all can be compared.");
    private readonly Option<bool> _skip = Flag("--skip-objects", "Creates no constraint, view, routine or trigger.");
    private readonly Option<bool> _ownDefiner = TaskObjects.OwnDefinerOption();
    private readonly Option<string?> _wayBack =
        Value<string?>("--way-back", "Also writes the files of the way back into this folder.", "FOLDER");

    private readonly CompareOptions _options;

    public TaskCutOver()
        : base(
            "cutover", "Ends a migration: proves the target equal, completes it, and stops the task.",
            "ao dm task cutover orders --dry-run")
    {
        Add(_task);
        Add(_readOnly);
        Add(_gaps);
        Add(_skip);
        Add(_ownDefiner);
        Add(_wayBack);
        _options = new CompareOptions(this);
    }

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(Call call, MigrationStore store, CancellationToken stop)
    {
        ParseResult typed = call.Arguments;
        var setting = new CutOverSetting(
            _options.Read(call), typed.GetValue(_readOnly), typed.GetValue(_gaps), typed.GetValue(_skip),
            !typed.GetValue(_ownDefiner));
        await using ConnectedTask task = await store.ConnectAsync(typed.GetRequiredValue(_task), stop);
        var job = new CutOverJob(call, task, setting);
        if (await job.HoldsAsync(stop) is { IsEmpty: false } holds)
        {
            throw new CliException(
                CutOverJob.HeldCode, $"The cut-over of task {task.View.Name} is held up.", details: holds);
        }

        ImmutableArray<string> plan = await job.PlanAsync(stop);
        var preview = new Report(["step"], [.. plan.Select(step => new Row(step))])
        {
            Sentence = string.Join('\n', plan.Prepend($"To do for the cut-over of task {task.View.Name}:")),
        };
        if (!await call.ConfirmAsync(preview, stop))
        {
            return ExitCodes.Done;
        }

        // A folder that cannot be written is better found before the outage.
        string? folder = typed.GetValue(_wayBack) is { } path
            ? Directory.CreateDirectory(Path.GetFullPath(path, Path.GetFullPath(call.Shell.Folder))).FullName
            : null;
        try
        {
            await job.RunAsync(stop);
            return await FinishAsync(call, store, task, job, folder, stop);
        }
        catch when (job.ClosedAt is not null)
        {
            await call.Shell.Error.WriteLineAsync(
                "The sources are still read-only. Type the command again. Or, to go on with them, drop the triggers "
                + "and events that it has created in the target, and type on each: SET GLOBAL read_only = OFF;");
            throw;
        }
    }

    private static async Task<int> FinishAsync(
        Call call, MigrationStore store, ConnectedTask task, CutOverJob job, string? folder, CancellationToken stop)
    {
        // Before the end of the target's binlog is read: the rollback task must not replicate the mark.
        await task.MarkCutOverAsync(stop);
        ComparedServer target = task.Servers.Target;
        string? whyNot = await WayBack.WhyNotAsync(task.Servers, stop);
        BinlogCheckpoint? end = !target.Profile.HasLog || await target.TryQueryAsync("SHOW BINARY LOGS", stop) is null
            ? null
            : await target.Profile.EndAsync(target.QueryAsync, stop);
        (string Name, string Text)[] files =
            whyNot is null ? [.. WayBack.Files(task.Servers, end!.Position!.Value)] : [];
        foreach ((string name, string text) in folder is null ? [] : files)
        {
            await File.WriteAllTextAsync(Path.Combine(folder!, name), text, stop);
        }

        call.Progress("6. Stopping the task.");
        await store.AskAsync(new MigrationCommand.StopTask(task.View.Name), stop);
        var report = Report.One(
            ("task", task.View.Name), ("verified", Values.Word(task.Record.Last!.Verdict)),
            (new("outage", "s"), task.Time.GetElapsedTime(job.ClosedAt!.Value)), ("file", end?.Position?.File),
            ("offset", end?.Position?.Offset.ToString(CultureInfo.InvariantCulture)),
            ("gtid", end?.Gtids?.ToString()));
        JsonNode document = JsonText.Document(report);
        document["left"] = Values.Json(job.Left.ToImmutableArray());
        document["wayBack"] = new JsonObject(files.Select(one => KeyValuePair.Create(one.Name, (JsonNode?)one.Text)));
        return call.Print(report with
        {
            Document = document,
            Lines =
            [
                .. job.Left is [] ? [] : job.Left.Prepend(""),
                "",
                "The task is stopped. Point the applications at the target.",
                whyNot is null
                    ? "For the way back, lock the applications' accounts on the former sources, drop the triggers "
                        + "and events there, turn read_only off, and start:"
                    : $"There is no way back: {whyNot}.",
                .. files.SelectMany(one => one.Text.TrimEnd().Split('\n').Prepend($"# {one.Name}").Prepend("")),
            ],
        });
    }
}
