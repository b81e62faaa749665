using System.CommandLine;
using ActorOrchestrator.Cli.Commands.Tree;
using ActorOrchestrator.Cli.Connecting;
using ActorOrchestrator.Cli.Nodes;

namespace ActorOrchestrator.Cli.Commands.Quarantine;

/// <summary><c>ao quarantine release</c>.</summary>
internal sealed class QuarantineRelease : MemberCommand
{
    private readonly Argument<string> _reactor = Required<string>("REACTOR",
        "The reactor that owns the keys and groups.");
    private readonly Argument<string?> _what = Optional<string?>("NAME", "A key or a group; all by default.");

    public QuarantineRelease()
        : base("release", "Retries quarantined keys and groups.", "ao quarantine release Worker")
    {
        Add(_reactor);
        Add(_what);
    }

    /// <inheritdoc/>
    protected override IEnumerable<Said<NodeStatus>> Choose(
        ImmutableArray<Said<NodeStatus>> all, ParseResult arguments) =>
        MemberChoice.Running(all, arguments.GetRequiredValue(_reactor), member: null);

    /// <inheritdoc/>
    protected override string PathOf(ParseResult arguments)
    {
        string path = $"/trees/{Uri.EscapeDataString(arguments.GetRequiredValue(_reactor))}/release";
        return arguments.GetValue(_what) is { } what ? $"{path}?what={Uri.EscapeDataString(what)}" : path;
    }

    /// <inheritdoc/>
    protected override CliException Nobody(ParseResult arguments) =>
        TreeList.Unknown(arguments.GetRequiredValue(_reactor));
}
