using ActorOrchestrator.Cluster.Downing;
using ActorOrchestrator.Cluster.Forming;
using Akka.Actor;
using Akka.Cluster;
using Member = Akka.Cluster.Member;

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

/// <summary>Akka's nodes and members as the pure parts take them.</summary>
internal static class NodeIds
{
    public static NodeId ToNode(this UniqueAddress address) => new($"{address.Address}", address.Uid);

    public static Split ViewOf(
        this Akka.Cluster.Cluster cluster, IEnumerable<Member> members, IReadOnlySet<UniqueAddress> unreachable,
        string? role) => new(
        cluster.SelfUniqueAddress.ToNode(),
        [
            .. members.OrderBy(member => member.UniqueAddress).Select(member => new SplitMember(
                member.UniqueAddress.ToNode(),
                StageOf(member.Status),
                member.UniqueAddress == cluster.SelfUniqueAddress || !unreachable.Contains(member.UniqueAddress),
                string.IsNullOrEmpty(role) || member.HasRole(role))),
        ]);

    private static Stage StageOf(MemberStatus status) => status switch
    {
        MemberStatus.Joining or MemberStatus.WeaklyUp => Stage.Joining,
        MemberStatus.Up => Stage.Up,
        MemberStatus.Leaving => Stage.Leaving,
        _ => Stage.Gone,
    };
}
