using System.CommandLine;
using ActorOrchestrator.Cli.Connecting;
using ActorOrchestrator.Cli.Nodes;

namespace ActorOrchestrator.Cli.Commands.Leader;

/// <summary><c>ao leader evict</c>.</summary>
internal sealed class LeaderEvict : MemberCommand
{
    private readonly Argument<string?> _member = Optional<string?>("MEMBER", "The member; the leader by default.");

    public LeaderEvict()
        : base("evict", "Excludes a member from the election until `cancel-evict`.", "ao leader evict n1 --wait") =>
        Add(_member);

    /// <inheritdoc/>
    protected override string Asks => "resigns if it is the leader, and stops campaigning";

    /// <inheritdoc/>
    protected override IEnumerable<Said<NodeStatus>> Choose(
        ImmutableArray<Said<NodeStatus>> all, ParseResult arguments) =>
        arguments.GetValue(_member) is { } name ? MemberChoice.Named(all, name)
            : all.Where(one => one.Value is { IsLeader: true });

    /// <inheritdoc/>
    protected override string PathOf(ParseResult arguments) => "/leader/evict?reason=ao%20leader%20evict";

    /// <inheritdoc/>
    protected override bool HasHappened(NodeStatus before, ImmutableArray<NodeStatus> now) =>
        now.Any(one => one.IsLeader && !one.Member.Equals(before.Member, StringComparison.Ordinal));
}
