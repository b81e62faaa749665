using System.CommandLine;
using System.Text.Json;
using System.Text.Json.Nodes;
using ActorOrchestrator.Cli.Connecting;
using ActorOrchestrator.Cli.Nodes;
using ActorOrchestrator.Cli.Output;

namespace ActorOrchestrator.Cli.Commands.Tree;

/// <summary><c>ao tree list</c>, and <c>ao tree show</c> for one reactor.</summary>
internal sealed class TreeList : Verb
{
    private readonly Argument<string?>? _reactor;

    private TreeList(string name, string what, string example, Argument<string?>? reactor)
        : base(name, what, example)
    {
        _reactor = reactor;
        if (reactor is not null)
        {
            Add(reactor);
        }
    }

    /// <summary>All reactors.</summary>
    public static TreeList List() => new("list", "Shows all reactors on all members.", "ao tree list", reactor: null);

    /// <summary>One of them.</summary>
    public static TreeList Show() => new(
        "show", "Shows one reactor on all members.", "ao tree show Worker",
        Required<string?>("REACTOR", "The reactor."));

    /// <inheritdoc/>
    public override async Task<int> RunAsync(Call call, CancellationToken stop)
    {
        string? reactor = _reactor is null ? null : call.Arguments.GetValue(_reactor);
        await using ClusterClient cluster = call.ConnectCluster();
        (string Member, TreeStatus Tree)[] trees =
        [
            .. from status in (await cluster.StatusAsync(name: null, stop)).Select(one => one.Value)
               where status is not null
               from tree in status.Trees
               where reactor is null || tree.Reactor.Equals(reactor, StringComparison.Ordinal)
               select (status.Member, tree),
        ];
        return trees is [] ? throw Unknown(reactor) : call.Print(new Report(
            [
                "reactor", "member", "phase", "revision", "lag", "keys", "ticks", "commits", "restarts",
                new("waitsFor", IsLong: true),
            ],
            [.. trees.Select(one => Row(one.Member, one.Tree))])
        {
            Document = new JsonArray([.. trees.Select(one => Document(one.Member, one.Tree))]),
        });
    }

    /// <summary>No member has such a reactor.</summary>
    public static CliException Unknown(string? reactor) => CliException.Usage(
        "AO-CLI-9206", $"No member runs a reactor named {reactor}.", "Run `ao tree list` to see all reactors.");

    private static Row Row(string member, TreeStatus tree) => new(
        tree.Reactor, member, Values.Word(tree.Phase), tree.Revision, tree.Lag, tree.Keys, tree.Ticks, tree.Commits,
        tree.Restarts, tree.WaitsFor is "" ? null : tree.WaitsFor);

    private static JsonNode Document(string member, TreeStatus tree)
    {
        JsonNode document = JsonSerializer.SerializeToNode(tree, ApiJson.Default.TreeStatus)!;
        document["member"] = member;
        return document;
    }
}
