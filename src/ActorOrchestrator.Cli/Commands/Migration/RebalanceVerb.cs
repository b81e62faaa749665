using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.DataMigration.Commands;
using ActorOrchestrator.DataMigration.Scheduling.Placing;

namespace ActorOrchestrator.Cli.Commands.Migration;

/// <summary><c>ao dm rebalance</c>: the plan is what is confirmed.</summary>
internal sealed class RebalanceVerb : ChangeVerb
{
    public RebalanceVerb()
        : base(
            "rebalance", "Moves sources between workers to balance the load, after confirmation.",
            "ao dm rebalance --dry-run")
    {
    }

    /// <inheritdoc/>
    protected override ImmutableArray<Change> Plan(MigrationPicture picture, Call call)
    {
        RebalancePlan plan = PlanOf(picture);
        string count = plan.Moves.Length == 1 ? "1 source" : $"{plan.Moves.Length} sources";
        return plan.Moves.IsEmpty ? [] : [new(plan.Command, "the leader", $"moves {count}") { Asks = true }];
    }

    /// <inheritdoc/>
    protected override Report Preview(MigrationPicture picture, ImmutableArray<Change> changes) => new(
        ["source", "from", new("before", "%"), "to", new("after", "%")],
        [
            .. PlanOf(picture).Moves.Select(move => new Row(
                move.Source, move.From, Math.Round(100 * move.Before), move.To, Math.Round(100 * move.After))),
        ]);

    private static RebalancePlan PlanOf(MigrationPicture picture) =>
        RebalancePlan.Of(picture.View.Keys, picture.View.Snapshot, picture.Options, picture.Now);
}
