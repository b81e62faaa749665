using System.CommandLine;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Commands;

namespace ActorOrchestrator.Cli.Commands.Migration;

/// <summary><c>ao dm transfer</c>.</summary>
internal sealed class TransferVerb : ChangeVerb
{
    private readonly Places _places;

    public TransferVerb()
        : base(
            "transfer", "Moves a source to another worker; its tasks pause during the move.",
            "ao dm transfer east n2 --wait") =>
        _places = new Places(this, Place.Source, new Place("WORKER",
            "The destination worker; it needs free capacity."));

    /// <inheritdoc/>
    protected override ImmutableArray<Change> Plan(MigrationPicture picture, Call call)
    {
        ImmutableArray<string?> said = _places.Read(call.Arguments);
        (string source, string worker) = (said[0]!, said[1]!);
        string from = picture.View.Source(source)?.Bound is { } bound ? $"from {bound.Worker.Name} " : "";
        return
        [
            new(new MigrationCommand.TransferSource(source, worker), $"source {source}", $"moves {from}to {worker}")
            {
                Asks = true,
            },
        ];
    }
}
