using System.CommandLine;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Commands;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.MySql.Schemas;
using ActorOrchestrator.MySql.Schemas.Ddl;

namespace ActorOrchestrator.Cli.Commands.Migration;

/// <summary><c>ao dm statement skip|replace|revert</c>.</summary>
internal sealed class StatementChange : ChangeVerb
{
    private readonly Argument<string> _task = Required<string>("TASK", "The task.");
    private readonly Option<string?> _position =
        Value<string?>("--position",
            "The statement's position, as shown in the error; by default the blocking one.", "POSITION");

    private readonly Places _places;
    private readonly string _effect;
    private string _sql = "";

    private StatementChange(string name, string what, string example, string effect)
        : base(name, what, example)
    {
        _effect = effect;
        Add(_task);
        _places = name is "replace"
            ? new Places(this, Place.Source, new Place("SQL", "The replacement statement; - for standard input."))
            : new Places(this, Place.Source);
        Add(_position);
    }

    /// <summary>Leaves it out.</summary>
    public static StatementChange Skip() => new(
        "skip", "Skips a statement that blocks a subtask.", "ao dm statement skip orders -s east",
        "is skipped");

    /// <summary>Reads another one.</summary>
    public static StatementChange Replace() => new(
        "replace", "Replaces a statement that blocks a subtask.",
        "ao dm statement replace orders -s east \"ALTER TABLE orders ADD COLUMN note TEXT\"", "is replaced");

    /// <summary>Reads it after all.</summary>
    public static StatementChange Revert() => new(
        "revert", "Undoes a skip or a replacement.", "ao dm statement revert orders -s east",
        "is read as it appears in the log");

    /// <inheritdoc/>
    protected override async Task ReadAsync(Call call, CancellationToken stop)
    {
        if (_places.Read(call.Arguments) is not [_, { } typed])
        {
            return;
        }

        _sql = typed is "-" ? (await ReadTextAsync(call.Shell, typed, stop)).Trim() : typed;
        try
        {
            _ = DdlStatement.Parse(_sql);
        }
        catch (DdlException wrong)
        {
            throw CliException.Usage(
                "AO-CLI-9003", $"The statement would also block the task: {wrong.Message}",
                "Use another statement, or skip it with `ao dm statement skip`.");
        }
    }

    /// <inheritdoc/>
    protected override ImmutableArray<Change> Plan(MigrationPicture picture, Call call)
    {
        (string task, string source) = (call.Arguments.GetRequiredValue(_task), _places.Read(call.Arguments)[0]!);
        string position = call.Arguments.GetValue(_position) ?? PositionOf(picture, task, source);
        var command = new MigrationCommand.ReplaceStatement(task, source, position, _sql, Revert: Name is "revert");
        var recovery = new Recovery();
        return
        [
            new(command, $"statement of {source} at {position}", _effect)
            {
                Asks = true,
                WaitsFor = later =>
                    MissingOf(recovery, SubtaskOf(picture, task, source), SubtaskOf(later, task, source), position),
            },
        ];
    }

    private static string? MissingOf(Recovery recovery, SubtaskView before, SubtaskView now, string position) =>
        recovery.MissingOf(before, now)
        ?? (now.Statement.Equals(position, StringComparison.Ordinal)
            ? $"Task {now.Config.Task} is still at the statement on {now.Config.Source}."
            : null);

    private static SubtaskView SubtaskOf(MigrationPicture picture, string task, string source) =>
        Lookups.Find(picture.Task(task).Subtasks, one => one.Config.Source, source, "source");

    private static CliException Unclear(string problem) => CliException.Usage(
        "AO-CLI-9133", problem, "Select the statement with --position, as shown in the error in `ao dm status`.");

    /// <summary>The statement that is meant if none is named: the one that holds the subtask, or the only one that was
    /// replaced.</summary>
    private string PositionOf(MigrationPicture picture, string task, string source)
    {
        SubtaskView subtask = SubtaskOf(picture, task, source);
        if (Name is not "revert")
        {
            return subtask switch
            {
                { Statement: not "" and var held } => held,
                { Health: HealthState.Paused } => throw CliException.Usage(
                    "AO-CLI-9133", $"Task {task} is paused on {source}, and so shows no statement.",
                    "Resume it, and repeat this command when it has stopped at the statement."),
                _ => throw Unclear($"No statement is blocking {task} on {source}."),
            };
        }

        string[] replaced =
        [
            .. picture.View.Snapshot.ValueOf(picture.View.Keys.Statements, new SubtaskId(source, task))?.Replaced.Keys
                ?? [],
        ];
        return replaced switch
        {
            [var only] => only,
            [] => throw Unclear($"No statement of {task} on {source} was skipped or replaced."),
            _ => throw Unclear($"{replaced.Length} statements were replaced: {string.Join(", ", replaced)}."),
        };
    }
}
