using System.CommandLine;
using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.DataMigration.Commands;

namespace ActorOrchestrator.Cli.Commands.Migration;

/// <summary><c>ao dm operation list</c>.</summary>
internal sealed class OperationList : LookVerb
{
    public OperationList()
        : base("list", "Lists long-running operations, such as transfers.", "ao dm operation list", canWatch: true)
    {
    }

    /// <inheritdoc/>
    protected override Report Look(MigrationPicture picture, ParseResult arguments)
    {
        ImmutableArray<OperationView> all = OperationView.Of(picture.View.Keys, picture.View.Snapshot);
        return new Report(
            ["operation", "kind", "state", "step", "started", "ended", "on", new("result", IsLong: true)],
            [
                .. all.Select(one => new Row(
                    one.Id, one.Kind, Values.Word(one.State), one.Step, one.Started, one.Ended,
                    one.Resources, Values.Some(one.Result))),
            ])
        {
            Note = all.IsEmpty ? "There are no operations; finished ones are kept for an hour." : null,
        };
    }
}
