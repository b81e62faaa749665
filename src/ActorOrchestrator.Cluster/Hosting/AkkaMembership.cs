using ActorOrchestrator.Cluster.Forming;
using Akka.Actor;
using Akka.Cluster;

namespace ActorOrchestrator.Cluster.Hosting;

/// <summary>Akka.Cluster behind <see cref="IMembership"/>.</summary>
internal sealed class AkkaMembership(Akka.Cluster.Cluster cluster, Task joined) : IMembership
{
    public NodeId Self { get; } = cluster.SelfUniqueAddress.ToNode();

    public Task Joined => joined;

    public IReadOnlySet<NodeId>? Led =>
        cluster is { IsTerminated: false, SelfMember.Status: MemberStatus.Up, State: var state }
        && cluster.SelfAddress.Equals(state.Leader)
            ? state.Members.Select(member => member.UniqueAddress.ToNode()).ToHashSet()
            : null;

    public async Task<bool> AnswersAsync(NodeId node, CancellationToken stop)
    {
        if (!ActorPath.TryParse($"{node.Address}/system/{MemberActor.Name}", out ActorPath? path))
        {
            return false;
        }

        try
        {
            return await cluster.System.ActorSelection(path).Ask<object>(node.Uid, Limits.Probe, stop)
                .ConfigureAwait(false) is 1;
        }
        catch (AskTimeoutException)
        {
            return false;
        }
    }

    public void Join(string address) => cluster.JoinSeedNodes([Address.Parse(address)]);

    public void Terminate()
    {
        if (joined.IsCompleted)
        {
            cluster.Down(cluster.SelfAddress);
        }
        else
        {
            _ = CoordinatedShutdown.Get(cluster.System).Run(CoordinatedShutdown.ClusterJoinUnsuccessfulReason.Instance);
        }
    }
}

/// <summary>Akka's names of nodes as ours.</summary>
internal static class NodeIds
{
    public static NodeId ToNode(this UniqueAddress address) => new($"{address.Address}", address.Uid);
}
