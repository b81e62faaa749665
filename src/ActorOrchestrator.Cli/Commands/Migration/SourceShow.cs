using System.CommandLine;
using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.DataMigration.Commands;
using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.Cli.Commands.Migration;

/// <summary><c>ao dm source show</c>.</summary>
internal sealed class SourceShow : LookVerb
{
    private readonly Places _places;

    public SourceShow()
        : base("show", "Shows a source, and why it is assigned to its worker.", "ao dm source show east") =>
        _places = new Places(this, Place.Source);

    /// <inheritdoc/>
    protected override Report Look(MigrationPicture picture, ParseResult arguments)
    {
        SourceStatus status = picture.Source(_places.Read(arguments)[0]!);
        PlaceRecord place = status.Source.Place;
        ImmutableArray<string> relays =
        [
            .. picture.View.Workers
                .Where(worker => worker.Relay.Equals(status.Source.Id, StringComparison.Ordinal))
                .Select(worker => worker.Name),
        ];
        return Report.One(
            ("source", status.Source.Id),
            ("flavor", status.Source.Config.Flavor),
            status.Source.Config.From.Server is { } server
                ? ("server", $"{server.User}@{server.Address}")
                : ("directory", status.Source.Config.From.Directory),
            ("state", Values.Word(status.State)),
            ("reason", Values.Some(status.Reason)),
            ("worker", status.Source.Bound?.Worker.Name),
            ("epoch", status.Source.Bound?.Epoch),
            ("lastMove", status.LastMove?.Cause),
            ("moved", status.LastMove?.At),
            ("weight", place.Weight),
            ("pin", Values.Some(place.Pin)),
            ("require", Labels.TextOf(place.Require)),
            ("avoid", place.Avoid),
            ("relay", status.Relay is { } relay ? Values.Word(relay) : null),
            ("relayWorkers", relays),
            ("copies", status.Copies),
            ("tasks", status.Tasks));
    }
}
