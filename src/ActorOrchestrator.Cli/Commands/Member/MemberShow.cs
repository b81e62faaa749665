using System.CommandLine;
using System.Text.Json;
using ActorOrchestrator.Cli.Connecting;
using ActorOrchestrator.Cli.Nodes;
using ActorOrchestrator.Cli.Output;

namespace ActorOrchestrator.Cli.Commands.Member;

/// <summary><c>ao member show</c>.</summary>
internal sealed class MemberShow : Verb
{
    private readonly Argument<string> _member = Required<string>("MEMBER", "The member.");

    public MemberShow()
        : base("show", "Shows a member and its reactors.", "ao member show n1") => Add(_member);

    /// <inheritdoc/>
    public override async Task<int> RunAsync(Call call, CancellationToken stop)
    {
        await using ClusterClient cluster = call.ConnectCluster(withCaptures: true);
        ImmutableArray<Said<NodeStatus>> said =
            await cluster.StatusAsync(call.Arguments.GetRequiredValue(_member), stop);
        NodeStatus status = said[0].Value!;
        IEnumerable<string> reactors =
            from same in said
            where same.Value?.ProcessId == status.ProcessId
            from tree in same.Value!.Trees
            select $"{tree.Reactor} {Values.Word(tree.Phase)}";
        return call.Print(Report.One(
            ("member", status.Member),
            ("processId", $"{status.ProcessId}"),
            ("address", said[0].Member.Address),
            ("phase", Values.Word(status.Phase)),
            ("leads", status.IsLeader),
            ("evicted", status.IsEvicted),
            (new("session", "s"), status.SessionRemaining),
            ("conflicts", status.Conflicts),
            ("reactors", string.Join(", ", reactors)))
            with
        {
            Document = JsonSerializer.SerializeToNode(status, ApiJson.Default.NodeStatus),
        });
    }
}
