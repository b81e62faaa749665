using System.CommandLine;
using ActorOrchestrator.Cli.Connecting;
using ActorOrchestrator.Cli.Nodes;

namespace ActorOrchestrator.Cli.Commands.Leader;

/// <summary><c>ao leader cancel-evict</c>.</summary>
internal sealed class LeaderCancelEvict : MemberCommand
{
    private readonly Argument<string?> _member =
        Optional<string?>("MEMBER", "The member; all evicted members by default.");

    public LeaderCancelEvict()
        : base("cancel-evict", "Lets evicted members campaign again.", "ao leader cancel-evict") => Add(_member);

    /// <inheritdoc/>
    protected override IEnumerable<Said<NodeStatus>> Choose(
        ImmutableArray<Said<NodeStatus>> all, ParseResult arguments) =>
        arguments.GetValue(_member) is { } name ? MemberChoice.Named(all, name)
            : all.Where(one => one.Value is { IsEvicted: true });

    /// <inheritdoc/>
    protected override string PathOf(ParseResult arguments) => "/leader/cancel-evict";

    /// <inheritdoc/>
    protected override CliException Nobody(ParseResult arguments) =>
        CliException.Usage("AO-CLI-9204", "No member is evicted.");
}
