using System.CommandLine;
using ActorOrchestrator.Cli.Connecting;
using ActorOrchestrator.Cli.Nodes;

namespace ActorOrchestrator.Cli.Commands.Member;

/// <summary><c>ao member drain</c>.</summary>
internal sealed class MemberDrain : MemberCommand
{
    private readonly Argument<string> _member = Required<string>("MEMBER", "The member.");

    public MemberDrain()
        : base("drain", "Makes a member hand over its work and exit.", "ao member drain n1") => Add(_member);

    /// <inheritdoc/>
    protected override string Asks => "hands its work over to the others, and its process exits";

    /// <inheritdoc/>
    protected override bool IsAboutProcess => true;

    /// <inheritdoc/>
    protected override IEnumerable<Said<NodeStatus>> Choose(
        ImmutableArray<Said<NodeStatus>> all, ParseResult arguments) =>
        MemberChoice.Named(all, arguments.GetRequiredValue(_member));

    /// <inheritdoc/>
    protected override string PathOf(ParseResult arguments) => "/drain";
}
