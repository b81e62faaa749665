using System.CommandLine;
using ActorOrchestrator.Cli.Connecting;
using ActorOrchestrator.Cli.Nodes;

namespace ActorOrchestrator.Cli.Commands.Leader;

/// <summary><c>ao leader resign</c>.</summary>
internal sealed class LeaderResign : MemberCommand
{
    public LeaderResign()
        : base("resign", "Makes the leader finish its work and resign.", "ao leader resign --wait")
    {
    }

    /// <inheritdoc/>
    protected override string Asks => "resigns; the next candidate becomes leader";

    /// <inheritdoc/>
    protected override IEnumerable<Said<NodeStatus>> Choose(
        ImmutableArray<Said<NodeStatus>> all, ParseResult arguments) =>
        all.Where(one => one.Value is { IsLeader: true });

    /// <inheritdoc/>
    protected override string PathOf(ParseResult arguments) => "/leader/resign?reason=ao%20leader%20resign";

    /// <inheritdoc/>
    protected override bool HasHappened(NodeStatus before, ImmutableArray<NodeStatus> now) =>
        now.Any(one => one is { IsLeader: true, Leader.Term: var term } && term != before.Leader?.Term);
}
