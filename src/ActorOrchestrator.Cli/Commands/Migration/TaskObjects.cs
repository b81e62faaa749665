using System.CommandLine;
using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.DataMigration.MySql.CuttingOver;
using ActorOrchestrator.DataMigration.MySql.Verifying;

namespace ActorOrchestrator.Cli.Commands.Migration;

/// <summary><c>ao dm task objects</c>.</summary>
internal sealed class TaskObjects : MigrationVerb
{
    private readonly Argument<string> _task = Required<string>("TASK", "The task.");
    private readonly Option<bool> _ownDefiner = OwnDefinerOption();

    public TaskObjects()
        : base(
            "objects", "Prints the SQL of the constraints, views, routines and triggers that the target lacks.",
            "ao dm task objects orders")
    {
        Add(_task);
        Add(_ownDefiner);
    }

    public static Option<bool> OwnDefinerOption() =>
        Flag("--own-definer", "Omits DEFINER, so that objects belong to the account that creates them.");

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(Call call, MigrationStore store, CancellationToken stop)
    {
        await using ConnectedTask task = await store.ConnectAsync(call.Arguments.GetRequiredValue(_task), stop);
        SchemaObjects objects =
            await SchemaObjects.FindAsync(task.Servers, !call.Arguments.GetValue(_ownDefiner), stop);
        if (call.Settings.Output is OutputFormat.Table)
        {
            string script = Script(objects.Missing);
            call.Printer.Raw(call.Shell.Screen.Width is null ? script : UserText.EscapeLines(script));
            call.Progress(objects.Missing.IsEmpty
                ? "The target lacks nothing."
                : "ao task cutover creates these. Triggers and events must not be created while the task writes.");
        }
        else
        {
            call.Print(new Report(
                ["kind", "name", "problem", "settings", "sql"],
                [
                    .. objects.Missing.Select(one => new Row(
                        Values.Word(one.Kind), $"{one.Name}", one.Problem, Values.Some(one.Settings), one.Sql)),
                ]));
        }

        foreach (string blind in objects.Blind)
        {
            await call.Shell.Error.WriteLineAsync(UserText.Escape(blind), CancellationToken.None);
        }

        return objects.Blind.IsEmpty ? ExitCodes.Done : ExitCodes.Incomplete;
    }

    /// <summary>For the command-line client. What a person has to decide is a comment.</summary>
    private static string Script(ImmutableArray<MissingObject> objects)
    {
        string end = ";;";
        while (objects.Any(one => one.Sql.Contains(end, StringComparison.Ordinal)))
        {
            end += "$";
        }

        IEnumerable<string> blocks =
            from one in objects
            let text = $"{string.Concat(one.Preparation.Select(line => $"{line} {end}\n"))}{one.Sql}\n{end}\n"
            select one.Problem is null
                ? $"-- {UserText.Escape($"{one}")}\n{text}"
                : $"-- Not created: {UserText.Escape($"{one}. {one.Problem}")}\n"
                    + string.Concat(one.Sql.ReplaceLineEndings("\n").Split('\n').Select(line => $"-- {line}\n"));
        return objects.IsEmpty
            ? ""
            : $"SET NAMES utf8mb4;\nDELIMITER {end}\n\n{string.Join('\n', blocks)}DELIMITER ;\n";
    }
}
