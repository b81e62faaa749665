using ActorOrchestrator.Cli.Connecting;
using ActorOrchestrator.Cli.Nodes;
using ActorOrchestrator.Cli.Output;

namespace ActorOrchestrator.Cli.Commands.Leader;

/// <summary><c>ao leader show</c>.</summary>
internal sealed class LeaderShow : Verb
{
    public LeaderShow()
        : base("show", "Shows the current leader according to etcd.", "ao leader show")
    {
    }

    /// <inheritdoc/>
    public override async Task<int> RunAsync(Call call, CancellationToken stop)
    {
        await using ClusterClient cluster = call.ConnectCluster();
        ImmutableArray<Said<NodeLeader>> said = await cluster.AskAsync(
            await cluster.FindAsync(name: null, stop), "/leader", ApiJson.Default.NodeLeader, stop);
        NodeLeader leader = said.Select(one => one.Value).FirstOrDefault(one => one is not null)
            ?? throw new CliException(said[0].Fault!);
        return call.Print(Report.One(("member", leader.Member), ("term", leader.Term), ("address", leader.Address)));
    }
}
