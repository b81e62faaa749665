using System.CommandLine;
using ActorOrchestrator.Cli.Connecting;
using ActorOrchestrator.Cli.Nodes;

namespace ActorOrchestrator.Cli.Commands.Tree;

/// <summary><c>ao tree pause|resume|tick|resync</c>: the same for a reactor wherever it runs.</summary>
internal sealed class TreeCommand : MemberCommand
{
    private readonly Argument<string> _reactor = Required<string>("REACTOR", "The reactor.");
    private readonly Option<string?> _member = Value<string?>("--member", "Only on this member.", "NAME");
    private readonly string? _asks;

    private TreeCommand(string name, string what, string? asks = null)
        : base(name, what, $"ao tree {name} Worker")
    {
        _asks = asks;
        Add(_reactor);
        Add(_member);
    }

    /// <summary>Holds a reactor back.</summary>
    public static TreeCommand Pause() => new(
        "pause", "Pauses a reactor's ticks. Commits in progress continue.",
        "stops ticking until it is resumed");

    /// <summary>Lets it go on.</summary>
    public static TreeCommand Resume() => new("resume", "Resumes a paused reactor.");

    /// <summary>Ticks once.</summary>
    public static TreeCommand Tick() => new("tick", "Ticks a reactor now, even if nothing has changed.");

    /// <summary>Reads all anew.</summary>
    public static TreeCommand Resync() => new("resync", "Makes a reactor resync all its keys.");

    /// <inheritdoc/>
    protected override string? Asks => _asks;

    /// <inheritdoc/>
    protected override IEnumerable<Said<NodeStatus>> Choose(
        ImmutableArray<Said<NodeStatus>> all, ParseResult arguments) =>
        MemberChoice.Running(all, arguments.GetRequiredValue(_reactor), arguments.GetValue(_member));

    /// <inheritdoc/>
    protected override string PathOf(ParseResult arguments) =>
        $"/trees/{Uri.EscapeDataString(arguments.GetRequiredValue(_reactor))}/{Name}";

    /// <inheritdoc/>
    protected override CliException Nobody(ParseResult arguments) =>
        TreeList.Unknown(arguments.GetRequiredValue(_reactor));
}
