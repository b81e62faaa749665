using System.CommandLine;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Commands;

namespace ActorOrchestrator.Cli.Commands.Migration;

/// <summary><c>ao dm operation cancel</c>.</summary>
internal sealed class OperationCancel : ChangeVerb
{
    private readonly Argument<string> _operation = Required<string>("OPERATION",
        "The operation id, as shown by ao dm operation list.");

    public OperationCancel()
        : base("cancel", "Cancels a running operation. Completed moves are not undone.", "ao dm operation cancel 42") =>
        Add(_operation);

    /// <inheritdoc/>
    protected override ImmutableArray<Change> Plan(MigrationPicture picture, Call call)
    {
        string operation = call.Arguments.GetRequiredValue(_operation);
        var command = new MigrationCommand.CancelOperation(operation);
        return
        [
            new(command, $"operation {operation}", "is cancelled")
            {
                Asks = true,
                WaitsFor = later => later.Operation(operation) is { State: OperationState.Running } running
                    ? $"Operation {operation} is at step {running.Step}."
                    : null,
            },
        ];
    }
}
