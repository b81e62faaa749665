using ActorOrchestrator.Cli.Connecting;
using ActorOrchestrator.Cli.Nodes;

namespace ActorOrchestrator.Cli.Commands;

/// <summary>Chooses members for a command.</summary>
internal static class MemberChoice
{
    /// <summary>The one of a name.</summary>
    /// <exception cref="CliException">There is none, or it does not answer.</exception>
    public static IEnumerable<Said<NodeStatus>> Named(ImmutableArray<Said<NodeStatus>> all, string name)
    {
        Said<NodeStatus> found = all.FirstOrDefault(one => one.Member.Id.Equals(name, StringComparison.Ordinal))
            ?? throw CliException.Usage(
                "AO-CLI-9204",
                $"There is no member {name}; the members are {ClusterClient.NamesOf(all.Select(one => one.Member))}.");
        return found.Fault is { } fault ? throw new CliException(fault) : [found];
    }

    /// <summary>Those at which a reactor runs.</summary>
    /// <param name="all">All members.</param>
    /// <param name="reactor">The reactor.</param>
    /// <param name="member">Only this member; null for all.</param>
    /// <exception cref="CliException">There is no such member.</exception>
    public static IEnumerable<Said<NodeStatus>> Running(
        ImmutableArray<Said<NodeStatus>> all, string reactor, string? member) =>
        (member is null ? all : Named(all, member)).Where(one => one.Value is { } status && status.Trees.Any(tree =>
            tree.Reactor.Equals(reactor, StringComparison.Ordinal) && tree.Phase is not TreePhase.Idle));
}
