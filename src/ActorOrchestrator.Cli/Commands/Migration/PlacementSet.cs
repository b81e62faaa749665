using System.CommandLine;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Commands;
using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.Cli.Commands.Migration;

/// <summary><c>ao dm placement set</c>: what is not said stays as it is.</summary>
internal sealed class PlacementSet : ChangeVerb
{
    private readonly Places _places;
    private readonly Option<long> _weight = Number("--weight", "How much of a worker's capacity it takes.");

    private readonly Option<string?> _pin =
        Value<string?>("--pin", "The only worker that may serve it; \"\" for any.", "WORKER");

    private readonly Option<string[]> _require =
        Value<string[]>("--require", "A label that the source's worker must have; \"\" for none.", "NAME=VALUE");

    private readonly Option<string[]> _avoid =
        Value<string[]>("--avoid", "A worker that must not serve it; \"\" for none.", "WORKER");

    public PlacementSet()
        : base(
            "set", "Sets a source's placement rules, which apply from its next assignment.",
            "ao dm placement set east --pin n2")
    {
        Array.ForEach<Option>([_weight, _pin, _require, _avoid], Add);
        _places = new Places(this, Place.Source);
    }

    /// <inheritdoc/>
    protected override ImmutableArray<Change> Plan(MigrationPicture picture, Call call)
    {
        ParseResult arguments = call.Arguments;
        string source = _places.Read(arguments)[0]!;
        PlaceRecord now = picture.Source(source).Source.Place;
        var command = new MigrationCommand.SetPlacement(
            source, arguments.GetResult(_weight) is null ? now.Weight : (int)arguments.GetValue(_weight),
            arguments.GetValue(_pin) ?? now.Pin)
        {
            Require = arguments.GetResult(_require) is null
                ? now.Require
                : Said(arguments, _require).Select(Labels.Parse).ToImmutableSortedDictionary(StringComparer.Ordinal),
            Avoid = arguments.GetResult(_avoid) is null ? now.Avoid : [.. Said(arguments, _avoid)],
        };
        string[] rules =
        [
            $"weight {command.Weight}",
            command.Pin is "" ? "any worker" : $"only {command.Pin}",
            .. Labels.TextOf(command.Require).Select(label => $"requires {label}"),
            .. command.Avoid.Select(worker => $"avoids {worker}"),
        ];
        return [new(command, $"source {source}", $"is placed by these rules from now on: {string.Join(", ", rules)}")];
    }

    private static IEnumerable<string> Said(ParseResult arguments, Option<string[]> option) =>
        (arguments.GetValue(option) ?? []).Where(text => text.Length > 0);
}
