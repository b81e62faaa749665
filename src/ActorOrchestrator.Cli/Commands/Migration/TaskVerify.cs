using System.CommandLine;
using System.Text.Json.Nodes;
using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.MySql.Verifying;

namespace ActorOrchestrator.Cli.Commands.Migration;

/// <summary><c>ao dm task verify</c>.</summary>
internal sealed class TaskVerify : MigrationVerb
{
    private const int ObjectsShown = 10;

    private readonly Argument<string> _task = Required<string>("TASK", "The task.");
    private readonly Argument<string[]> _tables = new("TABLE")
    {
        Description = "Only these tables, such as shop.orders, by their names in a source or the target.",
        Arity = ArgumentArity.ZeroOrMore,
    };

    private readonly Option<bool> _repair =
        Flag("--repair", "Overwrites target rows that differ, and deletes extra ones.");
    private readonly Option<bool> _values = Flag("--values", "Also shows the values that differ.");
    private readonly Option<bool> _restart = Flag("--restart", "Starts over instead of resuming a run.");
    private readonly CompareOptions _options;

    public TaskVerify()
        : base("verify", "Compares the target with the live sources.", "ao dm task verify orders")
    {
        Add(_task);
        Add(_tables);
        Add(_repair);
        Add(_values);
        Add(_restart);
        _options = new CompareOptions(this);
    }

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(Call call, MigrationStore store, CancellationToken stop)
    {
        ParseResult arguments = call.Arguments;
        string name = arguments.GetRequiredValue(_task);
        using var progress = new ProgressPrinter(call);
        var verifier = new TaskVerifier(store.Client, name)
        {
            MaxLoad = _options.MaxLoad(call),
            RowsOnly = _options.RowsOnly(call),
            Repair = arguments.GetValue(_repair) && !call.Settings.DryRun,
            ShowValues = arguments.GetValue(_values),
            Restart = arguments.GetValue(_restart),
            Progress = progress,
        };
        await using ConnectedTask task = await store.ConnectAsync(name, stop);
        TableName[] chosen = [.. (arguments.GetValue(_tables) ?? []).Select(Names.TableOf).Select(task.Find)];
        if (verifier.Repair)
        {
            await call.ConfirmAsync(
                new Report([], [])
                {
                    Sentence = $"To do: rows of task {name} that differ in the target are overwritten, and "
                        + "those that no source has are deleted. --dry-run shows them."
                        + (task.View.Subtasks.Any(StoppedTaskRepair.Resumes) ? " The task is resumed." : ""),
                },
                stop);
        }

        VerifyReport found = await verifier.CompareAsync(task, chosen, stop);
        progress.EraseBar();
        call.Print(ReportOf(name, found));
        return found.Result.Verdict switch
        {
            Verdict.Equal => ExitCodes.Done,
            Verdict.Differs => ExitCodes.Differs,
            _ => ExitCodes.Incomplete,
        };
    }

    private static Report ReportOf(string task, VerifyReport found)
    {
        IReadOnlyList<TableResult> tables = found.Tables;
        ImmutableArray<string> objects = found.MissingObjects;
        var report = new Report(
            ["table", "result", "rows", "missing", "extra", "different", "undecided", "repaired"],
            [
                .. tables.Select(one => new Row(
                    VerifyText.NameOf(one), Values.Word(one.Verdict), one.Rows, one.Missing, one.Extra, one.Different,
                    one.Undecided, one.Repaired)),
            ]);
        JsonArray rows = JsonText.Document(report).AsArray();
        foreach ((int at, TableResult table) in tables.Index())
        {
            rows[at]!["details"] = Values.Json(VerifyText.Details(table).ToImmutableArray());
        }

        string name = ShellWord.Of(task);
        string more = objects.Length > ObjectsShown ? $" and {objects.Length - ObjectsShown} more" : "";
        string?[] closing =
        [
            objects.IsEmpty
                ? null
                : $"Until the cutover the target lacks {string.Join(", ", objects.Take(ObjectsShown))}{more}. "
                    + $"`ao task objects {name}` has their SQL.",
            found.MayHaveHiddenObjects ? $"The accounts may not see all objects: run `ao task objects {name}`." : null,
            $"Task {task}: {found}.",
            tables.Any(one => one is { HasWrongRows: true, Repaired: 0, HasCollidingShards: false })
                ? $"`ao task verify {name} --values` shows the values, and --repair copies these rows again."
                : null,
            tables.Any(one => !one.Mismatches.IsEmpty)
                ? "Alter the target's definitions, or if the differences are intended, add --rows-only."
                : null,
        ];
        return report with
        {
            Document = new JsonObject
            {
                ["task"] = task,
                ["result"] = Values.Word(found.Result.Verdict),
                ["rows"] = found.Rows,
                ["tables"] = rows,
                ["missingObjects"] = Values.Json(objects),
                ["notes"] = Values.Json(found.Notes
                    .SelectMany(one => one.Remarks, (one, remark) => $"{one.Table}: {remark}").ToImmutableArray()),
            },
            Lines =
            [
                .. from table in tables.Concat(found.Notes)
                   let details = VerifyText.Details(table).Select(line => $"  {line}").ToArray()
                   from line in details is [] ? [] : details.Prepend($"{VerifyText.NameOf(table)}:").Prepend("")
                   select line,
                "",
                .. closing.OfType<string>(),
            ],
        };
    }
}
