using System.CommandLine;
using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.DataMigration.Commands;
using ActorOrchestrator.DataMigration.Scheduling.Placing;

namespace ActorOrchestrator.Cli.Commands.Migration;

/// <summary><c>ao dm placement explain</c>.</summary>
internal sealed class PlacementExplain : LookVerb
{
    private readonly Places _places;

    public PlacementExplain()
        : base(
            "explain", "Shows which workers are eligible for a source, and why the others are not.",
            "ao dm placement explain east") =>
        _places = new Places(this, Place.Source);

    /// <inheritdoc/>
    protected override Report Look(MigrationPicture picture, ParseResult arguments)
    {
        var board = new PlacementBoard(picture.View, picture.Options, picture.Now);
        PlacementExplanation why =
            Placement.Explain(board, picture.Source(_places.Read(arguments)[0]!).Source);
        return new Report(
            ["worker", "may", new("reason", IsLong: true)],
            [
                .. why.Candidates.Select(one => new Row(
                    one.Worker, one.Exclusion is "", one.Exclusion is "" ? one.Score.ToString() : one.Exclusion)),
            ])
        {
            Note = why.Worker is "" ? why.Reason : $"{why.Worker} serves it.",
        };
    }
}
