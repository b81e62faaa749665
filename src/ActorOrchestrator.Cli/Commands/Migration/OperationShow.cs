using System.CommandLine;
using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.DataMigration.Commands;

namespace ActorOrchestrator.Cli.Commands.Migration;

/// <summary><c>ao dm operation show</c>.</summary>
internal sealed class OperationShow : LookVerb
{
    private readonly Argument<string> _operation = Required<string>("OPERATION",
        "The operation id, as shown by ao dm operation list.");

    public OperationShow()
        : base("show", "Shows the progress of an operation.", "ao dm operation show 42") => Add(_operation);

    /// <inheritdoc/>
    protected override Report Look(MigrationPicture picture, ParseResult arguments)
    {
        OperationView one = picture.Operation(arguments.GetRequiredValue(_operation));
        return Report.One(
            ("operation", one.Id),
            ("kind", one.Kind),
            ("on", one.Resources),
            ("state", Values.Word(one.State)),
            ("step", one.Step),
            ("started", one.Started),
            ("ended", one.Ended),
            ("code", Values.Some(one.Code)),
            ("result", Values.Some(one.Result))).With("notes", one.Notes);
    }
}
