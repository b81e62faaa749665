using System.CommandLine;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Commands;

namespace ActorOrchestrator.Cli.Commands.Migration;

/// <summary><c>ao dm source remove</c>.</summary>
internal sealed class SourceRemove : ChangeVerb
{
    private readonly Places _places;

    public SourceRemove()
        : base("remove", "Removes a source that no task uses.", "ao dm source remove east")
    {
        Aliases.Add("delete");
        _places = new Places(this, Place.Source);
    }

    /// <inheritdoc/>
    protected override ImmutableArray<Change> Plan(MigrationPicture picture, Call call)
    {
        string source = _places.Read(call.Arguments)[0]!;
        return [new(new MigrationCommand.RemoveSource(source), $"source {source}", "is removed") { Asks = true }];
    }
}
