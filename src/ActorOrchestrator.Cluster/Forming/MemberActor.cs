using ActorOrchestrator.Cluster.Hosting;
using Akka.Actor;
using Akka.Cluster;

namespace ActorOrchestrator.Cluster.Forming;

/// <summary>Tells nodes that want to join whether this one is a member, and formation what the cluster does.</summary>
/// <remarks>
/// <para><b>States.</b> Outside the cluster; a member; leaving. A probe is the uid that the sender has found in etcd,
/// and is answered with 1 or 0: numbers need no serializer.</para>
/// <para><b>Pure part.</b> <see cref="JoinPlan"/> and <see cref="Strangers"/>.</para>
/// <para><b>Failure.</b> A restart subscribes again.</para>
/// </remarks>
internal sealed class MemberActor(TaskCompletionSource joined, Action<NodeId> removed) : UntypedActor
{
    public const string Name = "etcd-formation";

    private readonly Akka.Cluster.Cluster _cluster = Akka.Cluster.Cluster.Get(Context.System);
    private bool _isMember;

    public static Props Props(TaskCompletionSource joined, Action<NodeId> removed) =>
        Akka.Actor.Props.Create(() => new MemberActor(joined, removed)).WithDeploy(Deploy.Local);

    protected override void PreStart() =>
        _cluster.Subscribe(Self, ClusterEvent.InitialStateAsEvents, typeof(ClusterEvent.IMemberEvent));

    protected override void PostStop() => _cluster.Unsubscribe(Self);

    protected override void OnReceive(object message)
    {
        switch (message)
        {
            case long uid:
                Sender.Tell(_isMember && uid == _cluster.SelfUniqueAddress.Uid ? 1 : 0);
                break;
            case ClusterEvent.IMemberEvent { Member: var own } when own.UniqueAddress == _cluster.SelfUniqueAddress:
                _isMember = own.Status is MemberStatus.Joining or MemberStatus.WeaklyUp or MemberStatus.Up;
                joined.TrySetResult();
                break;

            // A cluster that shuts down reports every node as removed.
            case ClusterEvent.MemberRemoved other when _isMember && !_cluster.IsTerminated:
                removed(other.Member.UniqueAddress.ToNode());
                break;
            case ClusterEvent.IMemberEvent:
                break;
            default:
                Unhandled(message);
                break;
        }
    }
}
